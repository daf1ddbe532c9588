package erasure

import (
	"fmt"
	"strings"
	"time"

	"motcua/crypto/cbor"
	"motcua/crypto/signed"
	"motcua/directory"
	"motcua/node/store"
	"motcua/node/store/lifecycle"
)

// Decision is the recorded decision that a certificate carries out. People are named as they are printed.
type Decision struct {
	Number, Basis string
	Proposer      string
	Approvers     []string
	Decided       int64 // Unix milliseconds
}

// Item is a dossier in a certificate.
type Item = directory.Destroyed

// Certificate says that an office has destroyed some dossiers. A decision has one for each commit that it took.
type Certificate struct {
	Office string
	At     int64 // Unix milliseconds
	Decision
	Items  []Item
	Record signed.Record // signed as directory.DestructionLabel
}

// ReadCertificate reads a certificate. It does not verify the signature.
func ReadCertificate(r signed.Record) (Certificate, error) {
	d, err := directory.ReadDestruction(r)
	return Certificate{
		Office: string(d.Office), At: d.At, Items: d.Items, Record: r,
		Decision: Decision{d.Number, d.Basis, d.Proposer, d.Approvers, d.Decided},
	}, err
}

func (c *Certificate) sign(key *signed.Key) error {
	body, err := cbor.Marshal(directory.Destruction{
		Office: directory.OfficeCode(c.Office), At: c.At, Items: c.Items,
		Number: c.Number, Basis: c.Basis, Proposer: c.Proposer, Approvers: c.Approvers, Decided: c.Decided,
	})
	if err != nil {
		return err
	}
	if c.Record, err = signed.SignOne(key, directory.DestructionLabel, body); err == nil {
		_, err = directory.ReadDestruction(c.Record) // what nobody would take destroys nothing here either
	}
	return err
}

func (c Certificate) name() string { return fmt.Sprintf("%s\n%015d%s", c.Number, c.At, c.Record.ID()) }

func (c Certificate) grave(item Item) store.Grave {
	return store.Grave{Code: item.Code, At: c.At, Number: c.Number, Office: c.Office}
}

const (
	own     store.Book[signed.Record] = "erasure/certificates" // of this office, by name
	unfiled store.Book[string]        = "erasure/unfiled"      // their names, until the directory has them
	waiting store.Book[signed.Record] = "erasure/waiting"      // of any office, by ID, until nothing of it is left here
)

// Certificates returns those of a decision of this office, the oldest first.
func (e *Eraser) Certificates(number string) (out []Certificate, err error) {
	err = lifecycle.Each(e.Store, own, number+"\n", func(_ string, r signed.Record) (bool, error) {
		c, err := ReadCertificate(r)
		out = append(out, c)
		return true, err
	})
	return out, err
}

// LastDestroyed tells when this office last destroyed a dossier, by the office that gave its code.
func (e *Eraser) LastDestroyed() (map[directory.OfficeCode]time.Time, error) {
	last := map[directory.OfficeCode]time.Time{}
	return last, lifecycle.Each(e.Store, own, "", func(_ string, r signed.Record) (bool, error) {
		c, err := ReadCertificate(r)
		for _, item := range c.Items {
			office, _, _ := strings.Cut(item.Code, "-")
			if at := time.UnixMilli(c.At); at.After(last[directory.OfficeCode(office)]) {
				last[directory.OfficeCode(office)] = at
			}
		}
		return true, err
	})
}
