package command

import (
	"errors"

	"motcua/directory"
)

// KindSetContact is the kind of [SetContact].
const KindSetContact Kind = 24

// SetContact gives an office the address and telephone number that its admin has entered. What is empty stays.
type SetContact struct {
	Office  directory.OfficeCode    `cbor:"1,keyasint"`
	Contact directory.OfficeContact `cbor:"2,keyasint"`
}

// Kind returns KindSetContact.
func (*SetContact) Kind() Kind { return KindSetContact }

// Level returns the level of release 0.8.
func (*SetContact) Level() uint32 { return LevelSafeguards }

// Validate checks form and bounds.
func (c *SetContact) Validate() error {
	if phone := c.Contact.Phone; phone != "" && !directory.IsOfficePhone(phone) {
		return errors.New("contact: no telephone number")
	}
	if len(c.Contact.Address) > directory.MaxOfficeAddress {
		return errors.New("contact: the address is too long")
	}
	return c.Office.Validate()
}
