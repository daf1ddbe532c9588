package dossier

import (
	"errors"

	"motcua/node/dossier/action"
)

// Postponed moves a due date from a day off to the next working day (Civil Code 2015, article 148). Both dates are
// Unix seconds.
type Postponed struct {
	Holiday string `cbor:"1,keyasint"` // its name in Vietnamese
	Was     int64  `cbor:"2,keyasint"`
	Due     int64  `cbor:"3,keyasint"`
}

// Validate checks form and bounds.
func (b Postponed) Validate() error {
	if b.Was <= 0 || b.Due <= b.Was {
		return errors.New("a holiday puts a due date off")
	}
	return validNames(b.Holiday)
}

func (b Postponed) facts() Facts { return Facts{Due: b.Due, Note: b.Holiday} }

// Postpone moves the due date of a chain past a holiday. The node does it by itself.
func Postpone(s State, pl Plan, a Act, holiday string, due int64) (Event, error) {
	if r := permit(action.Postponed, s, pl, a); r != nil {
		return Event{}, r
	}
	return a.event(s, action.Postponed, Postponed{Holiday: holiday, Was: s.Due, Due: due})
}

func foldPostponed(s State, _ Signed, b Postponed) (State, error) {
	if b.Was != s.Due {
		return s, chainError("a holiday moves the due date that holds")
	}
	s.Due = b.Due
	return s, nil
}
