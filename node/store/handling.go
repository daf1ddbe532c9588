package store

import (
	"cmp"

	"motcua/crypto/digest"
	"motcua/directory"
)

// Handling is the part of a row that no chain has, because it stays in the office. [Rows.Put] leaves it as it is.
type Handling struct {
	Officer directory.AccountID `cbor:"1,keyasint,omitempty"` // to whom the chain is assigned
	News    string              `cbor:"2,keyasint,omitempty"` // what has come in and was not seen yet
	Notes   int                 `cbor:"3,keyasint,omitempty"` // how many notes colleagues have written
	// Proposed and Back are the step whose decision was proposed to the signatory, or was sent back or outdated.
	Proposed string `cbor:"100,keyasint,omitempty"`
	Back     string `cbor:"101,keyasint,omitempty"`
	Reviewed bool   `cbor:"425,keyasint,omitempty"` // the head of division has passed the proposal on
}

// Handle changes the handling of a chain. It fails with ErrNotFound where the chain has no row.
func (rs Rows) Handle(chain digest.Digest, change func(*Handling)) error {
	r, err := rs.Get(chain)
	if err != nil {
		return err
	}
	before := r.Handling
	if change(&r.Handling); r.Handling == before {
		return nil
	}
	return rs.enter(r)
}

// OpinionStep stands in [Handling] for the written opinion of a consulted office, whose chain has no step.
const OpinionStep = "(opinion)"

// Proposed tells whether the decision or memo at hand was proposed to the signatory.
func (r Row) Proposed() bool { return r.isAt(r.Handling.Proposed) }

func (r Row) isAt(step string) bool { return step == cmp.Or(r.Step, OpinionStep) }

// SentBack tells whether the decision at hand waits for its specialist again.
func (r Row) SentBack() bool { return r.isAt(r.Handling.Back) }

// Own tells whether a row is this office's work, present or past.
func (r Row) Own() bool { return !r.Copy || r.Bucket != "" }

// Received is when the office took a chain in hand, or else when it last changed; Unix milliseconds.
func (r Row) Received() int64 { return cmp.Or(r.Accepted, r.Updated) }
