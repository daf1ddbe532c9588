package dossier

import (
	"cmp"
	"slices"

	"motcua/crypto/digest"
)

// Any chain may ask other offices, several at a time: for steps of the route, or for an opinion. A child reports to
// the chain that asked it, so an office needs a line only to those that it asks and to the one that asked it.
//
//	root   Accepted Requested ───────────────── Progressed ───────────── Noted Returned
//	child           └ Received Consulted Consulted … ┘ Noted Lapsed Decided Reported ┘
//	its children               │         └ (silent)    │
//	                           └ Received ───── Opined ┘

// Child is what a chain knows of a request that it has made.
type Child struct {
	ID      digest.Digest // child chain
	Asker   digest.Digest // the chain that made the request
	Request digest.Digest // ID of the Requested or Consulted event
	To      string
	First   string // of a consultation, both are the step at which it was asked
	Last    string
	Due     int64 // Unix seconds
	At      int64 // Unix milliseconds

	Parallel bool   // the route goes on meanwhile
	Nests    bool   // it asks other offices for some of the steps
	Question string // of a consultation
	Silence  string // the legal basis by which no answer is consent
	// Granted are the steps whose partial results earlier requests have given. They are not done a second time.
	Granted []string

	Progress Progress // what it has told before its report
	Heard    uint64   // the length of its chain when it did

	Noted      bool          // it is closed: by its report, or it has Lapsed
	NotedAt    int64         // Unix milliseconds, 0 before
	Head       digest.Digest // of the child chain, once its report is noted
	Outcome    Outcome
	Opinion    Opinion
	Lapsed     bool   // it was closed without an answer; an Opinion may have come later
	Consents   bool   // by its silence
	Unfinished bool   // it was sent back, called off or taken back
	Done       string // the last step that it had done by then
	Void       bool   // the dossier was reopened, and its steps are done again

	Repeated  []string      // the steps that are done again since: what it has given for them does not count
	Amendment digest.Digest // head of the child chain at the last [AmendmentNoted]
}

// Consults tells whether the office is asked for an opinion, and not for steps.
func (c Child) Consults() bool { return c.Question != "" }

// Open is the first request for steps that has not been answered, false if there is none.
func (s State) Open() (Child, bool) {
	i := slices.IndexFunc(s.Children, func(c Child) bool { return !c.Noted && !c.Consults() })
	if i < 0 {
		return Child{}, false
	}
	return s.Children[i], true
}

// Pending are all requests of a chain that have not been answered.
func Pending(s State) (out []Child) {
	for _, c := range s.Children {
		if !c.Noted {
			out = append(out, c)
		}
	}
	return out
}

// Requests are those of a chain and of the chains below it, as far as kids has them. Each stands behind its asker.
func Requests(s State, kids map[digest.Digest][]Signed) (out []Child) {
	for _, c := range s.Children {
		out = append(out, c)
		if slices.ContainsFunc(kids[c.ID], func(e Signed) bool { return e.Event.Kind.Asks() }) {
			kid, _ := Replay(kids[c.ID]) // one that does not replay asks nobody
			out = append(out, Requests(kid, kids)...)
		}
	}
	return out
}

// RootOf is the id of the root chain of a chain's dossier.
func RootOf(s State) digest.Digest { return cmp.Or(s.Root, s.Chain) }

func childIndex(s State, id digest.Digest) int {
	return slices.IndexFunc(s.Children, func(c Child) bool { return c.ID == id })
}

// free refuses an act while the whole dossier is with another office.
func (s State) free() error {
	if c, open := s.Open(); open && !c.Parallel {
		return chainError("the chain waits for %s", c.To)
	}
	return nil
}

// expectsAnswer tells whether any office or outside body is still to answer.
func expectsAnswer(s State) bool {
	return len(Pending(s)) > 0 || slices.ContainsFunc(s.Referrals, Referral.Open)
}

// allAnswered refuses to finish a chain that expects an answer.
func allAnswered(s State) error {
	if expectsAnswer(s) {
		return chainError("the chain waits for an answer")
	}
	return nil
}

// addChild enters the request that an event makes.
func addChild(s State, e Signed, c Child) (State, error) {
	if c.To == s.Office {
		return s, chainError("a chain asks another office")
	}
	if c.ID != ChildID(s.Chain, len(s.Children)) {
		return s, chainError("the child's id is not that of request %d", len(s.Children))
	}
	if err := s.free(); err != nil {
		return s, err
	}
	c.Asker, c.Request, c.At = s.Chain, e.ID(), e.Event.At
	s.Children = append(slices.Clip(s.Children), c)
	return s, nil
}

func foldRequested(s State, e Signed, b Requested) (State, error) {
	if s.IsChild && !s.Nests {
		return s, chainError("a child passes steps on only if it was asked to")
	}
	s.Status, s.Wished = StatusWaiting, nil
	if b.Parallel {
		s.Status = StatusProcessing
	}
	return addChild(s, e, Child{
		ID: b.Child, To: b.To, First: b.First, Last: b.Last, Due: b.Due, Parallel: b.Parallel, Nests: b.Nests,
		Granted: slices.Concat(s.Granted, readyBelow(s)),
	})
}

func foldNoted(s State, e Signed, b Noted) (State, error) {
	i := childIndex(s, b.Child)
	if i < 0 || s.Children[i].Noted {
		return s, chainError("no such request is open")
	}
	c := s.editChild(i)
	c.Noted, c.NotedAt, c.Head, c.Outcome, c.Opinion = true, e.Event.At, b.Head, b.Outcome, b.Opinion
	if c.Consults() {
		return s, nil
	}
	c.Unfinished, c.Done = b.unfinished(), b.Done
	if b.CalledOff != 0 {
		s.Stopping.PartEnded = s.Stopping.Waits()
	}
	s.Wished, s.Status, s.DoneAt = slices.Concat(s.Wished, b.Wants), StatusProcessing, e.Event.At
	switch {
	case len(b.Again) > 0:
		s = repeating(s, b.Again)
		s.Done = b.Done
	case c.Parallel: // see Plan.marks
	case c.Unfinished:
		s.Done = cmp.Or(b.Done, s.Done)
	default:
		s.Done = c.Last
	}
	if b.Apart {
		return s, nil
	}
	return withOutcome(s, b.Outcome, e.Event.At), nil
}

// withOutcome takes over what another has decided. An approval that was given in parallel lifts no rejection.
func withOutcome(s State, o Outcome, at int64) State {
	if o != 0 {
		s.Outcome, s.Status, s.DecidedAt = max(s.Outcome, o), StatusDecided, at
	}
	return s
}

// editChild returns a child that may be changed. It copies the list first, since earlier states share it.
func (s *State) editChild(i int) *Child {
	s.Children = slices.Clone(s.Children)
	return &s.Children[i]
}
