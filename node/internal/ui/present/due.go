package present

import (
	"slices"
	"time"

	"motcua/node/calendar"
	"motcua/node/dossier"
	"motcua/node/internal/site"
	"motcua/node/internal/ui"
	"motcua/node/sheet"
	"motcua/node/text"
	"motcua/node/view"
)

// ExplainDue says how a due date was calculated. It returns nil if x leads to another date: the calendar has changed
// since, or the date is a request's and x is the whole dossier's.
func ExplainDue(l text.Lang, due time.Time, x calendar.Explanation) []string {
	if x.Due.IsZero() || x.Due.Unix() != due.Unix() { // a due date is recorded in whole seconds
		return nil
	}
	return l.Explain(x)
}

// DueIn returns the due date as it is shown in a status, without its explanation.
func DueIn(c *site.Request, s dossier.Status, at time.Time) *ui.Due {
	d := c.Due(at, nil, !Ended(s) && s != dossier.StatusSupplement)
	if d != nil && s == dossier.StatusSupplement {
		d.Label = c.Lang.T("ask.until")
	}
	return d
}

// Ended reports whether the due date has stopped running: the result is ready, or the dossier has ended.
func Ended(s dossier.Status) bool {
	return s.Ended() || s == dossier.StatusDone
}

// Gone reports whether the dossier has ended, so that nobody works on it.
func Gone(s dossier.Status) bool { return s.Ended() }

// hasOwnDue tells whether v is a request whose due date is not the whole dossier's.
func hasOwnDue(v view.Dossier) bool {
	whole := v.Explanation.Due
	if len(v.Moves) > 0 {
		whole = v.Moves[len(v.Moves)-1].Due
	}
	return v.IsChild && v.Due != sheet.SecondsOf(whole)
}

// DueMoves explains each postponement of a dossier's due date. It returns nil for a request with another date.
func DueMoves(l text.Lang, v view.Dossier) (out []string) {
	if hasOwnDue(v) {
		return nil
	}

	if v.Earlier != nil && !v.IsChild {
		out = append(out, l.T("earlier.due"))
	}
	if slices.ContainsFunc(v.History, sheet.Event.StartsClockUndelivered) {
		out = append(out, l.T("due.taken_back"))
	} else if v.Arrived != 0 {
		out = append(out, l.T("due.arrived"))
	}
	for _, m := range v.Moves {
		if m.Outage {
			out = append(out, l.T("due.interrupted", l.Date(m.At), l.Time(m.Was), l.Time(m.Due), m.Reason))
		} else if m.Case {
			out = append(out, l.T("due.case", l.Date(m.At), l.Time(m.Was), l.Time(m.Due), m.Reason))
		} else if m.Reopened {
			out = append(out, l.T("due.reopened", l.Date(m.At), l.Time(m.Was), l.Time(m.Due)))
		} else if m.Duty {
			out = append(out, l.T("due.duty", l.Time(m.Since), l.Time(m.Was), l.Time(m.Due)))
		} else if m.Reason != "" {
			out = append(out, l.T("due.extended", l.Date(m.At), l.Time(m.Was), l.Time(m.Due), m.Reason))
		} else {
			out = append(out, l.T("due.paused", l.Time(m.Since), l.Time(m.At), l.Time(m.Was), l.Time(m.Due)))
		}
	}
	return out
}

// Paused reports whether the clock stands because the applicant is asked for more. That of a request runs on, as in
// lists and reports.
func Paused(v view.Dossier) bool { return !v.IsChild && !v.Ask.ID.IsZero() }

// DueOf returns the due date of a dossier with its explanation. It returns nil if it is [Paused] or has no date.
func DueOf(c *site.Request, v view.Dossier) *ui.Due {
	switch {
	case Paused(v):
		return nil
	case v.Duty.From != 0:
		return &ui.Due{Promise: c.Lang.T("due.stands")}
	case v.Status == dossier.StatusSupplement: // known from elsewhere, without what is asked for
		return DueIn(c, v.Status, v.Due.Time())
	case v.Due == 0 && v.Intake != nil && v.Status == dossier.StatusWaiting:
		return &ui.Due{Promise: c.Lang.T("due.from_arrival", c.Lang.Limit(v.Procedure.Limit), c.OfficeName(v.Holder))}
	}
	first := v.Due.Time()
	if len(v.Moves) > 0 && !hasOwnDue(v) {
		first = v.Moves[0].Was
	}
	return c.Due(v.Due.Time(), append(ExplainDue(c.Lang, first, v.Explanation), DueMoves(c.Lang, v)...), !Ended(v.Status))
}
