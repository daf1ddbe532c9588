package dossier

import (
	"errors"
	"fmt"
	"slices"

	"motcua/crypto/digest"
	"motcua/node/dossier/action"
)

// OutageOrder is a head's order that the time in which a system was down does not count.
type OutageOrder struct {
	System string        `cbor:"1,keyasint"`
	From   int64         `cbor:"2,keyasint"` // Unix milliseconds
	To     int64         `cbor:"3,keyasint"`
	Number string        `cbor:"4,keyasint"` // of the order, or of the announcement on which it rests
	By     string        `cbor:"5,keyasint"` // the head's name
	Notice digest.Digest `cbor:"6,keyasint"` // of the announcement's file, which the head's office keeps
}

// Validate checks form and bounds.
func (o OutageOrder) Validate() error {
	if o.System == "" || o.Number == "" || o.From <= 0 || o.To <= o.From || o.To > MaxAt {
		return errors.New("an outage has a system, an order, a beginning and an end")
	}
	return validNames(o.System, o.Number, o.By)
}

// Interrupted moves a due date by an outage. Both dates are Unix seconds.
type Interrupted struct {
	Order OutageOrder `cbor:"1,keyasint"`
	Was   int64       `cbor:"2,keyasint"`
	Due   int64       `cbor:"3,keyasint"`
}

// Validate checks form and bounds.
func (b Interrupted) Validate() error {
	if b.Was <= 0 || b.Due <= b.Was {
		return errors.New("an outage puts a due date off")
	}
	return b.Order.Validate()
}

func (b Interrupted) facts() Facts {
	return Facts{Due: b.Due, Note: fmt.Sprintf("%s (%s, %s)", b.Order.System, b.Order.Number, b.Order.By)}
}

// Downtime is a part of an outage that was taken out of a chain's time.
type Downtime struct {
	Stretch
	System string
	At     int64 // of its event, Unix milliseconds
}

// Without returns what is left of a stretch without some others, in order.
func (x Stretch) Without(others ...Stretch) []Stretch {
	left := []Stretch{x}
	for _, cut := range others {
		var next []Stretch
		for _, p := range left {
			next = append(next, Stretch{p.From, min(p.To, cut.From)}, Stretch{max(p.From, cut.To), p.To})
		}
		left = slices.DeleteFunc(next, Stretch.empty)
	}
	return slices.DeleteFunc(left, Stretch.empty)
}

func (x Stretch) empty() bool { return x.To <= x.From }

// Uncounted are the stretches in which the clock of a chain stood, or stands until MaxAt.
func Uncounted(s State) []Stretch {
	out := slices.Clone(s.Stood)
	for _, d := range s.Down {
		out = append(out, d.Stretch)
	}
	if s.Paused() {
		out = append(out, Stretch{s.Pause.At, MaxAt})
	}
	return out
}

// LostTo are the parts of an outage in which the clock of a chain ran. No minute is given back twice.
func LostTo(s State, o OutageOrder) []Stretch {
	from := max(s.Begun, s.ClockFrom())
	if s.Submission.FirstReceived() != 0 && !s.IsChild { // its time runs from the first receipt
		from = s.ClockFrom()
	}
	return Stretch{max(o.From, from), o.To}.Without(Uncounted(s)...)
}

// Interrupt carries out an order on a chain. The node does it by itself. Due is in Unix seconds.
func Interrupt(s State, pl Plan, a Act, o OutageOrder, due int64) (Event, error) {
	if r := permit(action.Interrupted, s, pl, a); r != nil {
		return Event{}, r
	}
	if due <= s.Due || len(LostTo(s, o)) == 0 {
		return Event{}, rule(RuleDate)
	}
	return a.event(s, action.Interrupted, Interrupted{Order: o, Was: s.Due, Due: due})
}

func foldInterrupted(s State, e Signed, b Interrupted) (State, error) {
	lost := LostTo(s, b.Order)
	if b.Was != s.Due || len(lost) == 0 || b.Order.To > e.Event.At {
		return s, chainError("an outage counts once, when it is over, and where the clock ran")
	}
	s.Due, s.Down = b.Due, slices.Clip(s.Down)
	for _, x := range lost {
		s.Down = append(s.Down, Downtime{x, b.Order.System, e.Event.At})
	}
	return s, nil
}
