package evidence

import (
	"time"

	"motcua/crypto/digest"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
)

// soon is how long after an act the directory sees it at the latest, where nothing is wrong: the machine may be off
// over a weekend.
const soon = 72 * time.Hour

// ahead is how far a date may lie after the directory saw the act, where nothing is wrong: clocks differ.
const ahead = 10 * time.Minute

// doubts looks at everything whose signature is good, for what a stolen key or a wrong date would look like.
func (c *checker) doubts() {
	submitted, seen := c.e.Submission, time.Time{}
	for i, e := range c.r.Events {
		if !e.Good {
			continue
		}
		if e.Kind == action.Noted && c.logged[e.ID] { // a report is noted when it arrives
			for _, end := range c.refers[e.ID][1:] {
				c.logged[end] = true
			}
		}
		c.doubt(i, e.Key, e.At, e.Seen, c.logged[e.ID])
		c.goesBack(i)
	}
	if len(c.e.Chains) > 0 && len(c.r.Events) > 0 {
		if first, err := dossier.ReadEvent(c.e.Chains[0][0]); err == nil {
			if r, ok := dossier.SubmissionOf(first); ok {
				submitted, seen = &r, c.r.Events[0].Seen
			}
		}
	}
	if submitted != nil {
		c.doubt(submission, submitted.Signer, c.r.Filed, seen, false)
	}
	if c.said != nil {
		c.doubt(making, c.e.Statement.Signer, c.r.Made, time.Time{}, false)
		c.borrowed()
	}
}

// goesBack doubts an event that is dated before the one that it follows, unless that one is known to be dated ahead.
func (c *checker) goesBack(i int) {
	e := c.r.Events[i]
	if i == 0 || c.r.Events[i-1].Chain != e.Chain {
		return
	}
	if before := c.r.Events[i-1]; e.At.Before(before.At) && (!isAhead(before.At, before.Seen) || e.Seen.IsZero()) {
		c.r.Doubts = append(c.r.Doubts, Finding{Code: DoubtBack, Event: i, At: before.At})
	}
}

func isAhead(at, seen time.Time) bool { return !seen.IsZero() && at.Sub(seen) > ahead }

// borrowed notes the events that the office's own clock did not date, once for each source of their time.
func (c *checker) borrowed() {
	notes := map[string]int{}
	for _, b := range c.said.Borrowed {
		event, known := c.events[b.Event]
		if !known {
			continue
		}
		if _, noted := notes[b.Officer]; !noted && len(notes) < maxFaults {
			notes[b.Officer] = len(c.r.Notes)
			c.note(Finding{Code: NoteBorrowed, Event: event, Detail: Plain(b.Officer)})
		}
		if i, noted := notes[b.Officer]; noted {
			c.r.Notes[i].Count++
		}
	}
}

// doubt looks at what a key has signed and dated. Seen is when the directory saw it, zero if it has not; logged tells
// that this was to be soon: of what other offices did the file knows only by when it was there.
func (c *checker) doubt(what int, key digest.Digest, at, seen time.Time, logged bool) {
	had, gone := c.keys.since(key), c.keys.revoked(key)
	f := Finding{Event: what}
	switch {
	case !gone.IsZero() && (seen.IsZero() || !seen.Before(gone)):
		f.Code, f.At = DoubtKey, gone
	case at.Add(soon).Before(had) && !seen.IsZero() && seen.Before(had.Add(soon)):
		c.note(Finding{Code: NoteClock, Event: what})
		return
	case at.Add(soon).Before(had):
		f.Code, f.At = DoubtEarly, had
	case isAhead(at, seen):
		f.Code, f.At = DoubtAhead, seen
	case logged && seen.Sub(at) > soon:
		f.Code, f.At = DoubtDate, seen
	default:
		return
	}
	c.r.Doubts = append(c.r.Doubts, f)
}
