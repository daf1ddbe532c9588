package outage

import (
	"motcua/directory"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
	"motcua/node/store/module"
)

// Module declares the register of outages, and the orders that move due dates.
func (k *Clocks) Module() module.Module {
	return module.Module{
		Name: "outage",
		Jobs: k.Jobs,
		Messages: map[string]ledger.Reader{
			Topic: ledger.Reading(k.Take),
		},
		Tables: k.tables(),
	}
}

func (k *Clocks) tables() []lifecycle.Table {
	title := directory.Text{VI: "Gián đoạn hệ thống", EN: "Outages"}
	lost := lifecycle.Lost(directory.Text{
		VI: "Ghi lại các lần gián đoạn và quyết định còn thiếu.",
		EN: "Enter the missing outages and orders again.",
	})
	chain := func(x inheritedOrder) []string { return []string{x.Chain.String()} }
	return []lifecycle.Table{
		{
			Place:   lifecycle.Book(outages),
			Title:   title,
			Owner:   lifecycle.Office,
			Persons: lifecycle.Staff,
			Kept:    lifecycle.Permanent,
			Merger: lifecycle.Stays(directory.Text{
				VI: "In danh sách cho cơ quan tiếp quản.",
				EN: "Print the list for the successor.",
			}),
			Loss: lost,
		},
		{
			Place:   lifecycle.Book(unsettled),
			Indexes: []lifecycle.Index{lifecycle.IndexOf(outages, indexOutage, lifecycle.Book(unsettled))},
			Title:   title,
			Owner:   lifecycle.Office,
			Persons: lifecycle.Staff,
			Kept:    lifecycle.UntilReplaced,
			Merger:  lifecycle.Joined("outages", k.PackOrders, TakeOrder),
			Loss:    lost,
		},
		{
			Place:   lifecycle.Book(inherited),
			Title:   title,
			Owner:   lifecycle.Dossier(lifecycle.ByValue(chain)),
			Persons: lifecycle.Staff,
			Kept:    lifecycle.WithOwner,
			Merger:  lifecycle.Follows,
			Loss:    lifecycle.Regained,
		},
	}
}
