package state

import "motcua/directory"

func strictRow() row {
	return annexRow(directory.Annex{Name: directory.StrictAnnex, Body: []byte("{}")})
}

// Strict tells whether the province demands vouchers. Once it does, it always will.
func Strict(r Reader) (bool, error) {
	b, err := r.Get(strictRow().key)
	return b != nil, err
}
