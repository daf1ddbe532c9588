package web

import (
	"cmp"
	"errors"
	"net/http"
	"net/url"
	"time"

	"motcua/directory"
	"motcua/node/internal/clock"
	"motcua/node/page"
	"motcua/node/people"
)

// clockPath is the page on which an officer tells the time.
const clockPath = "/desk/clock"

// clockPages let an officer confirm the time while the machine's clock is in doubt and nobody else can be asked.
type clockPages struct {
	factors *factorPages
	signIn  *signInPages
}

// needsTime tells the requests of the desk that lead to clockPath first: every form that is sent, and the counter, so
// that nobody types a whole visit in vain.
func needsTime(c *call) bool {
	return c.undated || pathOf(c) == "/desk/counter" && c.clock.Ready() != nil
}

// clockAlarm stands above every page of the desk while the machine's clock is in doubt.
func clockAlarm(c *call) []page.Alarm {
	s := c.clock.Status()
	machine, now := c.l.Time(s.Machine), c.l.Time(s.Now)
	switch to := c.base() + clockPath; {
	case s.Source == clock.None:
		return []page.Alarm{{Text: c.l.T("clock.none", machine), Do: page.Link{URL: to, Label: c.l.T("clock.title")}}}
	case s.Source == clock.Officer && c.atWork:
		return []page.Alarm{{
			Text: c.l.T("clock.officer", machine, s.By, now), Do: page.Link{URL: to, Label: c.l.T("clock.correct")},
		}}
	case s.Source == clock.Officer:
		return []page.Alarm{{Text: c.l.T("clock.officer", machine, c.l.T("clock.somebody"), now)}}
	case s.Source == clock.Province:
		return []page.Alarm{{Text: c.l.T("clock.province", machine, now)}}
	}
	return nil
}

// noTime is the page for what cannot be dated.
func noTime(c *call) page.Trouble {
	p := page.NewTrouble(c.l, http.StatusServiceUnavailable)
	p.Heading, p.What, p.Do = c.l.T("clock.stopped"), c.l.T("clock.stopped_what"), c.l.T("clock.stopped_portal")
	if c.door == page.Desk {
		p.Do, p.Link = c.l.T("clock.stopped_desk"), page.Link{URL: c.base() + clockPath, Label: c.l.T("clock.title")}
	}
	return p
}

func (h clockPages) ask(c *call, a directory.Account) error {
	return h.show(c, a, c.r.URL.Query(), "")
}

// clockCauses are the words for each cause. They take the machine's time, and the last one that the office went by.
var clockCauses = map[clock.Cause]string{
	clock.BeforeRecord: "clock.cause.before_last_record", clock.FarAhead: "clock.cause.far_ahead",
	clock.Jumped: "clock.cause.jumped", clock.Differs: "clock.cause.differs",
}

// asksCode tells whether the page takes a second factor too: a code can be checked only with the time.
func asksCode(c *call, a directory.Account) bool { return a.SecondFactor() && c.signed.Factor == 0 }

// show asks for the time. Nothing is filled in: the officer must look at a clock. Unusual is a time to be asked about.
func (clockPages) show(c *call, a directory.Account, v url.Values, unusual string, faults ...page.Problem) error {
	s, next := c.clock.Status(), c.next(v.Get("next"))
	switch {
	case !s.Confirmable():
		return goOnTo(c, next)
	case asksCode(c, a) && !hasCode(a):
		return c.lead(stageFactor) // a security key needs no time
	}
	p := page.Ask{
		Heading: c.l.T("clock.title"), Button: c.l.T("clock.do"), Help: c.l.T("clock.help"), Warning: unusual,
		Text:   c.l.T(clockCauses[s.Cause], c.l.Time(s.Machine), c.l.Time(s.Last)) + " " + c.l.T("clock.lead"),
		Hidden: []page.Row{{Label: "next", Value: next}},
		Fields: []page.Field{{
			Name: "time", Label: c.l.T("clock.time"), Hint: c.l.T("clock.time_hint"), Kind: page.TextField,
			Value: v.Get("time"), Width: "m", Auto: "off", Focus: true,
		}},
	}
	if s.Source == clock.Officer {
		p.Text = c.l.T("clock.officer", c.l.Time(s.Machine), cmp.Or(s.By, c.l.T("clock.somebody")), c.l.Time(s.Now))
	}
	if unusual != "" || v.Get("sure") != "" {
		p.Hidden = append(p.Hidden, page.Row{Label: "sure", Value: v.Get("time")})
	}
	if asksCode(c, a) {
		p.Fields = append(p.Fields, page.CodeField(c.l, "factor.code", "factor.code_hint"))
	}
	return c.askForm(p, faults)
}

func goOnTo(c *call, next string) error {
	http.Redirect(c.w, c.r, cmp.Or(next, c.base()+"/desk"), http.StatusSeeOther)
	return nil
}

// usualGap is the longest time after the last record that is taken without asking again: Tết with its weekends.
const usualGap = 12 * 24 * time.Hour

// unusualTime words what is odd about a time that somebody has typed, "" for nothing. A slip of the month or the year
// would stay in codes for ever.
func unusualTime(c *call, told, last time.Time) string {
	when := c.l.Weekday(told) + ", " + c.l.Clock(told)
	switch {
	case told.Before(last.Add(-clock.Limit)):
		return c.l.T("clock.earlier", when, c.l.Time(last))
	case told.After(last.Add(usualGap)):
		return c.l.T("clock.later", when, c.l.Time(last))
	}
	return ""
}

func (h clockPages) confirm(c *call, a directory.Account) error {
	v, err := c.post()
	if err != nil {
		return err
	}
	s, typed := c.clock.Status(), typedMoment(v.Get("time"))
	if !s.Confirmable() || typed <= 0 {
		return h.show(c, a, v, "", page.Problem{Field: "time", Text: c.l.T("clock.fault.time")})
	}
	told := time.UnixMilli(typed).Add(time.Minute / 2) // the middle of the minute
	if odd := unusualTime(c, told, s.Last); odd != "" && v.Get("sure") != v.Get("time") {
		return h.show(c, a, v, odd)
	}
	if asksCode(c, a) {
		if _, fault, err := h.factors.showFactor(c, a, v, told); err != nil {
			return err
		} else if fault != "" {
			return h.show(c, a, v, "", page.Problem{Field: "code", Text: c.l.T(fault)})
		}
	}
	if err := c.clock.Confirm(told, a.Name); errors.Is(err, clock.ErrTooEarly) {
		return h.show(c, a, v, "", page.Problem{Field: "time", Text: c.l.T("clock.fault.early")})
	}
	if err := h.renewSession(c, a, s.Now); err != nil {
		return err
	}
	return goOnTo(c, c.next(v.Get("next")))
}

// renewSession dates the officer's session by the confirmed time. Before is what the time was. A session that was not
// fresh is not made so: it ends with the step of the time, or goes on.
func (h clockPages) renewSession(c *call, a directory.Account, before time.Time) error {
	signedIn := before.Sub(time.Unix(c.signed.Issued, 0)) < people.AccountFresh
	if !asksCode(c, a) && !c.signed.Proven(people.AccountFresh, before) && (a.SecondFactor() || !signedIn) {
		return nil
	}
	token, err := h.signIn.openSession(c, a)
	if err == nil && a.SecondFactor() {
		token, err = h.signIn.signer.Prove(c.signed)
	}
	if err == nil {
		c.setSession(token, c.signed)
	}
	return err
}
