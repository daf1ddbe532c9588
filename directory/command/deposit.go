package command

import "fmt"

// KindDeposit is the kind of [Deposit].
const KindDeposit Kind = 232

// maxDeposit bounds the value of a deposit, in bytes.
const maxDeposit = 240 << 10

// Deposit keeps a value that all servers need and no edition shows, in place of any of that name.
type Deposit struct {
	Name  string `cbor:"1,keyasint"`
	Value []byte `cbor:"2,keyasint"`
}

// Kind returns KindDeposit.
func (*Deposit) Kind() Kind { return KindDeposit }

// Validate checks the sizes.
func (c *Deposit) Validate() error {
	if c.Name == "" || len(c.Name) > 1024 || len(c.Value) == 0 || len(c.Value) > maxDeposit {
		return fmt.Errorf("deposit: want a name of 1 to 1024 bytes and a value of 1 to %d", maxDeposit)
	}
	return nil
}
