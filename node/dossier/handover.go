package dossier

import (
	"motcua/crypto/digest"
	"motcua/crypto/signed"
	"motcua/directory"
	"motcua/node/dossier/action"
)

// Closing is what the directory says of an office that has closed: by which decision, which day was its last, and
// which office takes over what it has in progress.
type Closing struct {
	Office   string
	To       string
	Decision string
	Closed   directory.Date
}

// allows tells whether an act may hand over: it is the closed office's, and dated after its last day.
func (c Closing) allows(a Act) bool {
	return c.Office == a.Office && c.To != "" && c.To != a.Office && c.Closed != "" &&
		dayOf(a.At) > c.Closed
}

// HandOver ends the office's part of a chain that is in progress, whatever it waits for: who takes over waits for it.
func HandOver(s State, a Act, c Closing) (Event, error) {
	if !c.allows(a) {
		return Event{}, rule(RuleOpen)
	}
	return a.permitted(s, action.HandedOver, HandedOver{To: c.To, Decision: c.Decision, Closed: c.Closed})
}

// ReceiveForSuccessor begins the child chain that a chain asks this office for, so that it can be handed over: the
// office that was asked has closed before anybody took the request in hand. The node does it by itself.
func ReceiveForSuccessor(asker State, child digest.Digest, a Act, c Closing) (Event, error) {
	if !c.allows(a) {
		return Event{}, rule(RuleOpen)
	}
	a.Roles, a.Acting = nil, nil
	return a.receive(asker, child)
}

// SubmitForSuccessor begins the root chain of a submission that nobody has accepted or refused here, so that it can be
// handed over: who takes it decides. The node does it by itself.
func SubmitForSuccessor(sub signed.Record, a Act, c Closing) (Event, error) {
	if !c.allows(a) {
		return Event{}, rule(RuleOpen)
	}
	return Enter(sub, a)
}

// receiving is the first event of the child chain that a chain asks this office for.
func receiving(asker State, child digest.Digest, a Act) (Received, *Rule) {
	i := childIndex(asker, child)
	if i < 0 {
		return Received{}, rule(RuleNoRequest)
	}
	c := asker.Children[i]
	b := Received{
		Root: RootOf(asker), Request: c.Request, Due: c.Due, First: c.First, Last: c.Last,
		Procedure: asker.Procedure, ProcVersion: asker.ProcVersion, Nests: c.Nests, Question: c.Question,
		Granted: c.Granted,
	}
	if asker.IsChild {
		b.Asker = asker.Chain
	}
	return b, unless(c.To == a.Office, RuleAddressee)
}

// Take begins the part of the office that a chain was handed over to. The node does it by itself, when the chain has
// arrived: from then on this office is its one writer.
func Take(s State, a Act) (Event, error) {
	if s.Successor == "" || s.Successor != a.Office {
		return Event{}, rule(RuleAddressee)
	}
	return a.event(s, action.Taken, Taken{From: s.Office})
}

// receive begins a child's chain without an officer's permission, for a node that must end it or hand it over.
func (a Act) receive(asker State, child digest.Digest) (Event, error) {
	body, r := receiving(asker, child, a)
	if r != nil {
		return Event{}, r
	}
	return a.event(State{Chain: child}, action.Received, body)
}
