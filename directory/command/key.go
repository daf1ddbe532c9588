package command

import (
	"errors"
	"fmt"

	"motcua/crypto/digest"
	"motcua/crypto/signed"
	"motcua/directory"
)

// The kinds of keys.
const (
	KindTakeKeys    Kind = 40
	KindVoidToken   Kind = 41
	KindRevokeAgain Kind = 42
)

// TakeKeys has an office's node go on under the keys that it names itself. The old ones stay known: what they signed
// verifies.
type TakeKeys struct {
	Office   directory.OfficeCode     `cbor:"1,keyasint"`
	Rotation directory.SignedRotation `cbor:"2,keyasint"`
}

// VoidToken takes back an enrolment token that nobody has used.
type VoidToken struct {
	Hash digest.Digest `cbor:"1,keyasint"`
}

// Kind returns KindTakeKeys.
func (*TakeKeys) Kind() Kind { return KindTakeKeys }

// Kind returns KindVoidToken.
func (*VoidToken) Kind() Kind { return KindVoidToken }

// maxRotationBody and maxTokenSignature bound what a node signs when it takes other keys, in bytes.
const (
	maxRotationBody   = 8 << 10
	maxTokenSignature = 80
)

// Validate checks form and sizes; the signatures are checked where the old key is.
func (c *TakeKeys) Validate() error {
	s := c.Rotation
	if len(s.Body) > maxRotationBody || len(s.Old.Signature) > signed.SignatureSize ||
		len(s.New.Signature) > signed.SignatureSize || len(s.TLS) > maxTokenSignature {
		return errors.New("rotation: a part is too long")
	}
	r, err := s.Read()
	if err != nil {
		return err
	}
	if r.Office != c.Office {
		return fmt.Errorf("rotation of %s, asked for by %s", r.Office, c.Office)
	}
	return nil
}

// Validate checks the hash.
func (c *VoidToken) Validate() error {
	if c.Hash.IsZero() {
		return errors.New("token: no hash")
	}
	return nil
}

// RevokeAgain repeats a revocation that a recovery has lost. Only a server proposes it, after it has verified an
// edition that shows the revocation.
type RevokeAgain struct {
	Revoke Revoke `cbor:"1,keyasint"`
	At     int64  `cbor:"2,keyasint"` // of the first revocation, Unix seconds
}

// Kind returns KindRevokeAgain.
func (*RevokeAgain) Kind() Kind { return KindRevokeAgain }

// Validate checks the time, the reason and the office.
func (c *RevokeAgain) Validate() error {
	if c.At <= 0 {
		return errors.New("revocation: no time")
	}
	return c.Revoke.Validate()
}
