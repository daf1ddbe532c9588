package state

import "motcua/directory"

func strictRow() row {
	return annexRow(directory.Annex{Name: directory.StrictAnnex, Body: []byte("{}")})
}

// Strict tells whether the province demands vouchers. Once it does, it always will.
func Strict(r Reader) (bool, error) {
	return has(r, strictRow().key)
}
