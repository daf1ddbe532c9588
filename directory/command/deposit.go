package command

import "fmt"

// KindDeposit is the kind of [Deposit].
const KindDeposit Kind = 232

// MaxDeposit bounds the value of a deposit that servers of every level take, in bytes.
const MaxDeposit = 4 << 10

// From levelLargeDeposits on, a value has up to maxLargeDeposit bytes.
const (
	levelLargeDeposits = 10
	maxLargeDeposit    = 240 << 10
)

// Deposit keeps a value that all servers need and no edition shows, in place of any of that name.
type Deposit struct {
	Name  string `cbor:"1,keyasint"`
	Value []byte `cbor:"2,keyasint"`
}

// Kind returns KindDeposit.
func (*Deposit) Kind() Kind { return KindDeposit }

// Level is that of annexes, which refer to deposits, unless the value is large.
func (c *Deposit) Level() uint32 {
	if len(c.Value) > MaxDeposit {
		return levelLargeDeposits
	}
	return LevelAnnex
}

// Validate checks the sizes.
func (c *Deposit) Validate() error {
	if c.Name == "" || len(c.Name) > 1024 || len(c.Value) == 0 || len(c.Value) > maxLargeDeposit {
		return fmt.Errorf("deposit: want a name of 1 to 1024 bytes and a value of 1 to %d", maxLargeDeposit)
	}
	return nil
}
