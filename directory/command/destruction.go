package command

import (
	"errors"
	"fmt"

	"motcua/crypto/signed"
	"motcua/directory"
)

// The kinds of what is destroyed.
const (
	KindFileDestruction Kind = 240
	KindUnpoint         Kind = 241
)

// FileDestruction files a certificate of destruction for all nodes to read, and removes the tracks of its dossiers.
type FileDestruction struct {
	From        directory.OfficeCode `cbor:"1,keyasint"`
	Certificate signed.Record        `cbor:"2,keyasint"`
}

// Unpoint removes pointers of an office.
type Unpoint struct {
	Office directory.OfficeCode `cbor:"1,keyasint"`
	Tags   []directory.Tag      `cbor:"2,keyasint"`
}

// Kind returns KindFileDestruction.
func (*FileDestruction) Kind() Kind { return KindFileDestruction }

// Kind returns KindUnpoint.
func (*Unpoint) Kind() Kind { return KindUnpoint }

// Validate checks the form of the certificate, and that it is the sender's. Nodes check its signature.
func (c *FileDestruction) Validate() error {
	d, err := directory.ReadDestruction(c.Certificate)
	if err == nil && d.Office != c.From {
		err = errors.New("certificate of destruction: it is another office's")
	}
	return err
}

// Validate checks office and number.
func (c *Unpoint) Validate() error {
	if n := len(c.Tags); n > directory.MaxPointerBatch {
		return fmt.Errorf("%d pointers, at most %d at once", n, directory.MaxPointerBatch)
	}
	return c.Office.Validate()
}
