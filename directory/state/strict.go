package state

import "motcua/directory"

func strictRow() row {
	return annexRow(directory.Annex{Name: directory.StrictAnnex, Body: []byte("{}")})
}

// Strict tells whether [command.DemandVouchers] has been applied. Entries before it keep their milder rules.
func Strict(r Reader) (bool, error) {
	return has(r, strictRow().key)
}
