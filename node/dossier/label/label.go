// Package label puts the terms of a dossier into words, in both languages: where it stands, its outcome, its events,
// how its due date came about, and the rule that forbids an action. It is pure.
package label

import (
	"cmp"

	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/dossier/deadline"
	"motcua/node/dossier/status"
)

// Summary says in plain words where a dossier stands. A phase that this version does not know says so.
func Summary(l i18n.Lang, s status.Summary) i18n.StateWords {
	keys := s.Words()
	return i18n.StateWords{
		Label: l.T(keys.Label),
		Means: cmp.Or(Continuation(l, s), l.T(keys.Means)),
		Do:    l.T(keys.Do),
		Tone:  i18n.Tone(keys.Tone),
	}
}

// Continuation says under which code, and in which system, a dossier goes on. It is "" unless it does.
func Continuation(l i18n.Lang, s status.Summary) string {
	switch next := s.Next; {
	case next.System != "":
		return l.T("entered.reason", next.System, next.Code)
	case next.Code != "":
		return l.T("change.means", next.Code)
	default:
		return next.Note
	}
}

// State returns the words of a status code. Several phases share a code, so pages use [Summary].
func State(l i18n.Lang, s dossier.Status) i18n.StateWords {
	return Summary(l, status.FromRecord(status.Record{Code: s}))
}

// Outcome names a decision.
func Outcome(l i18n.Lang, o dossier.Outcome) string {
	switch o {
	case dossier.Approved:
		return l.T("outcome.approved")
	case dossier.Rejected:
		return l.T("outcome.rejected")
	}
	return ""
}

// Act names the kind of an event, as a line of the history.
func Act(l i18n.Lang, k action.Kind) string {
	if !k.Known() {
		return l.T("act.unknown")
	}
	return l.T(action.Of(k).Words().Event)
}

// Explain says in sentences how a due date came about, so that anyone can check it with a calendar in hand.
func Explain(l i18n.Lang, x deadline.Explanation) []string {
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
