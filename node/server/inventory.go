package server

import (
	"net/http"

	"motcua/node/base/i18n"
	"motcua/node/records/privacy/inventory"
)

// adminInventory answers with the inventory, in English unless Vietnamese is asked for.
func (tl *tools) adminInventory(w http.ResponseWriter, r *http.Request) {
	l := i18n.EN
	if r.URL.Query().Get("lang") == string(i18n.VI) {
		l = i18n.VI
	}
	v, err := inventory.Take(r.Context(), tl.office.Env, l)
	answer(w, v, err)
}
