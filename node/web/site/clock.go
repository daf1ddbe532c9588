package site

import (
	"net/http"

	"motcua/node/base/clock"
	"motcua/node/web/ui"
)

// ClockPath is the path of the page on which an officer enters the time.
const ClockPath = "/desk/clock"

// needsTime reports whether a request must go to [ClockPath] first. While the office has no time, that is every form
// that is sent, and also the counter, so that nobody types a whole visit in vain.
func needsTime(c *Request) bool {
	return c.undated || PathOf(c) == "/desk/counter" && c.Clock.Ready() != nil
}

// clockAlarm stands above every page of the desk while the machine's clock is in doubt.
func clockAlarm(c *Request) []ui.Alarm {
	s := c.Clock.Status()
	machine, now := c.Lang.Time(s.Machine), c.Lang.Time(s.Now)
	switch {
	case s.Source == clock.None:
		return []ui.Alarm{{Text: c.Lang.T("clock.none", machine), Do: c.Link(ClockPath, "clock.title")}}
	case s.Source == clock.Officer && c.AtWork:
		return []ui.Alarm{{
			Text: c.Lang.T("clock.officer", machine, s.By, now), Do: c.Link(ClockPath, "clock.correct"),
		}}
	case s.Source == clock.Officer:
		return []ui.Alarm{{Text: c.Lang.T("clock.officer", machine, c.Lang.T("clock.somebody"), now)}}
	case s.Source == clock.Province:
		return []ui.Alarm{{Text: c.Lang.T("clock.province", machine, now)}}
	}
	return nil
}

// noTime is the error page for an act that cannot be dated.
func noTime(c *Request) ui.Trouble {
	p := ui.NewTrouble(c.Lang, http.StatusServiceUnavailable)
	p.Heading, p.What, p.Do = c.Lang.T("clock.stopped"), c.Lang.T("clock.stopped_what"), c.Lang.T("clock.stopped_portal")
	if c.Site == ui.Desk {
		p.Do, p.Link = c.Lang.T("clock.stopped_desk"), c.Link(ClockPath, "clock.title")
	}
	return p
}
