package statistics

import (
	"motcua/directory"
	"motcua/node/store/lifecycle"
	"motcua/node/store/module"
)

// Module declares the counting of statistics.
func (ct *Counter) Module() module.Module {
	return module.Module{Name: "figures", Jobs: ct.Jobs, Audits: ct.audits(), Tables: []lifecycle.Table{{
		Place:   lifecycle.Book(finished),
		Title:   directory.Text{VI: "Số liệu hồ sơ đã giải quyết", EN: "Statistics of finished dossiers"},
		Owner:   lifecycle.Office,
		Persons: lifecycle.Nobody,
		Kept:    lifecycle.Permanent,
		Merger:  lifecycle.Extracted(ct.extractFinished),
		Loss:    lifecycle.Rebuilt,
	}}}
}
