package payment

import (
	"time"

	"motcua/directory"
	"motcua/node/store"
	"motcua/node/store/countersign"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
	"motcua/node/store/module"
	"motcua/node/store/retention"
	"motcua/replication/job"
)

// Module declares the tables of fees, receipts and cash.
func Module(tl *Service) module.Module {
	return module.Module{
		Name:     "till",
		Jobs:     tl.jobs,
		Audits:   tl.audits(),
		Messages: map[string]ledger.Reader{CancelTopic: ledger.Reading(tl.takeCancellation)},
		Tables:   append(tl.tables(), tl.takingTables()...),
	}
}

func (tl *Service) jobs() []job.Job {
	return []job.Job{
		{Name: "payment/split", Do: tl.ExtractForSplit, Every: time.Minute},
		{Name: "payment/cash", Do: tl.checkCash, Delay: time.Hour, Every: 24 * time.Hour, Patient: true},
	}
}

func (tl *Service) takingTables() []lifecycle.Table {
	title := directory.Text{VI: "Các khoản đã thu", EN: "Fees taken"}
	arrived := func(t *store.Tx, _ store.Place, _ string) error { return countExtractChange(t) }
	return []lifecycle.Table{
		{ // An old disk has the dossier, and makes its extract when it is destroyed again.
			Place:   lifecycle.Book(extracts),
			Parts:   []store.Place{lifecycle.Book(byPayer)},
			Indexes: []lifecycle.Index{lifecycle.IndexOf(extracts, indexExtract, lifecycle.Book(extractDays))},
			Title:   title,
			Owner:   lifecycle.Office,
			Persons: lifecycle.Public(directory.Text{
				VI: "Họ tên, thủ tục và số tiền; số định danh trên biên lai",
				EN: "Name, procedure and amount; the identity number on a receipt",
			}, extractSearch()),
			Kept:   lifecycle.Scheduled(retention.Receipts, extracts.Walk(agedExtract)),
			Merger: lifecycle.ReadOnly.WithUnsettled(tl.unsettledExtracts).OnArrival(arrived),
			Loss:   lifecycle.Rebuilt,
		},
		{
			Place:   lifecycle.Book(incomplete),
			Title:   title,
			Owner:   lifecycle.Office,
			Persons: lifecycle.Nobody,
			Kept:    lifecycle.Permanent,
			Merger:  lifecycle.ReadOnly,
			Loss:    lifecycle.Rebuilt,
		},
		lifecycle.Cache(lifecycle.Book(progress), lifecycle.Book(extractChanges), lifecycle.Book(numberChanges)),
	}
}

var (
	receiptsTitle = directory.Text{VI: "Biên lai và bảng tổng hợp", EN: "Receipts and their summaries"}
	closingsTitle = directory.Text{VI: "Chốt quỹ cuối ngày", EN: "Cash closings"}
)

func (tl *Service) tables() []lifecycle.Table {
	cancel := func(t *store.Tx, _ string, c Cancellation) error { return c.apply(t) }
	lost := lifecycle.Lost(directory.Text{
		VI: "Đối chiếu với cơ quan thuế hoặc nhà cung cấp biên lai.",
		EN: "Compare them with those of the tax office or the provider.",
	})
	settings := directory.Text{VI: "Thiết lập thu phí", EN: "Fee settings"}
	check := lifecycle.Lost(directory.Text{
		VI: "Kiểm tra ký hiệu biên lai, mức thu và tài khoản thu phí.",
		EN: "Check the receipt series, the rates and the bank accounts.",
	})
	return []lifecycle.Table{
		{
			Place: lifecycle.Book(receipts),
			Parts: []store.Place{lifecycle.Book(unreported), lifecycle.Book(reports), lifecycle.Book(files)},
			Indexes: []lifecycle.Index{
				lifecycle.IndexOf(receipts, indexReceipt, lifecycle.Book(byLookup), lifecycle.Book(byPayment),
					lifecycle.Book(byDay), lifecycle.Book(unsigned), lifecycle.Book(queue)),
				lifecycle.IndexOf(reports, indexReport, lifecycle.Book(unsent)),
			},
			Title: receiptsTitle,
			Owner: lifecycle.Office,
			Persons: lifecycle.Public(directory.Text{
				VI: "Thông tin người nộp và số tiền",
				EN: "The payer's details and the amount",
			}, receiptSearch()),
			Kept:   lifecycle.Scheduled(retention.Receipts, Aged()...),
			Merger: lifecycle.ReadOnly.WithUnsettled(unsettledReceipts).OnArrival(receiptArrived),
			Loss:   lifecycle.Deposited(cancel).AndLost(lost.Advice),
			Rejoin: rejoin,
		},
		{
			Place:   lifecycle.Book(counts),
			Parts:   []store.Place{lifecycle.Book(byNumber), lifecycle.Book(gaps)},
			Title:   receiptsTitle,
			Owner:   lifecycle.Office,
			Persons: lifecycle.Staff,
			Kept:    lifecycle.Permanent,
			Merger:  lifecycle.ReadOnly,
			Loss:    lost,
			Rejoin:  rejoin,
		},
		{
			Place: lifecycle.Book(closings),
			Parts: []store.Place{
				lifecycle.Book(takeOvers), lifecycle.Book(clearances), lifecycle.Book(countersign.Countersignatures),
			},
			Title:   closingsTitle,
			Owner:   lifecycle.Office,
			Persons: lifecycle.Staff,
			Kept:    lifecycle.Permanent.Holding(lifecycle.CashOpen, tl.cashHold),
			Merger:  lifecycle.ReadOnly.WithUnsettled(tl.unsettledCash),
			Rejoin:  rejoin,
			Loss: lifecycle.Lost(directory.Text{
				VI: "Kiểm đếm tiền, đối chiếu với bản in và chốt quỹ lại.",
				EN: "Count the cash, compare it with the printed closings and close it again.",
			}),
		},
		{
			Place:   lifecycle.Book(setups),
			Parts:   []store.Place{lifecycle.Book(ownRates), store.SettingPlace(accountsName)},
			Rejoin:  rejoin,
			Title:   settings,
			Owner:   lifecycle.Office,
			Persons: lifecycle.Staff,
			Kept:    lifecycle.Permanent,
			Merger:  lifecycle.NotNeeded,
			Loss:    check,
		},
		{
			Place:   store.SettingPlace(seriesPrefix),
			Parts:   []store.Place{store.SettingPlace(numberPrefix)},
			Rejoin:  func(_ *store.Tx, v store.Versions) (bool, error) { return v.Both, nil }, // the pad in use
			Title:   settings,
			Owner:   lifecycle.Office,
			Persons: lifecycle.Staff,
			Kept:    lifecycle.UntilReplaced,
			Merger:  lifecycle.NotNeeded,
			Loss:    check,
		},
	}
}

// Module declares the reports to the tax office.
func (rp *Reporter) Module() module.Module {
	return module.Module{Name: "till/reporter", Jobs: rp.Jobs}
}
