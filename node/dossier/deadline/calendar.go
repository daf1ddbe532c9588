// Package deadline computes deadlines: due dates in working time, each with its explanation. It is pure: the moment of
// receipt and the published calendar are arguments.
//
// # The rules
//
//   - Work counts in the sessions of a working day (07:00–11:30 and 13:30–17:00 in the published calendar). A dossier
//     received outside them counts as received at the next working moment: 12:00 counts as 13:30, and Friday 18:00 as
//     Monday 07:00.
//   - The day of receipt is not counted (Civil Code 91/2015/QH13, art. 147). A limit of n working days is due n
//     working days later at the same clock time; the slip shows date and hour. If the count begins at the opening of a
//     day, n days end at 17:00 of the last one, not at 07:00 of the next.
//   - A limit in calendar days is due at the end of the last working session of the last day. If that is no working
//     day, the next working day takes its place (Civil Code, art. 148).
//   - A limit in working hours runs through the sessions, lunch left out. It may end with a session.
//   - A limit of 0 is due at the end of the same working day. After 15:00 it is due at the end of the next working day
//     (the rule of the civil-status procedures, e.g. 1.000656).
//
// # A year without a calendar
//
// A year that is not published, or not announced yet, has the days off that the law gives (see package holiday). So
// the counter never stops. [Explanation.Provisional] names such a year. A due date once given is not moved by a later
// calendar; only a recorded act moves it.
package deadline

import (
	"fmt"
	"sync"
	"time"

	"motcua/directory"
	"motcua/directory/holiday"
)

// lastSameDay is the minute of the day after which a same-day procedure is due the next working day.
const lastSameDay = 15 * 60

// maxDays bounds every walk through the days: a limit of 65,535 working days takes fewer than 95,000.
const maxDays = 1 << 18

// maxHolidays bounds the list of an explanation; what follows is not listed.
const maxHolidays = 128

// Calendar answers questions about working time. It does not change and may be shared.
type Calendar struct {
	version  uint32
	sessions []directory.Session
	off      map[directory.Date]directory.Text
	worked   map[directory.Date]bool
	final    map[int]bool // years published, with whether they are announced

	published directory.Calendar
	completed syncMap // year to []directory.DayOff, for years that are not announced
	// firstRules counts as release 0.1 did: by published days alone, and always to the same clock time.
	firstRules bool
}

// syncMap is a *sync.Map. As a field, that type would be compiled again in every package that imports this one.
type syncMap interface {
	Load(key any) (value any, ok bool)
	LoadOrStore(key, value any) (actual any, loaded bool)
}

// New prepares a published calendar. The error is that of its Validate.
func New(published directory.Calendar) (*Calendar, error) {
	if err := published.Validate(); err != nil {
		return nil, err
	}

	out := &Calendar{
		version: published.Version, sessions: published.Sessions, published: published, completed: new(sync.Map),
		off: map[directory.Date]directory.Text{}, worked: map[directory.Date]bool{}, final: map[int]bool{},
	}

	for _, year := range published.Years {
		out.final[int(year.Year)] = year.Final
		for _, day := range year.Off {
			out.off[day.Date] = day.Name
		}
		for _, day := range year.Worked {
			out.worked[day] = true
		}
	}
	return out, nil
}

// Version is that of the published calendar.
func (c *Calendar) Version() uint32 { return c.version }

// Working tells whether the date is a working day.
func (c *Calendar) Working(d directory.Date) bool { return c.kind(d.Time()) >= workday }

// PastHoliday returns the same time on the next working day, and the name of the day off on which a moment falls. It
// is false for a working day, and for a weekend.
func (c *Calendar) PastHoliday(t time.Time) (next time.Time, holiday directory.Text, ok bool) {
	holiday, ok = c.off[directory.DateOf(t)]
	if !ok || c.kind(t) != dayOff {
		return t, holiday, false
	}

	for c.kind(t) < workday {
		t = t.Add(24 * time.Hour)
	}
	return t, holiday, true
}

// dayKind tells why a day is worked or not.
type dayKind int

const (
	weekend dayKind = iota
	dayOff
	workday
	swapped // a weekend day that is worked
)

// kind judges the civil day that t falls in.
func (c *Calendar) kind(t time.Time) dayKind {
	d := directory.DateOf(t)
	if c.worked[d] {
		return swapped
	}
	if w := t.In(directory.Zone).Weekday(); w == time.Saturday || w == time.Sunday {
		return weekend
	}
	if _, off := c.holiday(d); off {
		return dayOff
	}
	return workday
}

// holiday returns the name of a weekday that is not worked.
func (c *Calendar) holiday(d directory.Date) (name directory.Text, off bool) {
	year := d.Time().Year()
	if c.final[year] || c.firstRules {
		name, off = c.off[d]
		return name, off
	}

	days, known := c.completed.Load(year)
	if !known {
		days, _ = c.completed.LoadOrStore(year, holiday.Year(c.published, year).Off)
	}
	for _, o := range days.([]directory.DayOff) {
		if o.Date == d {
			return o.Name, true
		}
	}
	return name, false
}

// midnight is the start of the civil day of t.
func midnight(t time.Time) time.Time {
	y, m, d := t.In(directory.Zone).Date()
	return time.Date(y, m, d, 0, 0, 0, 0, directory.Zone)
}

// at is a minute of the civil day of t.
func at(t time.Time, minute uint16) time.Time {
	return midnight(t).Add(time.Duration(minute) * time.Minute)
}

// end is the end of the last session of the civil day of t.
func (c *Calendar) end(t time.Time) time.Time { return at(t, c.sessions[len(c.sessions)-1].To) }

