package stall

import (
	"fmt"
	"slices"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/dossier/deadline"
	"motcua/node/dossier/status"
)

// Kind is what nobody has done. It is stored and sent. Append only.
type Kind string

// The kinds.
const (
	Unaccepted Kind = "unaccepted" // a submission has no answer
	Unreceived Kind = "unreceived" // a request is not taken in hand
	Unfinished Kind = "unfinished" // a step is past its budget, or the dossier past its date
	Unsent     Kind = "unsent"     // what is done here has not gone on
	Unanswered Kind = "unanswered" // a request, or a letter to an outside body, is past its date
	Unstopped  Kind = "unstopped"  // an asked office has not answered a request to stop
	Unheeded   Kind = "unheeded"   // feedback or a complaint is past its date
)

// Level is who hears of a stall.
type Level int

// The levels.
const (
	Nobody Level = iota - 1
	Officer
	Head
	Above
)

// Moments has one moment for each level, in Unix milliseconds.
type Moments [Above + 1]int64

// Stall is a wait, with the moments from which it is raised. It says nothing of any person.
type Stall struct {
	Kind   Kind          `cbor:"1,keyasint"`
	Chain  digest.Digest `cbor:"2,keyasint"`           // that stands still; of a letter, its event
	Office string        `cbor:"3,keyasint"`           // that has to act
	Step   string        `cbor:"4,keyasint,omitempty"` // its ID
	Body   string        `cbor:"5,keyasint,omitempty"` // the outside body that Office waits for
	Since  int64         `cbor:"6,keyasint"`           // Unix milliseconds
	Due    Moments       `cbor:"7,keyasint"`
}

// ID stays the same when a pause moves the moments.
func (s Stall) ID() string {
	return fmt.Sprintf("%013d/%s/%s/%s", s.Since, s.Chain.Short(), s.Kind, s.Step)
}

// Ladder gives waits their moments.
type Ladder struct {
	Hours
	Days *deadline.Calendar
}

func (l Ladder) after(from int64, hours uint16) int64 {
	due, _, _ := l.Days.Due(time.UnixMilli(from), directory.Limit{Amount: hours, Unit: directory.WorkingHour})
	return due.UnixMilli() // valid Hours are a valid limit
}

func (l Ladder) dueAt(due int64, s Stall) Stall {
	head := l.after(due, l.ToHead)
	s.Due = Moments{due, head, l.after(head, l.ToAbove)}
	return s
}

// OfSubmission is the wait of a submission that was handed in, or completed, at a moment.
func (l Ladder) OfSubmission(id digest.Digest, office string, at int64) Stall {
	return l.dueAt(l.after(at, l.Accept), Stall{Kind: Unaccepted, Chain: id, Office: office, Since: at})
}

// OfRequest is the wait of a request that was made at a moment, and that nobody has taken in hand.
func (l Ladder) OfRequest(id digest.Digest, office string, at int64) Stall {
	return l.dueAt(l.after(at, l.Receive), Stall{Kind: Unreceived, Chain: id, Office: office, Since: at})
}

// OfComplaint is the wait of feedback or a complaint. No officer may read those, so it begins with the head.
func (l Ladder) OfComplaint(id digest.Digest, office string, since, due int64) Stall {
	above := l.after(due, l.ToAbove)
	return Stall{Kind: Unheeded, Chain: id, Office: office, Since: since, Due: Moments{due, due, above}}
}

// OfChain are the waits of a chain. Delivered tells whether the node of an asked office has acknowledged a request:
// from then on that node watches who takes it in hand.
func (l Ladder) OfChain(s dossier.State, pl dossier.Plan, delivered func(child digest.Digest) bool) []Stall {
	phase := status.OfChain(&s, &pl).Phase
	switch {
	case phase.Ended(), phase.Asked(), s.Successor != "":
		return nil
	case phase.Filed():
		since := s.Submission.At
		for _, x := range s.Supplements {
			if !x.Unasked { // the applicant's own correction gives the office no more time
				since = x.At
			}
		}
		return []Stall{l.OfSubmission(s.Chain, s.Office, since)}
	}
	out := slices.Concat(l.ofRequests(s, delivered), l.ofLetters(s))
	if phase == status.Waiting || phase.ToReturn() || s.Stopping.Waits() || dossier.Stands(s) != 0 {
		return out
	}
	return append(out, l.resumed(s, l.ofStep(s, pl)))
}

