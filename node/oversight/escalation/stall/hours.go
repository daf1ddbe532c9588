package stall

import (
	_ "embed"
	"errors"

	"motcua/directory/catalogue"
)

// Annex names the annex that has the Hours.
const Annex = "raising"

//go:embed hours.json
var builtin string

// Builtin is the body that holds while none is published.
func Builtin() []byte { return []byte(builtin) }

// Hours are working hours.
type Hours struct {
	Accept  uint16 `json:"accept"`   // for answering a submission
	Receive uint16 `json:"receive"`  // for taking a request in hand
	PassOn  uint16 `json:"pass_on"`  // for sending on what is done, and for a step without a budget once time is up
	ToHead  uint16 `json:"to_head"`  // from the officer to the head
	ToAbove uint16 `json:"to_above"` // from the head to the office above
}

// Validate checks that each is given, and at most thirty working days.
func (h Hours) Validate() error {
	for _, n := range []uint16{h.Accept, h.Receive, h.PassOn, h.ToHead, h.ToAbove} {
		if n < 1 || n > 240 {
			return errors.New("give each of accept, receive, pass_on, to_head and to_above, from 1 to 240 hours")
		}
	}
	return nil
}

// Lint checks the body that an editor has written.
func Lint(body []byte, _ catalogue.Tables) []catalogue.Finding {
	var h Hours
	err := catalogue.DecodeStrictly(body, &h)
	if err == nil {
		err = h.Validate()
	}
	if err != nil {
		return []catalogue.Finding{{Code: catalogue.BadAnnex, Args: []string{err.Error()}}}
	}
	return nil
}
