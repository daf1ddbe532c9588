package overview

import (
	"cmp"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
)

// Event is one line of the history.
type Event struct {
	At      Millis          `cbor:"1,keyasint"`
	Office  Ref             `cbor:"2,keyasint"`
	Actor   string          `cbor:"3,keyasint,omitempty"` // name; "" for what a node did by itself
	Role    string          `cbor:"4,keyasint"`
	Kind    action.Kind     `cbor:"5,keyasint"`
	StepID  string          `cbor:"6,keyasint,omitempty"`
	Note    string          `cbor:"7,keyasint,omitempty"` // note or reason
	Outcome dossier.Outcome `cbor:"8,keyasint,omitempty"`
	To      Ref             `cbor:"9,keyasint,omitzero"` // of a request or hand-over
	Due     Seconds         `cbor:"10,keyasint,omitempty"`
	Method  string          `cbor:"11,keyasint,omitempty"` // of a return or payment
	Child   bool            `cbor:"12,keyasint,omitempty"` // it is on the chain of an office that was asked
	// For is on whose behalf it was done, and Decision by which decision, of an act by delegation; of a hand-over too.
	For      string `cbor:"13,keyasint,omitempty"`
	Decision string `cbor:"14,keyasint,omitempty"`

	Wants []dossier.Want `cbor:"15,keyasint,omitempty"` // asked of the applicant, or missed by an asked office
	Cause dossier.Cause  `cbor:"16,keyasint,omitempty"` // of an end without a result

	Amount  uint64 `cbor:"17,keyasint,omitempty"` // đồng, charged or paid
	Receipt string `cbor:"18,keyasint,omitempty"` // of a payment

	Body       string             `cbor:"110,keyasint,omitempty"` // an outside one
	Verdict    dossier.Verdict    `cbor:"111,keyasint,omitempty"`
	Settlement dossier.Settlement `cbor:"112,keyasint,omitempty"`
	Since      Millis             `cbor:"113,keyasint,omitempty"` // as in [dossier.Facts]

	Step directory.Text `cbor:"-"` // the name of StepID
}

// historyOf lists the events of a root chain. Those of an office that was asked follow the request.
func historyOf(chain []dossier.Signed, kids map[digest.Digest][]dossier.Signed) (out []Event) {
	for _, e := range chain {
		out = append(out, eventOf(e))
		if !e.Event.Kind.Asks() {
			continue
		}
		for _, k := range historyOf(kids[dossier.ChildNamed(e.Event)], kids) {
			k.Child = true
			out = append(out, k)
		}
	}
	return out
}

// eventOf makes the line of an event.
func eventOf(e dossier.Signed) Event {
	v, f := e.Event, dossier.FactsOf(e.Event)
	out := Event{
		At: Millis(v.At), Office: RefTo(v.Office), Actor: v.Actor.Name, Role: v.Actor.Role, Kind: v.Kind,
		StepID: cmp.Or(f.Step, f.First), Note: f.Note, Outcome: f.Outcome,
		To: RefTo(f.To), Due: Seconds(cmp.Or(f.Due, f.Until)),
		Method: f.Method, Decision: f.Decision, Wants: f.Wants, Cause: f.Cause, Amount: f.Amount, Receipt: f.Receipt,
		Body: f.Body, Verdict: f.Verdict, Settlement: f.Settlement, Since: Millis(f.Since),
	}
	out.Actor = cmp.Or(out.Actor, f.By)
	if p := v.Actor.For; p != nil {
		out.For, out.Decision = p.Name, cmp.Or(f.Decision, p.Decision)
	}
	return out
}
