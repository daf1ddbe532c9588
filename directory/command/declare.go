package command

import (
	"errors"

	"motcua/crypto/digest"
	"motcua/directory"
)

// The kinds of requests on an office's word.
const (
	KindDeclare    Kind = 164
	KindNoticeSent Kind = 165
	KindUndo       Kind = 166
)

// Declare counts a request about a person against an office's quota. The same request counts once a day.
type Declare struct {
	Office directory.OfficeCode `cbor:"1,keyasint"` // the server puts that of the connection
	Ground directory.Ground     `cbor:"2,keyasint"`
	Person string               `cbor:"3,keyasint"` // an account's id for contacts, else an identity number
}

// NoticeSent deletes a [directory.OwnerNotice].
type NoticeSent struct {
	Office directory.OfficeCode `cbor:"1,keyasint"` // that has sent it
	ID     string               `cbor:"2,keyasint"`
}

// Undo gives an account back the password and the number that it had before a wait began.
type Undo struct {
	Office directory.OfficeCode `cbor:"1,keyasint"` // where the code was typed
	ID     directory.AccountID  `cbor:"2,keyasint"`
	Code   digest.Digest        `cbor:"3,keyasint"` // directory.ResetHash
}

// Kind returns KindDeclare.
func (*Declare) Kind() Kind { return KindDeclare }

// Kind returns KindNoticeSent.
func (*NoticeSent) Kind() Kind { return KindNoticeSent }

// Kind returns KindUndo.
func (*Undo) Kind() Kind { return KindUndo }

// Validate checks that the person is named as the ground demands.
func (c *Declare) Validate() error {
	named := false
	switch c.Ground {
	case directory.ForContacts, directory.ForCode:
		named = plain(c.Person)
	case directory.ForData, directory.ForList, directory.ForPapers:
		named = directory.ValidIdentity(c.Person)
	}
	if !named {
		return errors.New("want a request for contacts, data or documents, and its person")
	}
	return c.Office.Validate()
}

// Validate checks office and id.
func (c *NoticeSent) Validate() error {
	if c.ID == "" || len(c.ID) > 128 {
		return errors.New("malformed id of a notice")
	}
	return c.Office.Validate()
}

// Validate checks office and account.
func (c *Undo) Validate() error { return errors.Join(target(c.ID, By{}), c.Office.Validate()) }
