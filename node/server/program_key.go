package server

import (
	"net/http"
	"strconv"

	"motcua/node/account/apikey"
)

// ProgramKey is a key for a program that was just made.
type ProgramKey struct {
	ID     string `json:"id"`
	Secret string `json:"key"`
}

// adminProgramKey makes a key of apikey.Terms.
func (tl *tools) adminProgramKey(w http.ResponseWriter, r *http.Request) {
	var terms apikey.Terms
	if !readRequest(w, r, "make key", 64<<10, &terms) {
		return
	}
	if days, err := strconv.Atoi(r.URL.Query().Get("days")); err == nil {
		terms.Until = tl.office.Today().AddDays(days)
	}
	k, secret, err := tl.office.Keys.MakeHere(r.Context(), terms)
	answer(w, ProgramKey{k.ID, secret}, err)
}
