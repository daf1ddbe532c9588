// Package letter derives official letters from the events of a dossier. It is pure.
//
// A letter documents one event. It is made from that event and those before it, never from the present state, so it
// reads the same whenever and wherever it is printed. The words are those of package printtemplate.
package letter

import (
	"cmp"
	"slices"
	"time"

	"motcua/crypto/digest"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
)

// Letter is what one event tells an applicant.
type Letter struct {
	Kind    Kind
	N       int // its place among the dossier's letters of this kind, from 1
	Event   digest.Digest
	Length  int    // of the root chain, once it had that event or had taken note of it
	Office  string // that wrote the event
	Officer string // "" where the node acted by itself
	Deputy  bool   // the officer acted by delegation
	At      time.Time
	Due     time.Time // the due date before the event, zero before the acceptance
	Until   time.Time // the last moment for the reply, or the later due date
	Reason  string
	Wants   []dossier.Want
	Payment dossier.Paid
}

// All lists the letters of a root chain, oldest first. Children are the chains of other offices by their ids: their
// rejection is a letter once the root has taken note of it. All chains must be ones that [dossier.Replay] takes.
func All(root []dossier.Signed, children map[digest.Digest][]dossier.Signed) []Letter {
	r := reader{children: children, count: map[Kind]int{}, payments: map[digest.Digest]dossier.Paid{}}
	for _, e := range root {
		r.length++
		r.read(e)
	}
	r.addApology(root)
	return r.letters
}

// Find returns letter n of a kind, the last one for n = 0.
func Find(all []Letter, k Kind, n int) (found Letter, ok bool) {
	for _, l := range all {
		if l.Kind == k && (l.N == n || n == 0) {
			found, ok = l, true
		}
	}
	return found, ok
}

// reader goes through a chain and remembers what later letters refer to.
type reader struct {
	children map[digest.Digest][]dossier.Signed
	length   int
	due      time.Time
	payments map[digest.Digest]dossier.Paid
	count    map[Kind]int
	letters  []Letter
}

func (r *reader) read(e dossier.Signed) {
	f := dossier.FactsOf(e.Event)
	if f.Payment != (dossier.Paid{}) {
		r.payments[e.ID()] = f.Payment
	}
	for _, k := range KindsOf(e.Event.Kind, f.Outcome, f.Cause) {
		relayed := k == Extend && f.By != "" // see addApology
		if !relayed && (k != Rectified || len(r.letters) > 0) {
			r.add(k, e, f)
		}
	}
	if e.Event.Kind.Undoes() {
		r.letters = slices.DeleteFunc(r.letters, func(l Letter) bool { return l.Event == f.Undoes })
	}
	if f.Due > 0 {
		r.due = time.Unix(f.Due, 0)
	}
	if !f.Child.IsZero() {
		for _, of := range r.children[f.Child] {
			if of.Event.Kind != action.StopAsked { // the root has the applicant's request
				r.read(of)
			}
		}
	}
}

func (r *reader) add(k Kind, signed dossier.Signed, f dossier.Facts) {
	e := signed.Event
	r.count[k]++
	l := Letter{
		Kind: k, N: r.count[k], Event: signed.ID(), Length: r.length, Due: r.due,
		Office: e.Office, Officer: e.Actor.Name, Deputy: e.Actor.For != nil, At: time.UnixMilli(e.At),
		Reason: f.Note, Wants: f.Wants, Payment: cmp.Or(f.Payment, r.payments[f.Undoes]),
	}
	if until := cmp.Or(f.Until, f.Due); until > 0 {
		l.Until = time.Unix(until, 0)
	}
	r.letters = append(r.letters, l)
}

// Corrects finds the letter that a correction gives anew, among those before it: the receipt, or else the last one.
// Where the applicant has no letter yet, a correction has none.
func Corrects(before []Letter) (Letter, bool) {
	if l, ok := Find(before, Receipt, 0); ok {
		return l, true
	}
	for _, l := range slices.Backward(before) {
		if l.Kind != Rectified {
			return l, true
		}
	}
	return Letter{}, false
}
