package server

import (
	"context"
	"net/http"

	"motcua/directory/breach"
	"motcua/node/internal/records/exposure"
)

// assessBreach returns the report of an inquiry into a breach.
func (tl *tools) assessBreach(ctx context.Context, q breach.Query) (breach.Report, error) {
	return exposure.Assess(ctx, tl.office, q)
}

// adminBreachRuns lists the inquiries that were made here.
func (tl *tools) adminBreachRuns(w http.ResponseWriter, _ *http.Request) {
	runs, err := exposure.Runs(tl.office)
	answer(w, runs, err)
}
