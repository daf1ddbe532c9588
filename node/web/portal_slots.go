package web

import (
	"motcua/directory"
	"motcua/node/internal/formpage"
	"motcua/node/page"
	"motcua/node/premises"
	"motcua/node/view"
)

// portalSlots are the places that later features fill.
type portalSlots struct {
	// The beginning of a draft: its page, and its form when that is sent.
	start slot[startSlot]
	begin slot[*beginning]

	// The steps of a draft.
	tasks  slot[draftSlot[page.Tasks]]
	form   slot[draftSlot[blankForm]]
	papers slot[draftSlot[page.Papers]]
	check  slot[draftSlot[page.Check]]

	// What was filed.
	confirmation slot[confirmationSlot]
	dossiers     slot[dossiersSlot]
	dossier      slot[myDossierSlot]
	otherCode    slot[*otherCode]
	tracked      slot[trackedSlot]
}

// startSlot is the page on which a citizen chooses the office.
type startSlot struct {
	who       premises.Citizen
	procedure directory.Procedure
	whom      string // the answer to "for whom?", where the form comes back
	page      *page.Start
}

// beginning is a draft that is about to be begun.
type beginning struct {
	procedure directory.Procedure
	whom      string // the answer to "for whom?"

	owner     premises.Citizen         // who is signed in, unless a filler names another
	faults    []page.Problem           // keep the draft from being begun
	then      func(draft string) error // runs once the draft is there; it may be nil
	firstStep string                   // the path below the draft's own that is shown next
}

// draftSlot is a step of a draft.
type draftSlot[P any] struct {
	who   premises.Citizen
	draft view.Draft
	page  *P
}

// blankForm is the form of a draft before the citizen types.
type blankForm struct {
	head   page.Draft
	widget formpage.Widget
	filled bool // it has answers that the citizen has not typed
}

// confirmationSlot is the page that follows a submission.
type confirmationSlot struct {
	receipt view.Receipt
	page    *page.Confirmation
}

// dossiersSlot is a citizen's list of dossiers. It is filled while the dossiers are fetched.
type dossiersSlot struct {
	who  premises.Citizen
	page *page.Dossiers
}

// myDossierSlot is a dossier as its applicant sees it.
type myDossierSlot struct {
	dossier view.Dossier
	page    *page.Dossier
}

// otherCode is a code that was typed for tracking. A feature that knows it as one of its own sets the path to go to.
type otherCode struct{ code, path string }

// trackedSlot is a dossier as it is shown to whoever has its code.
type trackedSlot struct {
	code  string
	track view.Track
	page  *page.Tracked
}
