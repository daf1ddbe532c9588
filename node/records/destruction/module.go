package destruction

import (
	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/store"
	"motcua/node/store/consistency"
	"motcua/node/store/lifecycle"
	"motcua/node/store/module"
	"motcua/node/store/peer"
)

// Module declares the lists for destruction and the legal holds.
func (s *Service) Module() module.Module {
	holds := directory.Text{VI: "Lệnh tạm giữ", EN: "Legal holds"}
	tables := []lifecycle.Table{
		{
			Place:   lifecycle.Book(lists),
			Parts:   []store.Place{lifecycle.Book(items), lifecycle.Book(certificates)},
			Indexes: []lifecycle.Index{lifecycle.IndexOf(lists, indexList, lifecycle.Book(unfinished))},
			Title: directory.Text{
				VI: "Danh mục và biên bản tiêu hủy",
				EN: "Lists and records of destruction",
			},
			Owner:   lifecycle.Office,
			Persons: lifecycle.Staff,
			Kept:    lifecycle.Permanent,
			Merger:  lifecycle.ReadOnly,
			Loss: lifecycle.Lost(directory.Text{
				VI: "Lập và phê duyệt lại các danh mục chưa thực hiện.",
				EN: "Make and approve again the lists that were not carried out.",
			}),
		},
		{
			Place:   lifecycle.Book(orders),
			Title:   holds,
			Owner:   lifecycle.Office,
			Persons: lifecycle.Staff,
			Kept:    lifecycle.Permanent,
			Merger:  lifecycle.Joined("holds", packOrders, takeOrder),
			Loss:    lifecycle.Deposited(s.restoreOrder),
		},
		{ // Only open offices are asked for their holds, so one that closes leaves its years to its successors.
			Place:   lifecycle.Book(heardHolds),
			Title:   holds,
			Owner:   lifecycle.Office,
			Persons: lifecycle.Nobody,
			Kept:    lifecycle.UntilReplaced,
			Merger:  lifecycle.Joined("year-holds", s.packYears, s.takeYear),
			Loss:    lifecycle.Rebuilt,
		},
		lifecycle.Cache(lifecycle.Book(hearings)),
	}
	return module.Module{
		Name:      "disposal",
		Jobs:      s.Jobs,
		Questions: peer.Topics{holdsTopic: peer.Serving(s.serveHolds)},
		Tables:    tables,
		Audits:    []consistency.Check{{Name: "holds", Title: i18n.Both("differs.in.holds"), Run: s.audit}},
	}
}
