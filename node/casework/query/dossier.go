package query

import (
	"slices"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/catalogue/tariff"
	"motcua/node/casework/notify"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/dossier/deadline"
	"motcua/node/dossier/letter"
	"motcua/node/dossier/overview"
	"motcua/node/dossier/status"
	"motcua/node/dossier/terms"
	"motcua/node/payment"
)

// Dossier is all that may be seen of a dossier, by its applicant or by the desk: its sheet, and what this node adds.
// Only the sheet is ever sent to another office.
type Dossier struct {
	overview.Overview
	Forgotten
	Freshness
	Root      digest.Digest // of a child: its root chain; else Chain
	IsChild   bool
	Terms     terms.Terms
	Procedure directory.Procedure
	// LastStateOnly tells that the dossier goes on elsewhere, and that what is open here may be done there.
	LastStateOnly bool
	// Excerpt has the answers that are to be corrected, where the dossier [Dossier.LacksForm].
	Excerpt []byte
	// Explanation is that of the due date of the acceptance; Moves are what has put it off since.
	Explanation deadline.Explanation
	Moves       []overview.Move
	Fees        tariff.Proposal // by the catalogue; at the desk only
	Giro        *payment.Giro   // how to pay the rest of the bill by transfer, nil where that cannot be told
	// FeeHelp is whom to ask about a fee that cannot be paid any more: the office, or who has taken over from it.
	FeeHelp overview.Ref
	Looks   []Look // LookLog with the names of its offices

	// Of the work with others, for the desk alone.
	Asker      overview.Ref     // of a child: the office that asked for it
	OutsideAct action.Kind      // that the step at hand calls for, where an outside body does it
	DispatchTo overview.Ref     // the office without a node to which the paper dossier is to be handed over
	Posted     directory.Period // the days of the public posting at hand
	Remarks    []string         // on it

	// For the desk alone.
	Allowed     []dossier.Action
	Next        *overview.Step // the step at hand, nil if none
	Forward     overview.Ref   // where the step at hand is done, if elsewhere
	Sending     []Sending      // what has not been acknowledged
	Children    []Child
	Letters     []letter.Letter
	OriginalsAt string            // see [dossier.OriginalsAt]
	Entries     []Entry           // in ministries' registers
	Given       []overview.File   // the results of this very chain
	Undoable    string            // the id of the step that would be taken back
	Forks       int               // events that contradict the chain: evidence, to be shown
	Wished      []dossier.Want    // what an asked office misses, until the applicant is asked
	SentBack    bool              // of a child: it ended because something is missing
	Told        []notify.ToldView // what the applicant was told from here, the newest first
	// Repeatable are the steps from which it could be reopened.
	Repeatable []directory.Step
	// EndedAt is the office that has closed since and whose ended dossier this one keeps; zero for none.
	EndedAt overview.Ref
	// Lang is the language in which it was filed, and in which its applicant gets messages.
	Lang string
}

// Entry is an entry in a ministry's register, without the key of its file.
type Entry struct {
	Step, Register, Number, Volume string
	Day                            directory.Date
	Reference                      string // number, volume and day in words
	File                           overview.File
}

// Withdrawable tells whether its applicant may withdraw a dossier: nobody has decided on it, and no stop waits.
func (v Dossier) Withdrawable() bool {
	for _, e := range slices.Backward(v.History) {
		if e.Kind == action.Reopened {
			break
		}
		if e.Kind == action.StopAsked {
			return false
		}
	}

	phase := v.Summary().Phase
	open := phase.Filed() || phase.Asked() || phase.InProgress()
	return open && !v.Chain.IsZero() && v.Decided.IsZero()
}

// Correctable tells whether its applicant may add to a submission and correct it unasked.
func (v Dossier) Correctable() bool {
	return v.Summary().Phase.Filed() && !v.Chain.IsZero() && !v.LacksForm()
}

// Child is a request to another office as the root office sees it.
type Child struct {
	Chain  digest.Digest
	Office overview.Ref
	Status dossier.Status // requested until the office's own chain has arrived
	Asked  time.Time
	Due    time.Time
	Acked  time.Time // when the other office's receipt says it arrived; zero before
}

// Look is one look at a dossier, with the names of its offices.
type Look struct {
	overview.Look
	ShownBy overview.Ref
	// SignedInAt is the office whose node signed the session of an applicant's look, none where staff looked. It
	// differs from ShownBy where the applicant, or somebody with a session made up by another node, signed in
	// elsewhere.
	SignedInAt overview.Ref
}

// Summary says where the dossier stands; of a child, where that part does.
func (v Dossier) Summary() status.Summary {
	return v.Overview.Summary().WithBooks(v.Certification(), string(v.Office.Code))
}
