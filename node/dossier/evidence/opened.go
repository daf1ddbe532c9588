package evidence

import (
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/edition"
	"motcua/node/dossier"
)

// Tables are a verified edition, for who checks further records of the province by it.
type Tables struct {
	Edition  *edition.Edition
	keys     keys
	province directory.Fingerprint
	earlier  *edition.Edition // see Tables.After
}

// OpenTables verifies an edition, from the province's charter on. The bytes are as edition.Receive reads them.
func OpenTables(c directory.Charter, b []byte) (Tables, error) {
	k, err := openKeys(c, b)
	return Tables{Edition: k.edition, keys: k, province: c.Fingerprint()}, err
}

// After returns the tables for files that were made with an earlier edition: its versions may have retired since.
func (t Tables) After(earlier Tables) Tables {
	t.earlier = earlier.Edition
	return t
}

// Check is [Evidence.Check] by these tables, whatever edition the evidence has. Many files then share the work of
// verifying one edition. The report takes the tables' province for the one that the reader means.
func (t Tables) Check(e *Evidence) (Report, error) {
	c := newChecker(e)
	if err := c.province(&t.province); err != nil || len(c.r.Faults) > 0 {
		return c.r, err
	}
	c.use(t.keys, t.earlier)
	err := c.rest()
	return c.r, err
}

// KeyOf returns the keys that the offices had.
func (t Tables) KeyOf() dossier.KeyOf { return t.keys.of }

// Revoked is when a key was revoked, zero if it was not.
func (t Tables) Revoked(signer digest.Digest) time.Time { return t.keys.revoked(signer) }

// Office finds an office by its code.
func (t Tables) Office(code directory.OfficeCode) (directory.Office, bool) {
	return t.keys.office(code)
}

// Opened is a file with what its check has verified. Unless the report is good, it has nothing else.
type Opened struct {
	Report Report
	Tables
	Root []dossier.Signed // none in a slim proof, or for a submission
}

// Open is Check for a reader who goes on with the events.
func (e *Evidence) Open(known Known) (Opened, error) {
	c := newChecker(e)
	if err := c.check(known); err != nil || !c.r.Good {
		return Opened{Report: c.r}, err
	}
	return Opened{c.r, Tables{Edition: c.keys.edition, keys: c.keys, province: c.r.Fingerprint}, c.root}, nil
}
