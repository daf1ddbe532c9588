package server

import (
	"net/http"

	"motcua/node/dataset"
)

// maxExportRequest has room for a cursor with all dossiers that may wait.
const maxExportRequest = 256 << 10

func (tl *tools) tables() dataset.Source {
	o := tl.office
	return dataset.Source{Premises: o.Premises, Ledger: &o.Ledger, Looks: &o.Looks, Version: tl.cfg.Version}
}

// adminExportTerms settles the terms with which an export begins.
func (tl *tools) adminExportTerms(w http.ResponseWriter, r *http.Request) {
	var t dataset.Terms
	err := decodeRequest(w, r, maxExportRequest, &t)
	if err == nil {
		t, err = tl.tables().Settle(t)
	}
	if err == nil {
		tl.log.Info("export asked for", "to", t.Target, "purpose", t.Purpose, "fields", t.Fields)
	}
	answer(w, t, err)
}

// adminExport answers with the next batch of an export.
func (tl *tools) adminExport(w http.ResponseWriter, r *http.Request) {
	var in dataset.Request
	if err := decodeRequest(w, r, maxExportRequest, &in); err != nil {
		answer(w, nil, err)
		return
	}
	b, err := tl.tables().Next(r.Context(), in)
	answer(w, b, err)
}
