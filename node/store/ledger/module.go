package ledger

import (
	"slices"

	"motcua/crypto/cbor"
	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/store"
	"motcua/node/store/lifecycle"
	"motcua/node/store/retention"
)

// These names are stored, so they never change.
const (
	sentPrefix    = "sent/"
	lostPrefix    = "lost/"
	repliesPrefix = "replies/"
)

// Tables declares the dossiers, and the records that all services share.
func Tables() []lifecycle.Table {
	return slices.Concat(dossierTables(), logTables(), transferTables(), applicantTables(), caches())
}

// dossierTable declares records that are kept with their dossier, and follow it.
func dossierTable(place store.Place, title directory.Text, loss lifecycle.Loss) lifecycle.Table {
	return lifecycle.Table{
		Place:   place,
		Title:   title,
		Owner:   lifecycle.Dossier(nil),
		Persons: lifecycle.OfDossier,
		Kept:    lifecycle.WithOwner,
		Merger:  lifecycle.Follows,
		Loss:    loss,
	}
}

// officeTable declares records that name nobody, are kept for ever, and are of no use to a successor.
func officeTable(place store.Place, title directory.Text, loss lifecycle.Loss) lifecycle.Table {
	return lifecycle.Table{
		Place:   place,
		Title:   title,
		Owner:   lifecycle.Office,
		Persons: lifecycle.Nobody,
		Kept:    lifecycle.Permanent,
		Merger:  lifecycle.NotNeeded,
		Loss:    loss,
	}
}

func dossierTables() []lifecycle.Table {
	return []lifecycle.Table{
		dossierTable( // Only those come back of which another office has a copy.
			store.CorePlace("dossiers"),
			directory.Text{VI: "Hồ sơ", EN: "Dossiers"},
			lifecycle.Lost(directory.Text{
				VI: "Đối chiếu hồ sơ với giấy tiếp nhận và nhập lại phần còn thiếu.",
				EN: "Compare the dossiers with the receipts, and enter what is missing.",
			}),
		),
		dossierTable( // Indexes of events. Package payment keeps what outlives a dossier.
			store.CorePlace("payments"),
			directory.Text{VI: "Các khoản đã thu", EN: "Fees taken"},
			lifecycle.Lost(directory.Text{
				VI: "Ghi lại các khoản thu còn thiếu theo biên lai.",
				EN: "Enter the missing payments again from their receipts.",
			}),
		),
		officeTable(
			store.CorePlace("numbers"),
			directory.Text{VI: "Số đã cấp", EN: "Numbers given"},
			lifecycle.Lost(directory.Text{
				VI: "Đối chiếu các số đã cấp với bản giấy.",
				EN: "Compare the numbers given with the printed sheets.",
			}),
		),
		{
			Place:   store.SettingPlace(lostPrefix),
			Title:   directory.Text{VI: "Hồ sơ bị mất", EN: "Lost dossiers"},
			Owner:   lifecycle.Dossier(lifecycle.ByValue(lostCodes)),
			Persons: lifecycle.OfDossier,
			Kept:    lifecycle.WithOwner,
			Merger: lifecycle.Stays(directory.Text{
				VI: "Báo cho cơ quan tiếp quản các hồ sơ còn thiếu.",
				EN: "Tell the successor which dossiers are missing.",
			}),
			Loss: lifecycle.Regained,
		},
	}
}

func logTables() []lifecycle.Table {
	return []lifecycle.Table{
		officeTable(store.CorePlace("log"), directory.Text{VI: "Nhật ký của cơ quan", EN: "The office's logs"},
			lifecycle.LostLog),
		{
			Place:   store.CorePlace("access log"),
			Title:   directory.Text{VI: "Nhật ký truy cập", EN: "Access log"},
			Owner:   lifecycle.Dossier(nil),
			Persons: lifecycle.OfDossier,
			Kept:    lifecycle.Scheduled(retention.Looks, store.WalkLooks),
			Merger:  lifecycle.Follows,
			Loss:    lifecycle.LostLog,
		},
	}
}

