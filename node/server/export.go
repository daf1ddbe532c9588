package server

import (
	"context"

	"motcua/node/integration/dataset"
)

// maxExportRequest has room for a cursor with all dossiers that may wait.
const maxExportRequest = 256 << 10

func (tl *tools) tables() dataset.Source {
	o := tl.office
	return dataset.Source{Env: o.Env, Ledger: &o.Ledger, Looks: &o.Looks, Version: tl.cfg.Version}
}

// settleExport settles the terms with which an export begins.
func (tl *tools) settleExport(_ context.Context, t dataset.Terms) (dataset.Terms, error) {
	t, err := tl.tables().Settle(t)
	if err == nil {
		tl.log.Info("export asked for", "to", t.Target, "purpose", t.Purpose, "fields", t.Fields)
	}
	return t, err
}
