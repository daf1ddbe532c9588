package deadline

import (
	"time"

	"motcua/directory"
)

// Resume returns when a dossier is due whose clock stood from one moment to another: what was left of its time runs
// on. A limit in calendar days is put off by as many days as the clock stood. What was overdue already stays due when
// it was.
func (c *Calendar) Resume(limit directory.Limit, due, from, to time.Time) time.Time {
	due = due.In(directory.Zone)
	if !due.After(from) || !to.After(from) {
		return due
	}
	if limit.Unit == directory.Day {
		stood := directory.DateOf(to).Time().Sub(directory.DateOf(from).Time()).Hours() / 24
		last := due.AddDate(0, 0, int(stood))
		if c.kind(last) >= workday {
			return last
		}
		return c.end(c.nextDay(last, &Explanation{}))
	}
	left := c.Left(from, due)
	if left < time.Minute { // it stopped just before it was due: what remains is the day on which work goes on
		if !to.After(due) {
			return due
		}
		return c.end(c.Roll(to))
	}
	next := c.add(c.Roll(to), left, &Explanation{})
	if next.Before(due) { // it was due at the beginning of a session, and would be at the end of the one before
		return due
	}
	return next
}

// End is the end of the last session of a day, worked or not.
func (c *Calendar) End(d directory.Date) time.Time { return c.end(d.Time()) }
