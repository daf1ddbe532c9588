package server

import (
	"net/http"

	"motcua/directory/breach"
	"motcua/node/internal/records/exposure"
)

// adminBreach answers with the report of an inquiry into a breach.
func (tl *tools) adminBreach(w http.ResponseWriter, r *http.Request) {
	var q breach.Query
	if err := decodeRequest(w, r, 4096, &q); err != nil {
		answer(w, nil, err)
		return
	}
	report, err := exposure.Assess(r.Context(), tl.office, q)
	answer(w, report, err)
}

// adminBreachRuns lists the inquiries that were made here.
func (tl *tools) adminBreachRuns(w http.ResponseWriter, _ *http.Request) {
	runs, err := exposure.Runs(tl.office)
	answer(w, runs, err)
}
