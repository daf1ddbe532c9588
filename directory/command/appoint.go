package command

import (
	"errors"

	"motcua/directory"
)

// KindAppoint is the kind of Appoint.
const KindAppoint Kind = 101

// The lines of an account's history about a role that is not given yet.
const (
	ActProposed directory.Act = "role_proposed"
	ActDeclined directory.Act = "role_declined" // or withdrawn
)

// Appoint is one step with the role of a signatory, at the asker's office. An admin proposes the role, and ends it.
// A signatory confirms the proposal. Either can decline it.
type Appoint struct {
	ID directory.AccountID `cbor:"1,keyasint"`
	By By                  `cbor:"2,keyasint"`
	// Act is ActProposed, ActDeclined, directory.ActGranted to confirm, or directory.ActUngranted to end the role.
	Act directory.Act `cbor:"3,keyasint"`
	// Grant is named in every step, so that nobody confirms another than the one that they saw.
	Grant  directory.Grant `cbor:"4,keyasint"`
	Reason string          `cbor:"5,keyasint"`
}

// Kind returns KindAppoint.
func (*Appoint) Kind() Kind { return KindAppoint }

// Validate checks the account's id, the grant and the reason.
func (c *Appoint) Validate() error {
	return errors.Join(target(c.ID, c.By), c.Grant.Validate(), validReason(c.Reason))
}

// Asker returns who asks.
func (c *Appoint) Asker() *By { return &c.By }

// Appointment is the latest proposal to make one account a signatory of an office.
type Appointment struct {
	Proposal directory.Proposal  `cbor:"1,keyasint"`
	Account  directory.AccountID `cbor:"2,keyasint"`
	Grant    directory.Grant     `cbor:"3,keyasint"`
	// Confirmers may confirm it while it waits. They are not stored.
	Confirmers []directory.AccountID `cbor:"4,keyasint,omitempty"`
}
