package status

import (
	"cmp"
	"slices"
	"time"

	"motcua/directory"
	"motcua/node/base/sorting"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/dossier/deadline"
)

// Deadline moves a due date by what stops or restarts its clock: pauses, outages and reopenings. No other code does.
type Deadline struct {
	Days *deadline.Calendar
	// Limit is the time limit that gave the date. The zero Limit counts in working time.
	Limit directory.Limit
}

// minute is a moment in Unix milliseconds as due dates have it: to the minute.
func minute(ms int64) time.Time { return time.UnixMilli(ms).Truncate(time.Minute) }

func inOrder(pauses []dossier.Stretch) []dossier.Stretch {
	pauses = slices.Clone(pauses)
	sorting.SortFunc(pauses, func(a, b dossier.Stretch) int { return cmp.Compare(a.From, b.From) })
	return pauses
}

func (d Deadline) after(due time.Time, pause dossier.Stretch) time.Time {
	return d.Days.Resume(d.Limit, due, minute(pause.From), minute(pause.To))
}

// After is a due date after one pause, both in Unix seconds. It is a [dossier.Resume].
func (d Deadline) After(due int64, pause dossier.Stretch) int64 {
	return d.after(time.Unix(due, 0), pause).Unix()
}

// AfterAll is a due date after those of some pauses that are over.
func (d Deadline) AfterAll(due time.Time, pauses []dossier.Stretch) time.Time {
	for _, pause := range inOrder(pauses) {
		if pause.To != dossier.MaxAt {
			due = d.after(due, pause)
		}
	}
	return due
}

// EndOfWait moves the end of a wait by the pauses since its beginning, all in Unix milliseconds. Nobody is promised
// that date, so it is not rounded, and a pause that is not over puts it off indefinitely.
func (d Deadline) EndOfWait(since, due int64, pauses []dossier.Stretch) int64 {
	end := time.UnixMilli(due)
	for _, pause := range inOrder(pauses) {
		end = d.Days.Resume(d.Limit, end, time.UnixMilli(max(since, pause.From)), time.UnixMilli(pause.To))
	}
	return end.UnixMilli()
}

// Reopened is the due date of a dossier that is reopened now, in Unix seconds. One that is decided again after its
// return gets the whole limit. One whose clock stood gets what was left. Any other keeps its date.
func (d Deadline) Reopened(s *dossier.State, fromStep string, now time.Time) (int64, error) {
	if restarts(s, fromStep) {
		due, _, err := d.Days.Due(minute(now.UnixMilli()), d.Limit)
		return max(s.Due, due.Unix()), err
	}
	if since := dossier.StoodSince(*s); since > 0 {
		return d.After(s.Due, dossier.Stretch{From: since, To: now.UnixMilli()}), nil
	}
	return s.Due, nil
}

func restarts(ended *dossier.State, fromStep string) bool {
	return Ending(ended) == Returned && fromStep != ""
}

// Anew is the due date that a dossier would have if this limit had held from the start, in Unix seconds.
func (d Deadline) Anew(chain []dossier.Signed, s *dossier.State) (int64, error) {
	restart, err := lastRestart(chain)
	if err != nil {
		return 0, err
	}

	var pauses []dossier.Stretch
	for _, pause := range dossier.Uncounted(*s) {
		if pause.To > restart {
			pauses = append(pauses, dossier.Stretch{From: max(pause.From, restart), To: pause.To})
		}
	}

	due, _, err := d.Days.Due(time.UnixMilli(max(s.ClockFrom(), restart)), d.Limit)
	return d.AfterAll(due, pauses).Unix(), err
}

// lastRestart is the minute in which a reopening last gave a dossier the whole limit, in Unix milliseconds, or 0.
func lastRestart(chain []dossier.Signed) (int64, error) {
	for i, e := range slices.Backward(chain) {
		if e.Event.Kind != action.Reopened {
			continue
		}

		before, err := dossier.Replay(chain[:i])
		if err != nil {
			return 0, err
		}
		reopened, _ := dossier.BodyOf[dossier.Reopened](e.Event) // its chain is verified
		if restarts(&before, reopened.From) {
			return minute(e.Event.At).UnixMilli(), nil
		}
	}
	return 0, nil
}

// Counted is the due date by which statistics judge a chain, in Unix milliseconds. It leaves out what an apology has
// added, and is [Never] while the clock stands.
func (d Deadline) Counted(s *dossier.State) int64 {
	if s.OnItsWay() {
		return Never
	}

	due := time.Unix(s.Due, 0)
	if s.Extended {
		due = time.Unix(s.PutOff.Due, 0)
	}

	// That date lacks the pauses and outages since the apology, and a pause in which the dossier was stopped.
	var lacking []dossier.Downtime
	for _, pause := range s.Stood {
		sinceApology := s.Extended && pause.From >= s.PutOff.At
		if sinceApology || Ending(s).WithoutResult() && pause.To == s.EndedAt {
			lacking = append(lacking, dossier.Downtime{Stretch: pause, At: pause.To})
		}
	}
	for _, outage := range s.Down {
		if s.Extended && outage.At >= s.PutOff.At {
			lacking = append(lacking, outage)
		}
	}

	// They count as they were recorded: an outage may bring back the time that a later pause then keeps.
	sorting.SortStableFunc(lacking, func(a, b dossier.Downtime) int { return cmp.Compare(a.At, b.At) })
	for _, x := range lacking {
		due = d.after(due, x.Stretch)
	}

	if s.Paused() && due.After(minute(s.Pause.At)) {
		return Never
	}
	for _, duty := range dossier.Duties(*s) {
		unmet := duty.To == s.EndedAt // it is open, or the dossier was stopped meanwhile
		if unmet && due.After(minute(duty.From)) {
			return Never
		}
	}
	return due.UnixMilli()
}
