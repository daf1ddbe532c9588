package bridge

import (
	"slices"
	"strings"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/store"
	"motcua/node/store/lifecycle"
	"motcua/node/store/module"
	"motcua/replication/job"
)

// Module declares an office as the bridge and as a branch.
func Module(b *Bridge, br *Branch, ms *Mirrors) module.Module {
	return module.Module{
		Name:      "bridge",
		Jobs:      func() []job.Job { return slices.Concat(b.Jobs(), br.Jobs(), Lists{ms.Env}.jobs()) },
		Questions: Topics(b, br),
		Messages:  Readers(b, br, ms),
		Tables:    slices.Concat(exchangeTables(), strayTables(), branchTables(), settings()),
	}
}

// exchangeTable declares rows that a bridge gets again from the offices and the nation.
func exchangeTable(dossier lifecycle.Reference, place store.Place, parts ...store.Place) lifecycle.Table {
	return lifecycle.Table{
		Place: place,
		Parts: parts,
		Title: directory.Text{
			VI: "Đồng bộ với Cổng Dịch vụ công quốc gia",
			EN: "Exchange with the National Portal",
		},
		Owner:   lifecycle.AnyDossier(dossier),
		Persons: lifecycle.OfDossier,
		Kept:    lifecycle.WithOwner,
		Merger:  lifecycle.NotNeeded,
		Loss:    lifecycle.Regained,
	}
}

func exchangeTables() []lifecycle.Table {
	return []lifecycle.Table{
		exchangeTable(lifecycle.ByValue(recordNames), lifecycle.Book(records)),
		exchangeTable(lifecycle.ByName, lifecycle.Book(waiting), lifecycle.Book(inbound), lifecycle.Book(sentSteps)),
		exchangeTable(lifecycle.ByValue(waitingCode), lifecycle.Book(mended)),
		exchangeTable(bothCodes, lifecycle.Book(passed)),
	}
}

func strayTable(dossier lifecycle.Reference, place store.Place) lifecycle.Table {
	return lifecycle.Table{
		Place: place,
		Title: directory.Text{
			VI: "Dữ liệu từ Cổng quốc gia cần đối soát",
			EN: "Differences with the National Portal",
		},
		Owner: lifecycle.AnyDossier(dossier),
		Persons: lifecycle.Public(directory.Text{
			VI: "hồ sơ và thông báo thuế chưa đến cơ quan nào",
			EN: "filings and tax notices that have reached no office",
		}, lifecycle.Unsearchable(directory.Text{
			VI: "Được giữ nguyên như khi nhận, nên không liệt kê được người liên quan.",
			EN: "They are kept as they came, so their persons are not listed.",
		})),
		Kept: lifecycle.WithOwner,
		Merger: lifecycle.Stays(directory.Text{
			VI: "Xử lý hết chênh lệch trước khi bàn giao.",
			EN: "Settle the differences before the hand-over.",
		}),
		Loss: lifecycle.Lost(directory.Text{
			VI: "Đối chiếu với danh sách hồ sơ trên Cổng quốc gia.",
			EN: "Compare with the list of dossiers at the National Portal.",
		}),
	}
}

func strayTables() []lifecycle.Table {
	return []lifecycle.Table{
		strayTable(lifecycle.ByValue(strayNames), lifecycle.Book(openStrays)),
		strayTable(lifecycle.ByValue(settledNames), lifecycle.Book(settledStrays)),
		strayTable(lifecycle.ByValue(pushCode), lifecycle.Book(keptPushes)),
		strayTable(lifecycle.BySegment(0), lifecycle.Book(seenPushes)),
	}
}

func branchTable(dossier lifecycle.Reference, place store.Place, parts ...store.Place) lifecycle.Table {
	t := exchangeTable(dossier, place, parts...)
	t.Merger = lifecycle.Follows
	return t
}

func branchTables() []lifecycle.Table {
	return []lifecycle.Table{
		branchTable(lifecycle.ByName, lifecycle.Book(origins), lifecycle.Book(unrecorded)),
		branchTable(chainInName, lifecycle.Book(wishes), lifecycle.Book(taxes)),
		lifecycle.DossierCache(lifecycle.Book(given), lifecycle.AnyDossier(givenName)),
		{ // What the ministry has said comes back, but not what the desk has done.
			Place: lifecycle.Book(mirrors),
			Parts: []store.Place{lifecycle.Book(sources)},
			Indexes: []lifecycle.Index{
				lifecycle.IndexOf(mirrors, indexMirror, lifecycle.Book(ready), lifecycle.Book(byWord), lifecycle.Book(bySettling)),
			},
			Title: directory.Text{VI: "Hồ sơ trên hệ thống của bộ", EN: "Dossiers in ministries' systems"},
			Owner: lifecycle.AnyDossier(mirrorCode),
			Persons: lifecycle.Public(directory.Text{
				VI: "họ tên, số định danh, điện thoại, thủ tục",
				EN: "name, identity number, telephone, procedure",
			}, mirrorSearch()),
			Kept: lifecycle.Expiring(directory.Text{
				VI: "nếu nhập từ danh sách: 5 năm sau khi kết thúc", EN: "if from a list: 5 years after its end",
			}),
			Merger: lifecycle.Follows,
			Loss: lifecycle.Lost(directory.Text{
				VI: "Nhập lại các danh sách, mã ở hệ thống khác và các kết quả đã trả.",
				EN: "Import the lists again, and record the other codes and the results handed out.",
			}),
		},
	}
}

func settings() []lifecycle.Table {
	title := directory.Text{
		VI: "Thiết lập sảnh chờ, phiếu in, Cổng quốc gia",
		EN: "Settings of hall, sheets and National Portal",
	}
	return []lifecycle.Table{
		lifecycle.Setting(title, lifecycle.Book(renamed), lifecycle.Book(ticketKeys)),
		lifecycle.Cache(lifecycle.Book(visitors), lifecycle.Book(cursors), lifecycle.Book(rounds)),
		lifecycle.Cache(lifecycle.Book(lastLetter), lifecycle.Book(everAnswered),
			lifecycle.Book(portalRecords), lifecycle.Book(portalRounds)),
	}
}

func recordNames(r record) []string {
	return []string{r.Chain.String(), r.Alias, r.Dossier.Code, r.Dossier.Slip}
}

func waitingCode(w Waiting) []string       { return []string{w.Code} }
func strayNames(s Stray) []string          { return []string{s.ID, s.Code} }
func settledNames(s settledStray) []string { return strayNames(s.Stray) }
func pushCode(k keptPush) []string         { return []string{k.Code} }

// bothCodes reads the submission code and the nation's.
func bothCodes(row store.Stored) []string {
	code, err := store.Decode[string](row)
	if err != nil {
		return []string{row.Name}
	}
	return []string{row.Name, code}
}

// mirrorCode reads a name that is a code, or a word and a code.
func mirrorCode(row store.Stored) []string {
	return []string{row.Name[strings.LastIndex(row.Name, " ")+1:]}
}

func chainInName(row store.Stored) []string { return []string{leadingID(row.Name)} }

// givenName reads the names that [Branch.giveSome] and [Branch.giveTaxes] make.
func givenName(row store.Stored) []string {
	_, entry, _ := strings.Cut(row.Name, "/")
	entry, _, _ = strings.Cut(strings.TrimPrefix(entry, "taxes/"), " ")
	return []string{leadingID(entry)}
}

// leadingID cuts off what follows an id. A code is shorter, and stays whole.
func leadingID(name string) string { return name[:min(len(name), 2*digest.Size)] }