// resumed gives the officer a little time for a step that came back by a reopening or an undo, but no second budget.
func (l Ladder) resumed(s dossier.State, wait Stall) Stall {
	if s.ResumedAt <= wait.Since {
		return wait
	}
	wait.Since = s.ResumedAt
	soon := l.putOff(wait.Since, l.after(wait.Since, l.PassOn), dossier.Uncounted(s))
	return l.dueAt(max(wait.Due[Officer], soon), wait)
}

func (l Ladder) ofRequests(s dossier.State, delivered func(digest.Digest) bool) (out []Stall) {
	var down []dossier.Stretch
	for _, d := range s.Down {
		down = append(down, d.Stretch)
	}
	for _, c := range dossier.Pending(s) {
		due := max(l.putOff(c.At, c.Due*1000, down), l.after(c.At, l.Receive))
		switch stop, runs := s.Stopping, dossier.Stands(s) == 0; {
		case !delivered(c.ID):
			out = append(out, l.OfRequest(c.ID, c.To, c.At))
		case stop.Waits() && !c.Consults() && (!runs || l.after(stop.At, l.Receive) < due):
			wait := Stall{Kind: Unstopped, Chain: c.ID, Office: c.To, Since: stop.At}
			out = append(out, l.dueAt(l.after(stop.At, l.Receive), wait))
		case c.Silence == "" && runs: // silence that is consent holds nothing up
			out = append(out, l.dueAt(due, Stall{Kind: Unanswered, Chain: c.ID, Office: c.To, Since: c.At}))
		}
	}
	return out
}

func (l Ladder) ofLetters(s dossier.State) (out []Stall) {
	for _, r := range s.Referrals {
		if r.IsDispatch() && dossier.Stands(s) != 0 {
			continue // its office waits for the applicant too
		}
		if r.Open() && r.AnsweredAt == 0 && r.Silence == "" {
			wait := Stall{Kind: Unanswered, Chain: r.ID, Office: s.Office, Body: r.Body, Since: r.At}
			out = append(out, l.dueAt(r.Due*1000, wait))
		}
	}
	return out
}

// ofStep is the wait for what the chain's own office has to do.
func (l Ladder) ofStep(s dossier.State, pl dossier.Plan) Stall {
	wait := Stall{Kind: Unsent, Chain: s.Chain, Office: s.Office, Since: cameUp(s, pl)}
	pauses := dossier.Uncounted(s)
	soon := l.putOff(wait.Since, l.after(wait.Since, l.PassOn), pauses)
	i, left := pl.Next(s)
	switch {
	case s.Question != "":
		wait.Kind = Unanswered
		return l.dueAt(max(s.Due*1000, wait.Since), wait)
	case !left, pl.Places[i] != s.Office, pl.OutsideAct(s) != 0:
		return l.dueAt(soon, wait)
	}
	step := pl.Procedure.Route[i]
	wait.Kind, wait.Step = Unfinished, step.ID
	if at := slices.IndexFunc(s.Issues, dossier.Issue.AwaitsSignature); at >= 0 && step.Kind == directory.StepReturn {
		wait.Step = s.Issues[at].Step // its sheet is not signed
		return l.dueAt(soon, wait)
	}
	if posted, ok := dossier.Posted(s, pl, dossier.Act{Working: l.Days.Working}); ok {
		return l.dueAt(max(soon, l.after(posted.To.AddDays(1).Time().UnixMilli(), l.PassOn)), wait)
	}
	due := s.Due * 1000
	if due <= wait.Since { // it was late before this step, whose officer gets a little time
		due = soon
	}
	if step.Time() > 0 {
		budget := l.Days.AddTime(time.UnixMilli(wait.Since), step.Time()).UnixMilli()
		due = min(due, l.putOff(wait.Since, budget, pauses))
	}
	return l.dueAt(due, wait)
}

// cameUp is since when the office can do the step at hand. A check does not wait for opinions.
func cameUp(s dossier.State, pl dossier.Plan) int64 {
	i, left := pl.Next(s)
	checks := left && pl.Procedure.Route[i].Kind == directory.StepCheck && pl.Places[i] == s.Office
	at := max(s.Begun, s.ClockFrom(), s.DoneAt)
	for _, c := range s.Children {
		if !checks || !c.Consults() {
			at = max(at, c.NotedAt)
		}
	}
	for _, r := range s.Referrals {
		if !checks || r.Step != "" || r.Duty {
			at = max(at, r.ClosedAt)
		}
	}
	return at
}

// putOff moves the end of a wait by the working time in which the clock stood since its beginning.
func (l Ladder) putOff(since, due int64, pauses []dossier.Stretch) int64 {
	return status.Deadline{Days: l.Days}.EndOfWait(since, due, pauses)
}
