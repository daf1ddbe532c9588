package account

import (
	"cmp"
	"errors"
	"net/url"
	"time"

	"motcua/directory"
	"motcua/directory/client"
	"motcua/node/account"
	"motcua/node/base/clock"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// clockPages let an officer confirm the time while the machine's clock is in doubt and nobody else can be asked.
type clockPages struct {
	factors *factorPages
	signIn  *SignInPages
}

func (h clockPages) ask(c *site.Request, a directory.Account) error {
	return h.show(c, a, c.R.URL.Query(), "")
}

// clockCauses are the words for each cause. They take the machine's time, and the last one that the office went by.
var clockCauses = map[clock.Cause]string{
	clock.BeforeRecord: "clock.cause.before_last_record", clock.FarAhead: "clock.cause.far_ahead",
	clock.Jumped: "clock.cause.jumped", clock.Differs: "clock.cause.differs",
}

// asksCode tells whether the page takes a second factor too: a code can be checked only with the time.
func asksCode(c *site.Request, a directory.Account) bool {
	return a.SecondFactor() && c.Session.Factor == 0
}

// show asks for the time. Nothing is filled in: the officer must look at a clock. Unusual is a time to be asked about.
func (clockPages) show(
	c *site.Request, a directory.Account, v url.Values, unusual string, faults ...ui.Problem,
) error {
	s, next := c.Clock.Status(), c.Next(v.Get("next"))
	switch {
	case !s.Confirmable():
		return redirectNext(c, next)
	case asksCode(c, a) && !hasCode(a):
		return c.SendToStage(site.StageFactor) // a security key needs no time
	}
	p := ui.Ask{
		Heading: c.Lang.T("clock.title"), Button: c.Lang.T("clock.do"), Help: c.Lang.T("clock.help"), Warning: unusual,
		Text:   c.Lang.T(clockCauses[s.Cause], c.Lang.Time(s.Machine), c.Lang.Time(s.Last)) + " " + c.Lang.T("clock.lead"),
		Hidden: []ui.Row{{Label: "next", Value: next}},
		Fields: []ui.Field{{
			Name: "time", Label: c.Lang.T("clock.time"), Hint: c.Lang.T("clock.time_hint"), Kind: ui.TextField,
			Value: v.Get("time"), Width: "m", Auto: "off", Focus: true,
		}},
	}
	if s.Source == clock.Officer {
		p.Text = c.Lang.T("clock.officer", c.Lang.Time(s.Machine), cmp.Or(s.By, c.Lang.T("clock.somebody")),
			c.Lang.Time(s.Now))
	}
	if unusual != "" || v.Get("sure") != "" {
		p.Hidden = append(p.Hidden, ui.Row{Label: "sure", Value: v.Get("time")})
	}
	if asksCode(c, a) {
		p.Fields = append(p.Fields, ui.CodeField(c.Lang, "factor.code", "factor.code_hint"))
	}
	return c.AskForm(p, faults)
}

func redirectNext(c *site.Request, next string) error {
	return goTo(c, cmp.Or(next, c.Base()+"/desk"))
}

// usualGap is the longest time after the last record that is taken without asking again: Tết with its weekends.
const usualGap = 12 * 24 * time.Hour

// unusualTime words what is odd about a time that somebody has typed, "" for nothing. A slip of the month or the year
// would stay in codes for ever.
func unusualTime(c *site.Request, told, last time.Time) string {
	when := c.Lang.Weekday(told) + ", " + c.Lang.Clock(told)
	switch {
	case told.Before(last.Add(-clock.Limit)):
		return c.Lang.T("clock.earlier", when, c.Lang.Time(last))
	case told.After(last.Add(usualGap)):
		return c.Lang.T("clock.later", when, c.Lang.Time(last))
	}
	return ""
}

func (h clockPages) confirm(c *site.Request, a directory.Account) error {
	v, err := c.Post()
	if err != nil {
		return err
	}
	s, typed := c.Clock.Status(), site.TypedMoment(v.Get("time"))
	if !s.Confirmable() || typed <= 0 {
		return h.show(c, a, v, "", faultAt(c, "time", "clock.fault.time")...)
	}
	told := time.UnixMilli(typed).Add(time.Minute / 2) // the middle of the minute
	if odd := unusualTime(c, told, s.Last); odd != "" && v.Get("sure") != v.Get("time") {
		return h.show(c, a, v, odd)
	}
	if asksCode(c, a) {
		if _, fault, err := h.factors.showFactor(c, a, v, told); err != nil {
			return err
		} else if fault != "" {
			return h.show(c, a, v, "", faultAt(c, "code", fault)...)
		}
	}
	if err := c.Clock.Confirm(told, a.Name); errors.Is(err, clock.ErrTooEarly) {
		return h.show(c, a, v, "", faultAt(c, "time", "clock.fault.early")...)
	}
	if err := h.renewSession(c, a, s.Now); err != nil {
		return err
	}
	return redirectNext(c, c.Next(v.Get("next")))
}

// renewSession dates the officer's session by the confirmed time. Before is what the time was. A session that was not
// fresh is not made so: it ends with the step of the time, or goes on.
func (h clockPages) renewSession(c *site.Request, a directory.Account, before time.Time) error {
	signedIn := before.Sub(time.Unix(c.Session.Issued, 0)) < account.AccountFresh
	if !asksCode(c, a) && !c.Session.Proven(account.AccountFresh, before) && (a.SecondFactor() || !signedIn) {
		return nil
	}
	token, err := h.signIn.openSession(c, a, client.Claim{}) // the voucher stays: only the directory reads it
	if err == nil && a.SecondFactor() {
		token, err = h.signIn.signer.Prove(c.Session)
	}
	if err == nil {
		c.SetSession(token, c.Session)
	}
	return err
}
