package directory

import (
	"errors"
	"fmt"

	"motcua/crypto/cbor"
	"motcua/crypto/digest"
	"motcua/crypto/signed"
)

// Destruction is the body of a certificate of destruction: an office has destroyed these dossiers, and every machine
// is to destroy its copies. It names no applicant. Keys are append only; times are Unix milliseconds.
type Destruction struct {
	Office OfficeCode  `cbor:"1,keyasint"`
	At     int64       `cbor:"2,keyasint"`
	Items  []Destroyed `cbor:"3,keyasint"`

	// The decision.
	Number    string   `cbor:"4,keyasint"`
	Basis     string   `cbor:"5,keyasint,omitempty"`
	Proposer  string   `cbor:"6,keyasint,omitempty"`
	Approvers []string `cbor:"7,keyasint,omitempty"`
	Decided   int64    `cbor:"8,keyasint,omitempty"`
}

// Destroyed is a dossier in a certificate.
type Destroyed struct {
	Chain digest.Digest `cbor:"1,keyasint" json:"chain"`
	// Code and Alias are as in its [Track].
	Code  string `cbor:"2,keyasint" json:"code"`
	Alias string `cbor:"3,keyasint,omitempty" json:"alias,omitempty"`
}

// DestructionLabel is what a certificate is signed as.
const DestructionLabel = "motcua destruction v1"

// The bounds of a certificate.
const (
	MaxDestroyed   = 500
	MaxDestruction = 96 << 10 // bytes of its body
)

// ReadDestruction reads the body of a certificate. It does not verify the signature.
func ReadDestruction(r signed.Record) (d Destruction, err error) {
	if len(r.Body) > MaxDestruction || len(r.Signature) > signed.SignatureSize || len(r.Path) > 0 {
		return d, fmt.Errorf("certificate of destruction: too large: %w", cbor.ErrMalformed)
	}
	if err := cbor.Unmarshal(r.Body, &d); err != nil {
		return d, fmt.Errorf("certificate of destruction: %w", err)
	}
	if d.Number == "" || d.At <= 0 || len(d.Items) == 0 || len(d.Items) > MaxDestroyed {
		err = fmt.Errorf("certificate of destruction: want a number, a time and 1 to %d dossiers: %w",
			MaxDestroyed, cbor.ErrMalformed)
	}
	return d, errors.Join(err, d.Office.Validate())
}

// DestructionPage is a part of the province's certificates, in the order in which they were filed.
type DestructionPage struct {
	Certificates []signed.Record `cbor:"1,keyasint,omitempty"`
	Filed        uint64          `cbor:"2,keyasint,omitempty"` // how many there are in all
}
