package desk

import (
	"motcua/directory"
	"motcua/node/casework/query"
	"motcua/node/web/site"
)

// Slots are the places on the desk's pages that later features fill.
type Slots struct {
	Today   site.Slot[StaffSlot[Today]]
	List    site.Slot[StaffSlot[List]]
	Dossier site.Slot[DossierSlot[DeskDossier]] // of a submission too, and beside every act
	Act     site.Slot[ActSlot]
	Search  site.Slot[SearchSlot] // adds what has the words in a scan, a form or a register
	Fee     FeeForm               // in the forms that accept
	// Results binds the valid results of a dossier into one PDF, nil if it has none.
	Results func(*site.Request, directory.Account, query.Dossier) ([]byte, error)
}

// StaffSlot is what a filler gets of a page about an officer's own work.
type StaffSlot[P any] struct {
	Actor directory.Account
	Page  *P
}

// DossierSlot is what a filler gets of a page about one dossier.
type DossierSlot[P any] struct {
	Actor   directory.Account
	Dossier query.Dossier
	Page    *P
}

// ActSlot is what a filler gets of the form of any act.
type ActSlot struct {
	Act  *ActRequest
	Page *Do
}
