package letter

import (
	"cmp"
	"slices"

	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/dossier/form"
)

// Kind is the kind of a sheet, as addresses, stamps, published forms and the table of acts name it. Append only.
type Kind string

// The letters: each documents an event for the applicant.
const (
	Receipt  Kind = "receipt"  // with the appointment
	Appoint  Kind = "appoint"  // the due date, once the office in charge has what another received
	Ask      Kind = "ask"      // the applicant is to complete the dossier
	Refuse   Kind = "refuse"   // the submission is not accepted
	Extend   Kind = "extend"   // the apology, with a later due date
	Withdraw Kind = "withdraw" // the applicant's request to stop
	Stop     Kind = "stop"     // the dossier ends without a decision
	Reject   Kind = "reject"   // the request was examined and is not granted
	Paid     Kind = "paid"     // the desk has recorded a payment
	Refunded Kind = "refunded" // the desk has taken a payment back
)

// The letters of what a signatory orders.
const (
	Discontinue Kind = "discontinue" // the dossier ends on the office's own grounds
	Reopen      Kind = "reopen"
	Recall      Kind = "recall" // the desk gives it: a portal must not tell of a result that nobody has signed
)

// Rectified is an earlier letter once more, with the corrections of the dossier. It has no form of its own: see
// [Corrects].
const Rectified Kind = "rectified"

// The sheets of the desk's own work.
const (
	Control  Kind = "control"  // through whose hands a dossier went
	Cover    Kind = "cover"    // of the result; who collects it signs here
	Refer    Kind = "refer"    // to a body outside the federation
	Dispatch Kind = "dispatch" // goes with the paper dossier to an office without a node
	Posting  Kind = "posting"  // hangs in public
	Book     Kind = "book"     // the follow-up book
	HandOver Kind = "handover" // papers go to a unit, an office or a carrier
)

// The sheets of package complaint.
const (
	ComplaintReceipt Kind = "complaint_receipt"
	ComplaintAnswer  Kind = "complaint_answer"
)

func letters() []Kind {
	return []Kind{Receipt, Appoint, Ask, Refuse, Extend, Withdraw, Stop, Reject, Paid, Refunded, Discontinue, Reopen}
}

// Kinds lists all kinds.
func Kinds() []Kind {
	return append(letters(),
		Control, Cover, Book, HandOver, Refer, Posting, ComplaintReceipt, ComplaintAnswer, Dispatch, Recall)
}

// ForApplicant tells whether the kind is that of a letter.
func (k Kind) ForApplicant() bool { return k == Rectified || slices.Contains(letters(), k) }

// Which names one of a dossier's sheets.
type Which struct {
	Kind Kind
	N    int // its place among those of the kind, from 1; 0 for the last
}

// KindsOf are the letters that document an event with this outcome and cause. The office's own is the last.
func KindsOf(of action.Kind, outcome dossier.Outcome, cause dossier.Cause) []Kind {
	switch k := Kind(action.Of(of).Letter); {
	case k == "" || k == Reject && outcome != dossier.Rejected:
		return nil
	case k == Withdraw && cause != dossier.Withdrawn, cause == dossier.EnteredElsewhere:
		return nil
	case k == Discontinue && !slices.Contains(dossier.Grounds(), cause):
		return []Kind{Stop}
	case k == Stop && cause == dossier.Withdrawn:
		return []Kind{Withdraw, Stop}
	default:
		return []Kind{k}
	}
}

// KindOf is the letter that the office gives for an event, "" for none.
func KindOf(e dossier.Event) Kind {
	switch { // the office in charge gives its apology itself
	case e.Kind == action.Apologised:
		return Extend
	case e.Kind == action.Extended && dossier.FactsOf(e).By != "":
		return ""
	}

	k := Kind(action.Of(e.Kind).Letter)
	if k != Reject && k != Withdraw && k != Discontinue { // no other depends on the body
		return k
	}
	f := dossier.FactsOf(e)
	return cmp.Or(KindsOf(e.Kind, f.Outcome, f.Cause)...)
}

// Wanted names each thing that an applicant is asked for: a paper, or a question of the procedure's form.
func Wanted(p directory.Procedure, wants []dossier.Want) (names []directory.Text) {
	if len(wants) == 0 {
		return nil // most events of a history
	}
	f, err := form.Compile(p.Form)
	for _, w := range wants {
		name := directory.Text{VI: w.Title}
		for _, r := range p.Requirements {
			if r.ID == w.Requirement {
				name = r.Name
			}
		}
		if err == nil && w.Field != "" {
			q, _ := f.Field(w.Field)
			name = q.FullLabel()
		}
		names = append(names, name)
	}
	return names
}
