package overview

import (
	"cmp"
	"time"

	"motcua/node/dossier/action"
)

// Move is a change of a due date: by a wait for the applicant, which began at Since, or by an extension with its
// reason.
type Move struct {
	At, Since, Was, Due time.Time
	Outage              bool // Reason names the system that was down
	Holiday             bool // Reason names it
	Case                bool // it was corrected
	Reopened            bool
	Duty                bool // the wait was for a financial duty
	Reason              string
}

// StartsClockUndelivered tells whether the event takes back a dossier that was on its way, and gives it its due date.
func (e Event) StartsClockUndelivered() bool { return e.Kind == action.Lapsed && e.Due != 0 }

// Moves are the changes of a due date since the acceptance.
func Moves(events []Event) (out []Move) {
	var due Seconds
	var asked Millis
	for _, e := range events {
		switch {
		case e.Child:
		case e.Kind == action.Accepted, e.Kind == action.Arrived, e.StartsClockUndelivered():
			due = e.Due
		case e.Kind == action.Interrupted, e.Kind == action.Postponed:
			m := Move{At: e.At.Time(), Was: due.Time(), Due: e.Due.Time(), Reason: e.Note}
			m.Outage = e.Kind == action.Interrupted
			m.Holiday = !m.Outage
			out, due = append(out, m), e.Due
		case e.Kind == action.CaseCorrected && e.Due != due:
			out = append(out, Move{At: e.At.Time(), Was: due.Time(), Due: e.Due.Time(), Case: true, Reason: e.Note})
			due = e.Due
		case e.Kind == action.Asked:
			asked = cmp.Or(e.Since, e.At)
		case e.Since != 0 && e.Due > due && e.Kind != action.Supplemented:
			m := Move{At: e.At.Time(), Since: e.Since.Time(), Was: due.Time(), Due: e.Due.Time(), Duty: true}
			out, due = append(out, m), e.Due
		case (e.Kind == action.Supplemented || e.Kind == action.Extended || e.Kind == action.Reopened) && e.Due > due &&
			due > 0:
			m := Move{At: e.At.Time(), Was: due.Time(), Due: e.Due.Time()}
			if e.Kind != action.Supplemented {
				m.Reason, m.Reopened = e.Note, e.Kind == action.Reopened
			} else {
				m.Since, m.At = asked.Time(), cmp.Or(e.Since, e.At).Time()
			}
			out, due = append(out, m), e.Due
		}
	}
	return out
}
