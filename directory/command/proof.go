package command

import (
	"errors"

	"motcua/crypto/digest"
	"motcua/directory"
)

// The kinds of proofs.
const (
	KindProveIdentity Kind = 160
	KindChangeAccess  Kind = 161
	KindRecover       Kind = 162
	KindIndexContacts Kind = 163
)

// ProveIdentity gives an account a proved number and name. Every other account loses that number. A desk officer asks
// for it who has seen the card, or the owner whom the national identity has signed in at the office.
type ProveIdentity struct {
	ID       directory.AccountID `cbor:"1,keyasint"`
	By       By                  `cbor:"2,keyasint"`
	Way      directory.Way       `cbor:"3,keyasint"`
	Identity string              `cbor:"4,keyasint"`
	Name     string              `cbor:"5,keyasint"`
	// Seen is when the card was seen, in Unix seconds, for a proof that waited for the line. A later proof stands.
	Seen int64 `cbor:"6,keyasint,omitempty"`
	// Reset is the directory.ResetHash of a code that the officer hands over. Until it is used, nothing else opens the
	// account: whoever registered it may be somebody else.
	Reset   digest.Digest `cbor:"7,keyasint,omitzero"`
	Expires int64         `cbor:"8,keyasint,omitempty"`
}

// ChangeAccess confirms a telephone number or an e-mail address, adds a passkey, or removes one. The owner asks for
// it.
type ChangeAccess struct {
	ID      directory.AccountID `cbor:"1,keyasint"`
	By      By                  `cbor:"2,keyasint"`
	Confirm string              `cbor:"3,keyasint,omitempty"` // where the code was sent
	Add     *directory.Factor   `cbor:"4,keyasint,omitempty"`
	Remove  string              `cbor:"5,keyasint,omitempty"`
}

// Recover sets the password of a citizen or business on an office's word.
type Recover struct {
	ID     directory.AccountID  `cbor:"1,keyasint"`
	Office directory.OfficeCode `cbor:"2,keyasint,omitempty"` // the server puts that of the connection
	Way    directory.Way        `cbor:"3,keyasint"`
	// Shown is where the code was sent, or the number that the national identity has named.
	Shown    string `cbor:"4,keyasint"`
	Verifier string `cbor:"5,keyasint"`
}

// IndexContacts enters the next [MaxIndex] accounts of release 0.1 by telephone number and e-mail address.
type IndexContacts struct{}

// Kind returns KindProveIdentity.
func (*ProveIdentity) Kind() Kind { return KindProveIdentity }

// Kind returns KindChangeAccess.
func (*ChangeAccess) Kind() Kind { return KindChangeAccess }

// Kind returns KindRecover.
func (*Recover) Kind() Kind { return KindRecover }

// Kind returns KindIndexContacts.
func (*IndexContacts) Kind() Kind { return KindIndexContacts }

// Asker returns who asks.
func (c *ProveIdentity) Asker() *By { return &c.By }

// Asker returns who asks.
func (c *ChangeAccess) Asker() *By { return &c.By }

// Validate checks way, number and name.
func (c *ProveIdentity) Validate() error {
	if c.Identity == "" || c.Way != directory.ByDesk && c.Way != directory.ByNational && c.Way != directory.ByChip {
		return errors.New("want an identity number that a desk, the national identity or a chip has proved")
	}
	return errors.Join(target(c.ID, c.By), Profile{Name: &c.Name, Identity: &c.Identity}.check())
}

// Validate checks that it is one change.
func (c *ChangeAccess) Validate() error {
	switch {
	case c.Add != nil && c.Add.Kind == directory.WebAuthn && c.Confirm+c.Remove == "":
		return errors.Join(target(c.ID, c.By), c.Add.Validate())
	case c.Add == nil && (c.Confirm == "") != (c.Remove == "") && len(c.Confirm+c.Remove) <= 254:
		return target(c.ID, c.By)
	}
	return errors.New("want one change of a contact or a passkey")
}

// Validate checks office and verifier.
func (c *Recover) Validate() error {
	if c.Shown == "" || len(c.Shown) > 254 || !plain(string(c.Way)) {
		return errors.New("want what the owner has shown, and how")
	}
	return errors.Join(target(c.ID, By{}), c.Office.Validate(), validVerifier(c.Verifier))
}

// Validate has nothing to check.
func (*IndexContacts) Validate() error { return nil }
