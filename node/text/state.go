package text

import (
	"cmp"

	"motcua/directory"
	"motcua/node/act"
	"motcua/node/calendar"
	"motcua/node/dossier"
	"motcua/node/internal/casework/status"
)

// Tone is the colour family of a state; it never carries meaning alone, the label does.
type Tone string

// The tones.
const (
	Quiet Tone = "quiet" // nothing to do
	Info  Tone = "info"  // under way
	Wait  Tone = "wait"  // somebody else must act
	Good  Tone = "good"  // a result
	Bad   Tone = "bad"   // late or refused
)

// StateWords says a state in plain words.
type StateWords struct {
	Label string
	Means string // what it means for the applicant
	Do    string // what the applicant should do
	Tone  Tone
}

// Summary says in plain words where a dossier stands. A phase that this version does not know says so.
func (l Lang) Summary(s status.Summary) StateWords {
	keys := s.Words()
	return StateWords{
		Label: l.T(keys.Label),
		Means: cmp.Or(l.Continuation(s), l.T(keys.Means)),
		Do:    l.T(keys.Do),
		Tone:  Tone(keys.Tone),
	}
}

// Continuation says under which code, and in which system, a dossier goes on. It is "" unless it does.
func (l Lang) Continuation(s status.Summary) string {
	switch next := s.Next; {
	case next.System != "":
		return l.T("entered.reason", next.System, next.Code)
	case next.Code != "":
		return l.T("change.means", next.Code)
	default:
		return next.Note
	}
}

// State returns the words of a status code. Several phases share a code, so pages use [Lang.Summary].
func (l Lang) State(s dossier.Status) StateWords {
	return l.Summary(status.FromRecord(status.Record{Code: s}))
}

// Outcome names a decision.
func (l Lang) Outcome(o dossier.Outcome) string {
	switch o {
	case dossier.Approved:
		return l.T("outcome.approved")
	case dossier.Rejected:
		return l.T("outcome.rejected")
	}
	return ""
}

// Act names the kind of an event, as a line of the history.
func (l Lang) Act(k act.Kind) string {
	if !k.Known() {
		return l.T("act.unknown")
	}
	return l.T(act.Of(k).Words().Event)
}

// Explain says in sentences how a due date came about, so that anyone can check it with a calendar in hand.
func (l Lang) Explain(x calendar.Explanation) []string {
	lines := []string{l.T("due.from", l.Time(x.Received))}
	if x.Rolled() {
		lines = append(lines, l.T("due.rolled", l.Time(x.Start)))
	}
	limit := "due.limit"
	if x.Limit.Amount == 0 || x.WholeDays || x.Limit.Unit == directory.WorkingHour { // the first day counts
		limit = "due.within"
	}
	lines = append(lines, l.T(limit, l.Limit(x.Limit)))
	if x.WholeDays {
		lines = append(lines, l.T("due.whole_days"))
	}
	if x.NextDay {
		lines = append(lines, l.T("due.next_day"))
	}
	if x.Weekends > 0 {
		lines = append(lines, l.N("due.weekends", x.Weekends))
	}
	for _, h := range x.Holidays {
		lines = append(lines, l.T("due.holiday", l.Day(h.Date), h.Name.In(string(l))))
	}
	for _, d := range x.Swapped {
		lines = append(lines, l.T("due.swapped", l.Day(d)))
	}
	if x.Moved {
		lines = append(lines, l.T("due.moved"))
	}
	for _, y := range x.Provisional {
		lines = append(lines, l.T("due.provisional", y))
	}
	return append(lines, l.T("due.is", l.Weekday(x.Due), l.Clock(x.Due)))
}

// Role names what somebody was who acted or looked: a role in an office, or the kind of an account without one. A role
// of a newer version is said to be another one.
func (l Lang) Role(r directory.Role) string {
	if r == "" {
		return ""
	}
	return l.coded("role.", string(r), "role.other")
}

// Refusal words the reason for which the receiver will never take a parcel, by its code.
func (l Lang) Refusal(code string) string {
	return l.coded("parcel.refused.", code, "parcel.refused.other")
}

// coded is the message of a code that another machine may have written; other stands for one that is not known here.
func (l Lang) coded(prefix, code, other string) string {
	s, err := l.Message(prefix + code)
	if err != nil {
		return l.T(other)
	}
	return s
}
