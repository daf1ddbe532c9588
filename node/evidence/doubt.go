package evidence

import (
	"time"

	"motcua/crypto/digest"
	"motcua/node/act"
	"motcua/node/dossier"
)

// soon is how long after an act the directory sees it at the latest, where nothing is wrong: the machine may be off
// over a weekend.
const soon = 72 * time.Hour

// doubts looks at everything whose signature is good, for what a stolen key or a wrong date would look like.
func (c *checker) doubts() {
	submitted, seen := c.e.Submission, time.Time{}
	for i, e := range c.r.Events {
		if !e.Good {
			continue
		}
		if e.Kind == act.Noted && c.logged[e.ID] { // a report is noted when it arrives
			for _, end := range c.refers[e.ID][1:] {
				c.logged[end] = true
			}
		}
		c.doubt(i, e.Key, e.At, e.Seen, c.logged[e.ID])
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
	case logged && seen.Sub(at) > soon:
		f.Code, f.At = DoubtDate, seen
	default:
		return
	}
	c.r.Doubts = append(c.r.Doubts, f)
}
