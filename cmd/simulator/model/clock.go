package model

import (
	"net/url"
	"slices"
	"time"
)

// An Action is something that happened to a dossier.
type Action struct {
	At     time.Time
	Event  string     // as the API names it
	Form   url.Values // what was typed; nil if that is not known
	Outage Span       // of the event "interrupted"
}

// A Clock is the deadline of one dossier, by "Deadlines" and "Reopening" in the manual's page on dossiers.
type Clock struct {
	First    time.Time // the due date on the latest receipt
	Promised time.Time // the due date that the applicant is told
	Original time.Time // the same without an apology; statistics use it
	Extended bool
	Unknown  string // why the model cannot tell the dates, or ""

	tables *Tables
	filing Filing
	limit  Limit
	start  time.Time
	again  time.Time // of the last reopening with the full time

	supplement, duty bool      // what the office waits for
	since            time.Time // when the clock stopped; zero while it runs
	pauses           []Span    // that are over, and outages
	end              Action    // that has ended the dossier
}

// Start starts the clock of a dossier at the moment at which the office in charge has it.
func (t *Tables) Start(f Filing, at time.Time) *Clock {
	c := &Clock{tables: t, filing: f, limit: t.CaseOf(f).Limit, start: at}
	c.setDue(t.Calendar.Due(at, c.limit))
	c.First = c.Promised
	return c
}

// Replace follows a change of procedure at a moment: a dossier that was overdue stays so.
func (c *Clock) Replace(wrong *Clock, at time.Time) {
	if wrong.Unknown != "" {
		c.Unknown = wrong.Unknown
	}
	if wrong.isLate(at) {
		c.setDue(earlier(c.Promised, wrong.Original))
		c.First = c.Promised
	}
}

// Stands tells whether the applicant has no due date at present. A duty does not hide a date that was missed.
func (c *Clock) Stands() bool {
	return c.end.Event == "" && (c.supplement || c.duty && c.since.Before(c.Promised))
}

// isLate tells whether the original date has been missed at a moment.
func (c *Clock) isLate(at time.Time) bool {
	pausedInTime := !c.since.IsZero() && c.since.Truncate(time.Minute).Before(c.Original)
	return at.After(c.Original) && !pausedInTime
}

// Apply follows an action. Most events leave the clock alone.
func (c *Clock) Apply(a Action) {
	switch a.Event {
	case "asked", "supplemented":
		c.supplement = a.Event == "asked"
		c.followWaiting(a.At)
	case "duty_asked", "duty_settled":
		c.duty = a.Event == "duty_asked"
		c.followWaiting(a.At)
	case "extended":
		c.extend(a)
	case "case_corrected":
		c.correctCase(a)
	case "slip_renewed":
		c.First = c.Promised
	case "interrupted":
		if c.end.Event == "" && a.Outage.From.Before(c.Promised) {
			c.giveBack(Span{later(a.Outage.From, c.start), a.Outage.To})
		}
	case "stopped", "discontinued", "procedure_changed", "returned", "served":
		c.end = a
	case "reopened":
		c.reopen(a)
	}
}

func (c *Clock) setDue(due time.Time) {
	c.Promised = due
	if !c.Extended {
		c.Original = due
	}
}

// typed is the form of an action whose effect depends on it.
func (c *Clock) typed(a Action) url.Values {
	if a.Form == nil {
		c.Unknown = "the record has no form for " + a.Event
	}
	return a.Form
}

// followWaiting stops the clock while the office waits for anything.
func (c *Clock) followWaiting(at time.Time) {
	waits := c.supplement || c.duty
	switch {
	case waits && c.since.IsZero():
		c.since = at
	case !waits && !c.since.IsZero():
		pause := Span{c.since, at}
		c.since = time.Time{}
		c.giveBack(pause)
	}
}

// giveBack moves the dates by those parts of a span in which the clock ran.
func (c *Clock) giveBack(s Span) {
	if !c.since.IsZero() {
		s.To = earlier(s.To, c.since)
	}

	for _, next := range append(slices.Clone(c.pauses), Span{s.To, s.To}) {
		ran := Span{s.From, earlier(s.To, next.From)}
		if ran.From.Before(ran.To) {
			c.pauses = append(c.pauses, ran)
			c.moveBy(ran)
		}
		s.From = later(s.From, next.To)
	}
	slices.SortFunc(c.pauses, func(a, b Span) int { return a.From.Compare(b.From) })
}

func (c *Clock) moveBy(pause Span) {
	c.Original = c.tables.Calendar.afterPause(c.Original, c.limit, pause)
	c.setDue(c.tables.Calendar.afterPause(c.Promised, c.limit, pause))
}

func (c *Clock) extend(a Action) {
	until, err := time.ParseInLocation("02/01/2006", a.Form.Get("until"), zone)
	if err != nil {
		c.Unknown = "the record has no day for the apology"
		return
	}

	c.Extended = true
	c.setDue(c.tables.Calendar.closing(until))
}

// correctCase counts another limit from the start, or from a reopening with the full time. A date that an apology
// has promised stays.
func (c *Clock) correctCase(a Action) {
	was := c.limit
	c.filing = c.filing.With(c.typed(a))
	c.limit = c.tables.CaseOf(c.filing).Limit
	if c.Extended || c.limit == was {
		return
	}

	c.setDue(c.tables.Calendar.Due(later(c.start, c.again), c.limit))
	for _, pause := range c.pauses {
		if pause.To.After(c.again) {
			c.moveBy(Span{later(pause.From, c.again), pause.To})
		}
	}
}

func (c *Clock) reopen(a Action) {
	const withdrawn, incomplete, byAuthority, unpaid = "1", "2", "7", "8" // causes of a stop
	end := c.end
	c.end = Action{}

	keepsTimeLeft := end.Event == "stopped"
	if end.Event == "discontinued" {
		keepsTimeLeft = slices.Contains([]string{withdrawn, incomplete, byAuthority, unpaid}, c.typed(end).Get("cause"))
	}
	returned := end.Event == "returned" || end.Event == "served"

	switch {
	case c.duty:
		c.Unknown = "it was stopped during a financial duty"
	case keepsTimeLeft && c.supplement:
		c.supplement = false
		c.followWaiting(a.At)
	case keepsTimeLeft:
		c.giveBack(Span{end.At, a.At})
	case c.supplement:
		c.Unknown = "the office stopped it during a pause"
	case returned && c.typed(a).Get("from") != "":
		c.again = a.At.Truncate(time.Minute)
		c.setDue(later(c.Promised, c.tables.Calendar.Due(c.again, c.limit)))
	}
}
