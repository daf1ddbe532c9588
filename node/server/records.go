package server

import "net/http"

func (tl *tools) adminRecords(w http.ResponseWriter, r *http.Request) {
	s, err := tl.office.Disposal.Status(r.Context())
	answer(w, s, err)
}
