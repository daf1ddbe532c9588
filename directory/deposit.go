package directory

import "crypto/subtle"

// Deposit is an encrypted fact that an office leaves with the directory, in case it loses data. Only that office gets
// it back. A deposit never changes, so a node that runs on an old disk cannot overwrite one that it has forgotten.
type Deposit struct {
	ID        Tag    `cbor:"1,keyasint"` // random
	Encrypted []byte `cbor:"2,keyasint"`
}

// The bounds of deposits.
const (
	MinDeposit      = 256      // bytes of one
	MaxDeposit      = 32 << 10 // bytes of one
	MaxDeposited    = 32 << 20 // bytes of all of one office
	MaxDepositBatch = 100      // deposits that one change adds or removes
)

// DepositChange adds deposits of an office, and removes others. A repeat changes nothing.
type DepositChange struct {
	Add    []Deposit `cbor:"1,keyasint,omitempty"`
	Remove []Tag     `cbor:"2,keyasint,omitempty"`
}

// DepositSum is the exclusive or of the ids in a set of deposits.
type DepositSum Tag

// Toggle adds an id to the sum, or takes it out.
func (s *DepositSum) Toggle(id Tag) { subtle.XORBytes(s[:], s[:], id[:]) }

// DepositQuery asks for a page of the caller's deposits, in the order of their ids.
type DepositQuery struct {
	Known DepositSum `cbor:"1,keyasint"` // of those that the caller has
	After Tag        `cbor:"2,keyasint"` // the last id of the page before, zero for the first page
}

// DepositPage answers a [DepositQuery]. The last page is empty.
type DepositPage struct {
	Same     bool      `cbor:"1,keyasint,omitempty"` // the directory has just the known ones, and lists none
	Deposits []Deposit `cbor:"2,keyasint,omitempty"`
}
