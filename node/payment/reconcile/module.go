package reconcile

import (
	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/store"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
	"motcua/node/store/module"
	"motcua/node/store/retention"
)

// Module declares the credits that banks report.
func (cs *Service) Module() module.Module {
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
	lost := lifecycle.Lost(directory.Text{
		VI: "Đối chiếu với sao kê ngân hàng.",
		EN: "Compare them with the bank statement.",
	})
	return []lifecycle.Table{
		{
			Place:   lifecycle.Book(credits),
			Indexes: []lifecycle.Index{lifecycle.IndexOf(credits, indexCredit, lifecycle.Book(open), lifecycle.Book(byDay))},
			Title:   title,
			Owner:   lifecycle.Office,
			Persons: lifecycle.Public(directory.Text{
				VI: "Số tiền và nội dung chuyển khoản",
				EN: "The amount and text of a bank transfer",
			}, creditSearch()),
			Kept:   lifecycle.Scheduled(retention.Credits, Aged()),
			Merger: lifecycle.ReadOnly.WithUnsettled(openWords),
			Loss:   lost,
		},
		{
			Place:   lifecycle.Book(covered),
			Parts:   []store.Place{lifecycle.Book(repeats)},
			Title:   title,
			Owner:   lifecycle.Office,
			Persons: lifecycle.Nobody,
			Kept:    lifecycle.Permanent,
			Merger:  lifecycle.ReadOnly,
			Loss:    lost,
		},
		lifecycle.Cache(lifecycle.Book(cursors)),
	}
}

func openWords(t *store.Tx) ([]directory.Text, error) {
	all, err := Unsettled(t)
	if len(all) == 0 {
		return nil, err
	}
	var sum uint64
	for _, c := range all {
		sum += c.Rest()
	}
	words := func(l i18n.Lang) string { return l.T("credit.left", len(all), l.Money(sum)) }
	return []directory.Text{i18n.BothFrom(words)}, err
}
