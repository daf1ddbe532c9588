package server

import (
	"context"
	"net/http"

	"motcua/directory/breach"
)

// assessBreach returns the report of an inquiry into a breach.
func (tl *tools) assessBreach(ctx context.Context, q breach.Query) (breach.Report, error) {
	return tl.office.Exposure.Assess(ctx, q)
}

// adminBreachRuns lists the inquiries that were made here.
func (tl *tools) adminBreachRuns(w http.ResponseWriter, _ *http.Request) {
	runs, err := tl.office.Exposure.Runs()
	answer(w, runs, err)
}