func transferTables() []lifecycle.Table {
	title := directory.Text{VI: "Dữ liệu trao đổi giữa các cơ quan", EN: "Transfers between offices"}
	return []lifecycle.Table{
		officeTable(store.CorePlace("parcels received"), title, lifecycle.Regained),
		{
			Place:   lifecycle.Book(sentMessages),
			Parts:   []store.Place{lifecycle.Book(recipients)},
			Indexes: []lifecycle.Index{lifecycle.IndexOf(sentMessages, indexMessage, lifecycle.Book(messagesByPeer))},
			Title:   title,
			Owner:   lifecycle.Dossier(messageInName),
			Persons: lifecycle.Public(directory.Text{
				VI: "nội dung đã gửi cho cơ quan khác",
				EN: "what was sent to another office",
			}, lifecycle.Unsearchable(directory.Text{
				VI: "Nội dung đã gửi không được tra. Nó lặp lại bản ghi của các bảng khác.",
				EN: "What was sent is not searched. It repeats records of other tables.",
			})),
			Kept: lifecycle.Expiring(directory.Text{
				VI: "90 ngày; số liệu thống kê và đánh giá của hồ sơ được giữ cùng hồ sơ",
				EN: "90 days; a dossier's statistics and rating as long as the dossier",
			}),
			Merger: lifecycle.NotNeeded,
			Loss:   lifecycle.Rebuilt,
		},
		{
			Place:   store.SettingPlace(troublesName),
			Parts:   []store.Place{store.SettingPlace(troublesName + "/")},
			Title:   title,
			Owner:   lifecycle.Office,
			Persons: lifecycle.Nobody,
			Kept:    lifecycle.Permanent,
			Merger:  lifecycle.NotNeeded,
			Loss: lifecycle.Lost(directory.Text{
				VI: "Hỏi lại cơ quan nhận về các hồ sơ còn chờ.",
				EN: "Ask the other offices about dossiers that still wait.",
			}),
		},
	}
}

func applicantTables() []lifecycle.Table {
	return []lifecycle.Table{
		{
			Place: store.CorePlace("drafts"),
			Parts: []store.Place{lifecycle.Book(DraftCases), lifecycle.Book(draftTicks)},
			Title: directory.Text{VI: "Bản nháp của người nộp", EN: "Applicants' drafts"},
			Owner: lifecycle.AccountBy(draftDeletions),
			Persons: lifecycle.Public(directory.Text{
				VI: "tờ khai và giấy tờ chưa nộp",
				EN: "forms and documents not yet submitted",
			}, draftSearch()),
			Kept: lifecycle.Expiring(directory.Text{
				VI: "theo thời hạn lưu bản nháp",
				EN: "the term that is set for drafts",
			}),
			Merger: lifecycle.Follows,
			Loss: lifecycle.Lost(directory.Text{
				VI: "Đề nghị người nộp khai lại.",
				EN: "Ask the applicants to fill them in again.",
			}),
		},
		{
			Place: store.SettingPlace(repliesPrefix),
			Title: directory.Text{
				VI: "Phản hồi của người nộp gửi cơ quan khác",
				EN: "Applicants' replies to other offices",
			},
			Owner:   lifecycle.AnyDossier(lifecycle.ByName),
			Persons: lifecycle.OfDossier,
			Kept:    lifecycle.WithOwner,
			Merger:  lifecycle.NotNeeded,
			Loss: lifecycle.Lost(directory.Text{
				VI: "Đề nghị người nộp gửi lại phản hồi chưa đến nơi.",
				EN: "Ask applicants to repeat a reply that has not arrived.",
			}),
		},
		dossierTable( // Destruction deletes the words and leaves the grade.
			store.CorePlace("ratings"),
			directory.Text{VI: "Đánh giá của người nộp", EN: "Applicants' ratings"},
			lifecycle.Lost(directory.Text{
				VI: "Mời người nộp đánh giá lại.",
				EN: "Invite the applicants to rate again.",
			}),
		),
	}
}

func caches() []lifecycle.Table {
	return []lifecycle.Table{
		lifecycle.DossierCache(store.CorePlace("lists"), lifecycle.Dossier(nil)),
		lifecycle.DossierCache(store.CorePlace("transfers"), lifecycle.Dossier(nil)),
		lifecycle.DossierCache(store.SettingPlace(sentPrefix), lifecycle.Dossier(lifecycle.BySegment(1))),
		lifecycle.DossierCache(lifecycle.Book(DraftCodes), lifecycle.Dossier(lifecycle.ByName)),
		lifecycle.DossierCache(lifecycle.Book(unanswered), lifecycle.AnyDossier(lifecycle.ByName)),
		lifecycle.Cache(store.CorePlace("upkeep"), store.SettingPlace("figures"), store.SettingPlace(listedName)),
		lifecycle.Cache(
			store.SettingPlace(RestoredName), store.SettingPlace(copiedName), store.SettingPlace(RestorePointSetting),
		),
		gapTable(),
		lifecycle.Cache(store.BookPlace("update/served")), // of releases 0.4 to 0.7
	}
}

func lostCodes(setting []byte) []string {
	var track directory.Track
	if cbor.Unmarshal(setting, &track) != nil {
		return nil
	}
	return []string{track.Code, track.Submission()}
}

// messageInName reads the id with which the name of a row ends.
func messageInName(row store.Stored) []string {
	return []string{row.Name[max(0, len(row.Name)-2*digest.Size):]}
}
