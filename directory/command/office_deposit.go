package command

import (
	"fmt"

	"motcua/directory"
)

// KindChangeDeposits is the kind of [ChangeDeposits].
const KindChangeDeposits Kind = 233

// ChangeDeposits changes the deposits of an office: see [directory.Deposit].
type ChangeDeposits struct {
	Office directory.OfficeCode    `cbor:"1,keyasint"`
	Change directory.DepositChange `cbor:"2,keyasint"`
}

// Kind returns KindChangeDeposits.
func (*ChangeDeposits) Kind() Kind { return KindChangeDeposits }

// Validate checks office, number and sizes.
func (c *ChangeDeposits) Validate() error {
	if n := len(c.Change.Add) + len(c.Change.Remove); n > directory.MaxDepositBatch {
		return fmt.Errorf("%d deposits, at most %d at once", n, directory.MaxDepositBatch)
	}
	for _, d := range c.Change.Add {
		size := len(d.Encrypted)
		if d.ID == (directory.Tag{}) || size < directory.MinDeposit || size > directory.MaxDeposit {
			return fmt.Errorf("deposit: want an id and %d to %d bytes", directory.MinDeposit, directory.MaxDeposit)
		}
	}
	return c.Office.Validate()
}
