package model

import (
	"iter"
	"slices"
	"time"
)

var zone = time.FixedZone("Vietnam", 7*60*60)

// A Calendar says when offices work.
type Calendar struct {
	Sessions []struct{ From, To time.Duration } // in minutes since midnight
	Years    []calendarYear
}

type calendarYear struct {
	Year   int
	Off    []dayOff
	Worked []string
}

type dayOff struct{ Date string }

// A Span is the time from one moment to just before another.
type Span struct{ From, To time.Time }

// day is the midnight with which the day of a moment begins.
func day(at time.Time) time.Time {
	y, m, d := at.In(zone).Date()
	return time.Date(y, m, d, 0, 0, 0, 0, zone)
}

func later(a, b time.Time) time.Time {
	if a.After(b) {
		return a
	}
	return b
}

func earlier(a, b time.Time) time.Time {
	if a.Before(b) {
		return a
	}
	return b
}

func (c Calendar) isWorked(midnight time.Time) bool {
	year := first(c.Years, func(y calendarYear) bool { return y.Year == midnight.Year() })
	date := midnight.Format(time.DateOnly)
	if midnight.Weekday() == time.Saturday || midnight.Weekday() == time.Sunday {
		return slices.Contains(year.Worked, date)
	}
	return !slices.Contains(year.Off, dayOff{date})
}

// workFrom yields all working time from a moment on. It has no end.
func (c Calendar) workFrom(at time.Time) iter.Seq[Span] {
	return func(yield func(Span) bool) {
		for d := day(at); ; d = d.AddDate(0, 0, 1) {
			for _, s := range c.Sessions {
				work := Span{later(at, d.Add(s.From*time.Minute)), d.Add(s.To * time.Minute)}
				if c.isWorked(d) && work.From.Before(work.To) && !yield(work) {
					return
				}
			}
		}
	}
}

// nextWork is the first working moment from a moment on.
func (c Calendar) nextWork(at time.Time) time.Time {
	for work := range c.workFrom(at) {
		return work.From
	}
	return at
}

// closing is the end of work on the day of a moment, or on the next working day if that one is off.
func (c Calendar) closing(at time.Time) time.Time {
	return day(c.nextWork(day(at))).Add(c.Sessions[len(c.Sessions)-1].To * time.Minute)
}

// workIn is the working time in a span.
func (c Calendar) workIn(s Span) (sum time.Duration) {
	for work := range c.workFrom(s.From) {
		if !work.From.Before(s.To) {
			break
		}
		sum += earlier(work.To, s.To).Sub(work.From)
	}
	return sum
}

// afterWork is the moment at which some working time has passed. Mere seconds do not reach into another day.
func (c Calendar) afterWork(from time.Time, left time.Duration) time.Time {
	for work := range c.workFrom(from) {
		left -= work.To.Sub(work.From)
		if left <= 0 || left < time.Minute && work.To.Equal(c.closing(work.From)) {
			return work.To.Add(min(left, 0))
		}
	}
	return from
}

// Due is when a limit ends that begins at a moment. The day of receipt does not count (Civil Code, articles 147, 148).
func (c Calendar) Due(received time.Time, l Limit) time.Time {
	const lastHourOfSameDay = 15 * time.Hour
	start := c.nextWork(received)
	hour := start.Sub(day(start))

	switch {
	case l.Amount == 0 && hour > lastHourOfSameDay:
		return c.closing(start.AddDate(0, 0, 1))
	case l.Amount == 0 || l.Unit == "day":
		return c.closing(start.AddDate(0, 0, l.Amount))
	case l.Unit == "working_hour":
		return c.afterWork(start.Truncate(time.Second), time.Duration(l.Amount)*time.Hour)
	}

	var eve time.Time
	last := start
	for range l.Amount {
		eve = c.closing(last)
		last = c.nextWork(eve)
	}

	due := day(last).Add(hour).Truncate(time.Second)
	if due.Sub(last) < time.Minute { // nothing is due at the opening
		return eve
	}
	return due
}

// afterPause gives back the time of a pause, to the minute. A date that was missed before the pause stays.
func (c Calendar) afterPause(due time.Time, l Limit, pause Span) time.Time {
	from, to := pause.From.Truncate(time.Minute), pause.To.Truncate(time.Minute)
	left := c.workIn(Span{from, due})

	switch {
	case !from.Before(due) || !from.Before(to):
		return due
	case l.Unit == "day":
		return c.closing(due.Add(day(to).Sub(day(from))))
	case left >= time.Minute:
		return later(due, c.afterWork(to, left))
	case to.After(due): // no time was left, so the office has the day on which work goes on
		return c.closing(c.nextWork(to))
	}
	return due
}
