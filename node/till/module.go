package till

import (
	"motcua/directory"
	"motcua/node/internal/base/module"
	"motcua/node/internal/records/lifecycle"
	"motcua/node/internal/records/retention"
	"motcua/node/store"
)

// Module declares the tables of fees, receipts and cash.
func Module() module.Module {
	title := directory.Text{VI: "Biên lai và bảng tổng hợp", EN: "Receipts and their summaries"}
	stays := lifecycle.Stays(directory.Text{
		VI: "Gửi hết bảng tổng hợp cho cơ quan thuế và giữ bản sao lưu.",
		EN: "Send all summaries to the tax office and keep a backup.",
	})
	lost := lifecycle.Lost(directory.Text{
		VI: "Đối chiếu với cơ quan thuế hoặc nhà cung cấp biên lai.",
		EN: "Compare them with those of the tax office or the provider.",
	})
	settings := directory.Text{VI: "Thiết lập thu phí", EN: "Fee settings"}
	check := lifecycle.Lost(directory.Text{
		VI: "Kiểm tra ký hiệu biên lai, mức thu và tài khoản thu phí.",
		EN: "Check the receipt series, the rates and the bank accounts.",
	})
	return module.Module{Name: "till", Tables: []lifecycle.Table{
		{
			Place: lifecycle.Book(receipts),
			Parts: []store.Place{
				lifecycle.Book(byLookup), lifecycle.Book(byPayment), lifecycle.Book(byDay),
				lifecycle.Book(unsigned), lifecycle.Book(unreported), lifecycle.Book(reports),
				lifecycle.Book(unsent), lifecycle.Book(files), lifecycle.Book(queue),
			},
			Title: title,
			Owner: lifecycle.Office,
			Persons: lifecycle.Public(directory.Text{
				VI: "Thông tin người nộp và số tiền",
				EN: "The payer's details and the amount",
			}, receiptSearch()),
			Kept:   lifecycle.Scheduled(retention.Receipts, Aged()...),
			Merger: stays,
			Loss:   lost,
		},
		{
			Place:   lifecycle.Book(counts),
			Parts:   []store.Place{lifecycle.Book(byNumber)},
			Title:   title,
			Owner:   lifecycle.Office,
			Persons: lifecycle.Nobody,
			Kept:    lifecycle.Permanent,
			Merger:  stays,
			Loss:    lost,
		},
		{ // Only a number that was given twice has a dossier. The other gaps stay.
			Place:   lifecycle.Book(gaps),
			Title:   title,
			Owner:   lifecycle.Dossier(lifecycle.ByValue(func(g Gap) []string { return []string{g.Doubled} })),
			Persons: lifecycle.Staff,
			Kept:    lifecycle.WithOwner,
			Merger:  stays,
			Loss:    lost,
		},
		{
			Place:   lifecycle.Book(closings),
			Parts:   []store.Place{lifecycle.Book(takeOvers)},
			Title:   directory.Text{VI: "Chốt quỹ cuối ngày", EN: "Cash closings"},
			Owner:   lifecycle.Office,
			Persons: lifecycle.Staff,
			Kept:    lifecycle.Permanent,
			Merger: lifecycle.Stays(directory.Text{
				VI: "Chốt quỹ, nộp tiền và in các bảng chốt quỹ.",
				EN: "Close the cash, hand it in and print the closings.",
			}),
			Loss: lifecycle.Lost(directory.Text{
				VI: "Kiểm đếm tiền, đối chiếu với bản in và chốt quỹ lại.",
				EN: "Count the cash, compare it with the printed closings and close it again.",
			}),
		},
		{
			Place:   lifecycle.Book(setups),
			Parts:   []store.Place{lifecycle.Book(ownRates), store.SettingPlace(accountsName)},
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
			Title:   settings,
			Owner:   lifecycle.Office,
			Persons: lifecycle.Staff,
			Kept:    lifecycle.UntilReplaced,
			Merger:  lifecycle.NotNeeded,
			Loss:    check,
		},
	}}
}

// Module declares the reports to the tax office.
func (rp *Reporter) Module() module.Module {
	return module.Module{Name: "till/reporter", Jobs: rp.Jobs}
}
