package command

import (
	"errors"
	"fmt"

	"motcua/directory"
)

// The kinds of mandates and pointers.
const (
	KindGiveMandate   Kind = 170
	KindChangeMandate Kind = 171
	KindPoint         Kind = 172
)

// GiveMandate enters a mandate. The office has checked who gives it. A code that is there already changes nothing.
type GiveMandate struct {
	Mandate directory.Mandate `cbor:"1,keyasint"`
}

// ChangeMandate ends a mandate, or ties it to the account of its agent. Each happens once.
type ChangeMandate struct {
	Code string         `cbor:"1,keyasint"`
	By   directory.Deed `cbor:"2,keyasint"`
	End  bool           `cbor:"3,keyasint,omitempty"` // else By takes it up
}

// Point adds to the pointers of an office.
type Point struct {
	Office   directory.OfficeCode `cbor:"1,keyasint"`
	Pointers directory.Pointers   `cbor:"2,keyasint"`
}

// Kind returns KindGiveMandate.
func (*GiveMandate) Kind() Kind { return KindGiveMandate }

// Kind returns KindChangeMandate.
func (*ChangeMandate) Kind() Kind { return KindChangeMandate }

// Kind returns KindPoint.
func (*Point) Kind() Kind { return KindPoint }

// Validate checks the mandate by itself.
func (c *GiveMandate) Validate() error {
	if c.Mandate.Ended != (directory.Deed{}) {
		return errors.New("mandate: ended before it is given")
	}
	return errors.Join(c.Mandate.Validate(), c.Mandate.Given.Office.Validate())
}

// Validate checks the code and who asks.
func (c *ChangeMandate) Validate() error {
	if !directory.ValidMandateCode(c.Code) {
		return errors.New("mandate: malformed code")
	}
	return errors.Join(c.By.Validate(), c.By.Office.Validate())
}

// Validate checks office and number.
func (c *Point) Validate() error {
	if n := len(c.Pointers.Tags); n > directory.MaxPointerBatch {
		return fmt.Errorf("%d pointers, at most %d at once", n, directory.MaxPointerBatch)
	}
	return c.Office.Validate()
}
