package invariants

import (
	"errors"
	"time"

	"motcua/directory"
)

// CheckTimes is for a province whose clocks were right: every event is dated within the run and not before the one
// that it follows, and every dossier is due after its first event.
func (c *Census) CheckTimes(from, to time.Time) error {
	var errs faults
	for id := range c.chainIDs() {
		chain, last := c.Longest(id), from.UnixMilli()
		for _, e := range chain {
			if e.Event.At < last || e.Event.At > to.UnixMilli() {
				errs.addf("event %d of chain %s is dated %v", e.Event.Seq, id.Short(),
					time.UnixMilli(e.Event.At))
			}
			last = e.Event.At
		}
		if s := c.StateOf(id); s.Code != "" && s.Due <= chain[0].Event.At/1000 {
			errs.addf("dossier %s is due before it began", s.Code)
		}
	}
	return errors.Join(errs...)
}

// CheckVersions tells whether every dossier has the version of its procedure that was in force when it was filed.
func (c *Census) CheckVersions(inForce func(code string, on directory.Date) (directory.Procedure, bool)) error {
	var errs faults
	for id := range c.chainIDs() {
		s := c.StateOf(id)
		p, ok := inForce(s.Procedure, directory.DateOf(time.UnixMilli(s.Submission.At)))
		if !s.IsChild && (!ok || p.Version != s.ProcVersion) {
			errs.addf("dossier %s has version %d of %s, in force was %d", s.Code, s.ProcVersion,
				s.Procedure, p.Version)
		}
	}
	return errors.Join(errs...)
}
