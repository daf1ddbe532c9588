// Package damage defines damage reports: what a node knows to be lost or damaged. The code that finds damage records
// it in the store (store.Tx.NoteDamage), and records its repair too. The desk, `node status` and `node doctor` show
// the reports.
package damage

import (
	"fmt"
	"slices"
	"time"
)

// Kind says what is lost or damaged. Append only; a number is never used again.
type Kind uint8

// The kinds.
const (
	OldCopy   Kind = 1 // the data are an older copy of themselves; Key is a submission code, or empty for the whole
	Events    Kind = 2 // events or the submission of a chain cannot be read
	Paper     Kind = 3 // a sealed file is missing or damaged
	Signature Kind = 4 // a signature of a stored record does not verify
	Code      Kind = 5 // a code was given to two dossiers
	Record    Kind = 6 // a stored value outside the chains cannot be read: a receipt, a parcel, a draft
	Database  Kind = 7 // a file of the database is damaged; while this is open, it is not known what it has lost
	// Conflict is a record that this node and its later backup have both changed. Key names it in English, and Detail
	// in Vietnamese.
	Conflict Kind = 8
)

// names are those of the kinds in JSON, flags and addresses.
var names = []string{"old-copy", "events", "paper", "signature", "code", "record", "database", "conflict"}

// Kinds returns all kinds.
func Kinds() (all []Kind) {
	for i := range names {
		all = append(all, Kind(i+1))
	}
	return all
}

func (k Kind) String() string {
	if k == 0 || int(k) > len(names) {
		return fmt.Sprintf("kind-%d", uint8(k))
	}
	return names[k-1]
}

// MarshalText writes the name of a kind.
func (k Kind) MarshalText() ([]byte, error) { return []byte(k.String()), nil }

// UnmarshalText reads the name of a kind.
func (k *Kind) UnmarshalText(name []byte) error {
	i := slices.Index(names, string(name))
	if i < 0 {
		return fmt.Errorf("%q is no kind of damage: choose one of %v", name, names)
	}
	*k = Kind(i + 1)
	return nil
}

// MaxNoted bounds the damages of one kind that a node keeps.
const MaxNoted = 1000

// Damage is one thing that is lost or damaged.
type Damage struct {
	Kind    Kind
	Key     string    // the chain, the paper or the file: with Kind, the identity
	Code    string    // of the dossier concerned, empty if unknown
	Since   time.Time // when it was first found
	Mended  time.Time // when it was whole again, zero while it is not
	Detail  string    // for the technician: an error, a path; never personal data
	Settled Settlement
	After   time.Time // of an old copy: what was done after it may be missing; zero if unknown
}

// Settlement is an admin's word that the office has dealt with a damage that cannot be mended.
type Settlement struct {
	At     time.Time `json:"at"`
	By     string    `json:"by,omitempty"` // the admin's name; empty for a command typed at the machine
	Reason string    `json:"reason"`
}

// State is how a damage stands.
type State string

// The states.
const (
	Open    State = "open"
	Settled State = "settled"
	Mended  State = "mended"
)

// Open tells whether the damage is still there, settled or not.
func (d Damage) Open() bool { return d.Mended.IsZero() }

// State tells how the damage stands.
func (d Damage) State() State {
	switch {
	case !d.Open():
		return Mended
	case !d.Settled.At.IsZero():
		return Settled
	}
	return Open
}
