package query

import (
	"slices"
	"strconv"
	"time"

	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/dossier/deadline"
	"motcua/node/dossier/form"
	"motcua/node/dossier/overview"
	"motcua/node/dossier/terms"
	"motcua/node/store/ledger"
)

// Draft is a submission being written.
type Draft struct {
	ID        string
	Procedure directory.Procedure
	Office    overview.Ref // in charge
	Counter   overview.Ref // accepts it and returns the result: Office, or the provincial centre
	For       *ledger.Whom // nil: for the account itself
	Answers   []byte       // JSON object, "" while nothing was saved
	FormDone  bool         // the answers are valid
	Papers    []overview.File
	Missing   []directory.Requirement // required papers without a file
	Delivery  dossier.Delivery
	Updated   time.Time
	// Ask is what it answers, if it is the reply to a question about the dossier Code and no submission; Changed tells
	// whether an answer of the form is another than before.
	Ask     overview.Ask
	Code    string
	Changed bool
	Excerpt bool           // Answers is only a part of the form
	Left    []dossier.Want // what the reply still lacks
	Note    string         // why it does
	// Corrects tells that it corrects the submission Code. Then Papers and Changed cover the papers of that too.
	Corrects bool
	Had      []overview.File // those of Papers that are handed in already
	Alias    string          // the submission code
	Mark     string          // changes with all that would be handed in
	// IfToday is when it would be due if accepted now.
	IfToday     time.Time
	Explanation deadline.Explanation
	// Case has what the applicant has answered about the case, by question.
	Case map[string]string
	// Ticks are the ids of the ticked shortcuts of its form.
	Ticks []string
	// Terms hold if it is sent today.
	Terms terms.Terms
	// Outdated is nil while version and office are those in force, and for replies and corrections.
	Outdated *Outdated
}

// Outdated says why a draft cannot be sent as it is, and what an update makes of it.
type Outdated struct {
	Why directory.Text
	// Office is in charge today. Where the draft cannot be updated, it is zero, and so is what follows.
	Office overview.Ref
	Terms  terms.Terms
	Unfit  []form.Row // the answers that today's form does not take
}

// AsksFor tells whether a draft has a place for a paper.
func (v Draft) AsksFor(slot string) bool {
	if !v.Ask.ID.IsZero() {
		for i, w := range v.Ask.Wants {
			if slot != "" && Slot(i, w) == slot {
				return true
			}
		}
		return false
	}
	return slices.ContainsFunc(v.Procedure.Requirements, func(r directory.Requirement) bool { return r.ID == slot })
}

// Slot names the place of a paper that is asked for: the id of the requirement, or the place in the list of a paper
// that the procedure does not know.
func Slot(i int, w dossier.Want) string {
	if w.Title != "" {
		return "want-" + strconv.Itoa(i)
	}
	return w.Requirement
}
