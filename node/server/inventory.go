package server

import (
	"net/http"

	"motcua/node/internal/records/inventory"
	"motcua/node/text"
)

// Inventory lists the personal data that an office holds.
type Inventory = inventory.Inventory

// adminInventory answers with the inventory, in English unless Vietnamese is asked for.
func (tl *tools) adminInventory(w http.ResponseWriter, r *http.Request) {
	l := text.EN
	if r.URL.Query().Get("lang") == string(text.VI) {
		l = text.VI
	}
	v, err := inventory.Take(r.Context(), tl.office.Premises, l)
	answer(w, v, err)
}
