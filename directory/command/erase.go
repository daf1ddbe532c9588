package command

import (
	"errors"

	"motcua/directory"
)

// KindEraseAccount is the kind of EraseAccount.
const KindEraseAccount Kind = 51

// EraseAccount closes the account of a citizen or business for good, and deletes its particulars, logins and history.
// Its owner asks for it, or a desk officer who has seen the owner's card.
type EraseAccount struct {
	ID directory.AccountID `cbor:"1,keyasint"`
	By By                  `cbor:"2,keyasint"`
}

// Kind returns KindEraseAccount.
func (*EraseAccount) Kind() Kind { return KindEraseAccount }

// Validate checks how the account and the asker are named.
func (c *EraseAccount) Validate() error {
	if c.By.Actor.Account == "" {
		return errors.New("an account is erased by somebody who has signed in")
	}
	return target(c.ID, c.By)
}

// Asker returns who asks.
func (c *EraseAccount) Asker() *By { return &c.By }
