package server

import (
	"net/http"

	"motcua/node/records/destruction"
)

// Records is what a node says of the end of its records: what is due, held and destroyed.
type Records = destruction.Status

func (tl *tools) adminRecords(w http.ResponseWriter, r *http.Request) {
	s, err := tl.office.Disposal.Status(r.Context())
	answer(w, s, err)
}
