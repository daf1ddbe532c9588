package web

import (
	"motcua/directory"
	"motcua/node/page"
	"motcua/node/view"
)

// deskSlots are the places that later features fill.
type deskSlots struct {
	today      slot[staffSlot[page.Today]]
	list       slot[staffSlot[page.List]]
	submission slot[dossierSlot[page.Submission]]
	dossier    slot[dossierSlot[page.DeskDossier]]
	act        slot[actSlot]
}

// staffSlot is a page of an officer's own work.
type staffSlot[P any] struct {
	actor directory.Account
	page  *P
}

// dossierSlot is a page about one dossier.
type dossierSlot[P any] struct {
	actor   directory.Account
	dossier view.Dossier
	page    *P
}

// actSlot is the form of any act.
type actSlot struct {
	act  *actCall
	page *page.Do
}
