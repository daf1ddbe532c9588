package portal

import (
	"motcua/directory"
	"motcua/node/casework/query"
	"motcua/node/dossier/headline"
	"motcua/node/store/env"
	"motcua/node/web/site"
	"motcua/node/web/ui"
	"motcua/node/web/ui/formfield"
)

// Slots are the places on the portal's pages that later features fill.
type Slots struct {
	// The beginning of a draft: its page, and its form when that is sent.
	Start site.Slot[StartSlot]
	Begin site.Slot[*Beginning]

	// The steps of a draft.
	Tasks  site.Slot[DraftSlot[Tasks]]
	Form   site.Slot[DraftSlot[BlankForm]]
	Papers site.Slot[DraftSlot[Papers]]
	Use    site.Slot[*UseSlot]
	Check  site.Slot[DraftSlot[Check]]

	// What was filed.
	Confirmation site.Slot[ConfirmationSlot]
	Dossiers     site.Slot[DossiersSlot]
	Needs        site.Slot[NeedsSlot]
	Wallet       site.Slot[WalletSlot]
	Headline     site.Slot[HeadlineSlot]
	Dossier      site.Slot[DossierSlot]
	OtherCode    site.Slot[*OtherCode]
	Tracked      site.Slot[TrackedSlot]
}

// StartSlot is the page on which a citizen chooses the office.
type StartSlot struct {
	Who       env.Citizen
	Procedure directory.Procedure
	Whom      string // the answer to "for whom?", where the form comes back
	Page      *Start
}

// Beginning is a draft that is about to be created. Fillers may change or refuse it.
type Beginning struct {
	Procedure directory.Procedure
	Whom      string // the answer to "for whom?"

	Owner     env.Citizen              // who is signed in, unless a filler names another
	Faults    []ui.Problem             // keep the draft from being begun
	Then      func(draft string) error // runs once the draft is there; it may be nil
	FirstStep string                   // the path below the draft's own that is shown next
}

// DraftSlot is a step of a draft.
type DraftSlot[P any] struct {
	Who   env.Citizen
	Draft query.Draft
	Page  *P
}

// BlankForm is the form of a draft before the citizen types.
type BlankForm struct {
	Head   ui.Draft
	Widget formfield.Widget
	Filled bool   // it has answers that the citizen has not typed
	Origin string // names the earlier dossiers that some of those come from
}

// UseSlot is the wish to put a [Held] paper into a draft. The filler that has offered it does so, or sets Faults.
type UseSlot struct {
	Who    env.Citizen
	Draft  query.Draft
	Item   string
	Faults []ui.Problem
}

// ConfirmationSlot is the page that follows a submission.
type ConfirmationSlot struct {
	Receipt query.Receipt
	Page    *Confirmation
}

// DossiersSlot is a citizen's list of dossiers. It is filled while the dossiers are fetched.
type DossiersSlot struct {
	Who  env.Citizen
	Page *Dossiers
}

// NeedsSlot is what waits for a citizen, in the list of dossiers and on the home page. Fillers append to Needs.
type NeedsSlot struct {
	Who   env.Citizen
	All   []query.Track
	Open  []query.Dossier // those that were read: with a request, a result or a debt, or under way at another office
	Needs *[]Need
	// Mandated tells that Who is a role under a mandate. It opens the dossiers in All, and nothing else of the giver.
	Mandated bool
}

// WalletSlot is a citizen's results and complaints.
type WalletSlot struct {
	Who  env.Citizen
	All  []query.Track
	Page *Wallet
}

// HeadlineSlot has the facts of a dossier's headline. Fillers add what this portal knows before the office does.
type HeadlineSlot struct {
	Dossier query.Dossier
	Facts   *headline.Facts
}

// DossierSlot is a dossier as its applicant sees it. See [Additions].
type DossierSlot struct {
	Who     env.Citizen
	Dossier query.Dossier
	Page    *Dossier
}

// OtherCode is a code that was typed for tracking. A feature that knows it as one of its own sets the path to go to.
type OtherCode struct{ Code, Path string }

// TrackedSlot is a dossier as it is shown to whoever has its code. See [Additions].
type TrackedSlot struct {
	Code  string
	Track query.Track
	Page  *Tracked
}
