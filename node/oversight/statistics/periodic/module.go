package periodic

import (
	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/store"
	"motcua/node/store/consistency"
	"motcua/node/store/lifecycle"
	"motcua/node/store/module"
)

// Module declares the signed reports.
func (rs *Reports) Module() module.Module {
	audits := []consistency.Check{{Name: "reports", Title: i18n.Both("differs.in.reports"), Run: rs.audit}}
	return module.Module{Name: "periodic", Audits: audits, Tables: []lifecycle.Table{{
		Place:   lifecycle.Book(signed),
		Parts:   []store.Place{lifecycle.Book(files), lifecycle.Book(totals)},
		Title:   directory.Text{VI: "Báo cáo định kỳ đã ký", EN: "Signed periodic reports"},
		Owner:   lifecycle.Office,
		Persons: lifecycle.Staff,
		Kept:    lifecycle.Permanent,
		Merger:  lifecycle.ReadOnly,
		Loss: lifecycle.Lost(directory.Text{
			VI: "Ký lại các báo cáo còn thiếu.",
			EN: "Sign the missing reports again.",
		}),
	}}}
}
