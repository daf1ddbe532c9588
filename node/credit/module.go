package credit

import (
	"motcua/directory"
	"motcua/node/internal/base/module"
	"motcua/node/internal/records/lifecycle"
	"motcua/node/internal/records/retention"
	"motcua/node/ledger"
	"motcua/node/store"
)

// Module declares the credits that banks report.
func (cs *Credits) Module() module.Module {
	return module.Module{
		Name: "credit",
		Jobs: cs.Jobs,
		Messages: map[string]ledger.Reader{
			PassedTopic: ledger.Reading(cs.TakePassed),
		},
		Tables: tables(),
	}
}

func tables() []lifecycle.Table {
	title := directory.Text{VI: "Báo có của ngân hàng", EN: "Bank credits"}
	stays := lifecycle.Stays(directory.Text{
		VI: "Xử lý hết các khoản báo có còn mở.",
		EN: "Settle the credits that are still open.",
	})
	lost := lifecycle.Lost(directory.Text{
		VI: "Đối chiếu với sao kê ngân hàng.",
		EN: "Compare them with the bank statement.",
	})
	return []lifecycle.Table{
		{
			Place: lifecycle.Book(credits),
			Parts: []store.Place{lifecycle.Book(open), lifecycle.Book(byDay)},
			Title: title,
			Owner: lifecycle.Office,
			Persons: lifecycle.Public(directory.Text{
				VI: "Số tiền và nội dung chuyển khoản",
				EN: "The amount and text of a bank transfer",
			}, creditSearch()),
			Kept:   lifecycle.Scheduled(retention.Credits, Aged()),
			Merger: stays,
			Loss:   lost,
		},
		{
			Place:   lifecycle.Book(covered),
			Parts:   []store.Place{lifecycle.Book(repeats)},
			Title:   title,
			Owner:   lifecycle.Office,
			Persons: lifecycle.Nobody,
			Kept:    lifecycle.Permanent,
			Merger:  stays,
			Loss:    lost,
		},
		lifecycle.Cache(lifecycle.Book(cursors)),
	}
}