// nextDay is 00:00 of the first working day after the civil day of t.
func (c *Calendar) nextDay(t time.Time, explanation *Explanation) time.Time {
	d := midnight(t)
	for range maxDays {
		d = d.AddDate(0, 0, 1)
		if c.pass(d, explanation) {
			return d
		}
	}
	return d
}

// pass tells whether the day of t is worked. It notes a holiday, a weekend or a swapped day in the explanation.
func (c *Calendar) pass(t time.Time, explanation *Explanation) bool {
	k := c.kind(t)
	explanation.note(c, t, k)
	return k >= workday
}

// Roll moves t forward to the next working moment; a moment within a session stays. The end of a session is outside
// it.
func (c *Calendar) Roll(t time.Time) time.Time { return c.roll(t, &Explanation{}) }

func (c *Calendar) roll(t time.Time, explanation *Explanation) time.Time {
	t = t.In(directory.Zone)
	if c.pass(t, explanation) {
		for _, session := range c.sessions {
			if from := at(t, session.From); t.Before(from) {
				return from
			}
			if t.Before(at(t, session.To)) {
				return t
			}
		}
	}
	return at(c.nextDay(t, explanation), c.sessions[0].From)
}

// Due returns when a dossier received at a moment is due, with how that came about.
func (c *Calendar) Due(received time.Time, limit directory.Limit) (time.Time, Explanation, error) {
	explanation := Explanation{Calendar: c.version, Received: received.In(directory.Zone), Limit: limit}
	start := c.roll(received, &explanation)
	explanation.Start = start

	due := start
	switch {
	case limit.Amount == 0:
		due = c.sameDay(start, &explanation)
	case limit.Unit == directory.WorkingDay:
		due = c.workingDays(start, limit.Amount, &explanation)
	case limit.Unit == directory.Day:
		due = c.lastDay(start, int(limit.Amount), &explanation)
	case limit.Unit == directory.WorkingHour:
		due = c.add(start, time.Duration(limit.Amount)*time.Hour, &explanation)
	default:
		return time.Time{}, explanation, fmt.Errorf(
			"due date: time limit in %q: this version knows working_day, day and working_hour; upgrade", limit.Unit)
	}

	explanation.Due = due
	return due, explanation, nil
}

// workingDays is the due date of a limit in working days.
func (c *Calendar) workingDays(start time.Time, days uint16, explanation *Explanation) time.Time {
	day := start
	for range days - 1 {
		day = c.nextDay(day, explanation)
	}

	atOpening := start.Before(at(start, c.sessions[0].From+1))
	explanation.WholeDays = atOpening && !c.firstRules
	if explanation.WholeDays {
		return c.end(day)
	}
	return c.nextDay(day, explanation).Add(start.Sub(midnight(start)))
}

// sameDay is the due date of a limit of 0.
func (c *Calendar) sameDay(start time.Time, explanation *Explanation) time.Time {
	if start.After(at(start, lastSameDay)) {
		explanation.NextDay = true
		return c.end(c.nextDay(start, explanation))
	}
	return c.end(start)
}

// lastDay is the due date of a limit in calendar days.
func (c *Calendar) lastDay(start time.Time, days int, explanation *Explanation) time.Time {
	last := midnight(start).AddDate(0, 0, days)
	explanation.year(c, last)
	if c.kind(last) >= workday {
		return c.end(last)
	}

	explanation.Moved = true
	explanation.note(c, last, c.kind(last))
	return c.end(c.nextDay(last, explanation))
}

// add runs d of working time from a working moment on. It may end with a session.
func (c *Calendar) add(t time.Time, d time.Duration, explanation *Explanation) time.Time {
	for range maxDays {
		for _, session := range c.sessions {
			from, to := at(t, session.From), at(t, session.To)
			if t.Before(from) {
				t = from
			}
			if left := to.Sub(t); left >= 0 {
				if d <= left {
					return t.Add(d)
				}
				d -= left
				t = to
			}
		}

		if d < time.Minute && !c.firstRules { // dates are told to the minute: seconds do not reach into another day
			return t
		}
		t = c.nextDay(t, explanation)
	}
	return t
}

// Add moves t forward by quarters of a working day, the unit of step budgets (four quarters are all the sessions of a
// day, 2 h each in the published calendar). It starts at the next working moment.
func (c *Calendar) Add(t time.Time, quarters int) time.Time {
	return c.AddTime(t, time.Duration(quarters)*2*time.Hour)
}

// AddTime is [Calendar.Add] for the time of steps, in which eight hours are all the sessions of a day.
func (c *Calendar) AddTime(t time.Time, budget time.Duration) time.Time {
	explanation := &Explanation{}
	minute := c.day() / (8 * 60)
	return c.add(c.roll(t, explanation), budget/time.Minute*minute, explanation)
}

// day is the working time of a day.
func (c *Calendar) day() time.Duration {
	n := 0
	for _, session := range c.sessions {
		n += int(session.To - session.From)
	}
	return time.Duration(n) * time.Minute
}

// Left is the working time between two moments, negative when b is before a; at most a hundred years are walked.
func (c *Calendar) Left(a, b time.Time) time.Duration {
	if b.Before(a) {
		return -c.Left(b, a)
	}

	total := time.Duration(0)
	for day, i := midnight(a), 0; day.Before(b) && i < 36525; day, i = day.AddDate(0, 0, 1), i+1 {
		if c.kind(day) < workday {
			continue
		}
		for _, session := range c.sessions {
			from, to := at(day, session.From), at(day, session.To)
			if from.Before(a) {
				from = a
			}
			if to.After(b) {
				to = b
			}
			total += max(0, to.Sub(from))
		}
	}
	return total
}
