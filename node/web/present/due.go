package present

import (
	"slices"
	"time"

	"motcua/node/base/i18n"
	"motcua/node/casework/query"
	"motcua/node/dossier/deadline"
	"motcua/node/dossier/label"
	"motcua/node/dossier/overview"
	"motcua/node/dossier/status"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// ExplainDue says how a due date was calculated. It returns nil if x leads to another date: the calendar has changed
// since, or the date is a request's and x is the whole dossier's.
func ExplainDue(l i18n.Lang, due time.Time, x deadline.Explanation) []string {
	if x.Due.IsZero() || x.Due.Unix() != due.Unix() { // a due date is recorded in whole seconds
		return nil
	}
	return label.Explain(l, x)
}

// DueIn returns the date that counts now, without its explanation.
func DueIn(c *site.Request, s status.Summary) *ui.Due {
	due := c.Due(s.DueTime(), nil, s.Clock == status.Running)
	if due != nil && s.Phase.Asked() {
		due.Label = ReplyLabel(c, due.At)
	}
	return due
}

// ReplyLabel stands before the last day for a reply, and says whether that has passed.
func ReplyLabel(c *site.Request, lastDay time.Time) string {
	if !lastDay.IsZero() && c.Now().After(lastDay) {
		return c.Lang.T("ask.passed")
	}
	return c.Lang.T("ask.until")
}

// hasOwnDue tells whether v is a request whose due date is not the whole dossier's.
func hasOwnDue(v query.Dossier) bool {
	whole := v.Explanation.Due
	if len(v.Moves) > 0 {
		whole = v.Moves[len(v.Moves)-1].Due
	}
	return v.IsChild && v.Due != overview.SecondsOf(whole)
}

// DueMoves explains each postponement of a dossier's due date. It returns nil for a request with another date.
func DueMoves(l i18n.Lang, v query.Dossier) (out []string) {
	if hasOwnDue(v) {
		return nil
	}

	if v.Earlier != nil && !v.IsChild {
		out = append(out, l.T("earlier.due"))
	}
	if slices.ContainsFunc(v.History, overview.Event.StartsClockUndelivered) {
		out = append(out, l.T("due.taken_back"))
	} else if v.Arrived != 0 {
		out = append(out, l.T("due.arrived"))
	}
	for _, m := range v.Moves {
		out = append(out, moveWords(l, m))
	}
	return out
}

func moveWords(l i18n.Lang, m overview.Move) string {
	day, was, due := l.Date(m.At), l.Time(m.Was), l.Time(m.Due)
	switch {
	case m.Outage:
		return l.T("due.interrupted", day, was, due, m.Reason)
	case m.Holiday:
		return l.T("due.postponed", day, was, due, m.Reason)
	case m.Case:
		return l.T("due.case", day, was, due, m.Reason)
	case m.Reopened:
		return l.T("due.reopened", day, was, due)
	case m.Duty:
		return l.T("due.duty", l.Time(m.Since), was, due)
	case m.Reason != "":
		return l.T("due.extended", day, was, due, m.Reason)
	}
	return l.T("due.paused", l.Time(m.Since), l.Time(m.At), was, due)
}

// DueOf returns the due date of a dossier with its explanation. It returns nil if there is no date, and while the page
// shows what the applicant is asked for.
func DueOf(c *site.Request, v query.Dossier) *ui.Due {
	summary := v.Summary()
	onItsWay := summary.Phase == status.Waiting && v.Due == 0 && (v.Intake != nil || v.InCharge != "")
	switch {
	case summary.Phase.Asked() && !v.Ask.ID.IsZero():
		return nil
	case v.Duty.From != 0:
		return &ui.Due{Promise: c.Lang.T("due.stands")}
	case summary.Phase.Asked(): // known from elsewhere, without what is asked for
		return DueIn(c, summary)
	case onItsWay:
		return &ui.Due{Promise: c.Lang.T("due.from_arrival", c.Lang.Limit(v.Procedure.Limit), c.OfficeName(v.Holder))}
	}

	first := v.Due.Time()
	if len(v.Moves) > 0 && !hasOwnDue(v) {
		first = v.Moves[0].Was
	}
	explanation := append(ExplainDue(c.Lang, first, v.Explanation), DueMoves(c.Lang, v)...)
	return c.Due(v.Due.Time(), explanation, summary.Clock != status.Over)
}
