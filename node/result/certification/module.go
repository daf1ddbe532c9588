package certification

import (
	"motcua/directory"
	"motcua/node/store"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
	"motcua/node/store/module"
	"motcua/node/store/retention"
)

// Module declares the certification books and the electronic copies.
func (b *Books) Module() module.Module {
	return module.Module{
		Name:     "certify",
		Warnings: b.checks(),
		Audits:   b.audits(),
		Messages: map[string]ledger.Reader{
			BillTopic:   ledger.Reading(b.takeBillChange),
			strikeTopic: ledger.Reading(b.takeStrike),
		},
		Tables: []lifecycle.Table{
			b.entryTable(), b.countTable(), changeTable(), b.preparedTable(), b.ecopyTable(), b.settingsTable(),
		},
	}
}

func booksTitle() directory.Text {
	return directory.Text{VI: "Sổ chứng thực", EN: "Certification books"}
}

func lossAdvice() directory.Text {
	return directory.Text{
		VI: "Đối chiếu sổ với bản in và giấy tờ đã lưu.",
		EN: "Compare the books with their printed pages and the documents on file.",
	}
}

func (b *Books) entryTable() lifecycle.Table {
	return lifecycle.Table{
		Place: entriesPlace(),
		Parts: []store.Place{
			lifecycle.Book(doubled), lifecycle.Book(additions), lifecycle.Book(remarks), lifecycle.Book(billed),
			lifecycle.Book(confirmers),
		},
		Indexes: []lifecycle.Index{entryIndex()},
		Title:   booksTitle(),
		Owner:   lifecycle.Office,
		Persons: lifecycle.Public(directory.Text{
			VI: "Họ tên, số định danh của các bên và nội dung chứng thực",
			EN: "The names and identity numbers of the parties, and what was certified",
		}, b.entrySearch()),
		Kept:   lifecycle.Scheduled(retention.Certification, b.Aged()).Holding(lifecycle.Unpaid, refundHold),
		Merger: lifecycle.ReadOnly.WithUnsettled(unsigned).OnArrival(b.entryArrived).OnConflict(b.salvageEntry),
		Loss:   lifecycle.Deposited(b.restoreStrike).AndLost(lossAdvice()),
		Rejoin: b.rejoin,
	}
}

func (b *Books) countTable() lifecycle.Table {
	_, counts, losses := numbers.Places()
	return lifecycle.Table{
		Place: counts,
		Parts: []store.Place{
			losses, lifecycle.Book(covers), lifecycle.Book(opened),
			lifecycle.Book(tallies), lifecycle.Book(signedDays), lifecycle.Book(deductions),
			lifecycle.Book(feeChanges),
		},
		Title:   booksTitle(),
		Owner:   lifecycle.Office,
		Persons: lifecycle.Staff,
		Kept:    lifecycle.Permanent,
		Merger:  lifecycle.ReadOnly.WithReminders(b.remindToClose).OnArrival(feeArrived),
		Rejoin:  b.rejoin,
		Loss:    lifecycle.Lost(lossAdvice()),
	}
}

func changeTable() lifecycle.Table {
	return lifecycle.Table{
		Place:   lifecycle.Book(changes),
		Parts:   []store.Place{lifecycle.Book(lastChange)},
		Rejoin:  lifecycle.KeepOurs,
		Title:   booksTitle(),
		Owner:   lifecycle.Office,
		Persons: lifecycle.Nobody,
		Kept:    lifecycle.Permanent,
		Merger:  lifecycle.NotNeeded,
		Loss:    lifecycle.Lost(lossAdvice()),
	}
}

func (b *Books) preparedTable() lifecycle.Table {
	return lifecycle.Table{
		Place:   lifecycle.Book(prepared),
		Parts:   []store.Place{lifecycle.Book(handedCases), lifecycle.Book(preparedAdditions)},
		Title:   booksTitle(),
		Owner:   lifecycle.Dossier(lifecycle.ByName),
		Persons: lifecycle.OfDossier,
		Kept:    lifecycle.WithOwner,
		Merger:  lifecycle.Joined("certification", b.packCase, takeCase),
		Loss:    lifecycle.Lost(lossAdvice()),
	}
}

func (b *Books) ecopyTable() lifecycle.Table {
	return lifecycle.Table{
		Place: lifecycle.Book(ecopies),
		Parts: []store.Place{lifecycle.Book(owners)},
		Title: directory.Text{
			VI: "Bản sao điện tử được chứng thực",
			EN: "Certified electronic copies",
		},
		Owner:   lifecycle.Office,
		Persons: b.ecopyPersons(),
		Kept: lifecycle.Expiring(directory.Text{
			VI: "đến khi số chứng thực bị gạch bỏ hoặc hết thời hạn bảo quản",
			EN: "until their entry is struck out or destroyed",
		}),
		Merger: lifecycle.ReadOnly,
		Rejoin: b.rejoin,
		Loss: lifecycle.Lost(directory.Text{
			VI: "Cấp lại bản sao còn thiếu.",
			EN: "Issue missing copies again.",
		}),
	}
}

func (b *Books) settingsTable() lifecycle.Table {
	return lifecycle.Table{
		Place:   lifecycle.Book(settings),
		Parts:   []store.Place{lifecycle.Book(lastSigners)},
		Rejoin:  b.rejoin,
		Title:   directory.Text{VI: "Thiết lập chứng thực", EN: "Certification settings"},
		Owner:   lifecycle.Office,
		Persons: lifecycle.Staff,
		Kept:    lifecycle.UntilReplaced,
		Merger:  lifecycle.NotNeeded,
		Loss: lifecycle.Lost(directory.Text{
			VI: "Kiểm tra lại các thiết lập này.",
			EN: "Check these settings.",
		}),
	}
}

func entriesPlace() store.Place {
	entries, _, _ := numbers.Places()
	return entries
}
