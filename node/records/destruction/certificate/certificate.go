// Package certificate is the certificate of destruction (biên bản hủy tài liệu): its signed file, and the check of
// one. It is pure.
//
// An office signs one [Statement] for each list that it has carried out. The file has that statement, the codes of the
// destroyed dossiers, and the province's keys, so anybody can check it without a network. It names no applicant.
//
// It proves what the office has declared, and who approved it. It cannot prove that no copy is left.
package certificate

import (
	"bytes"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"motcua/crypto/cbor"
	"motcua/crypto/digest"
	"motcua/crypto/signed"
	"motcua/directory"
	"motcua/node/document/signedqr"
	"motcua/node/dossier/evidence"
)

// Label is what an office signs a Statement under.
const Label = "motcua destruction certificate v1"

// Extension is that of the files' names.
const Extension = ".destruction"

// MaxSize bounds a file, in bytes. A million codes fit.
const MaxSize = 64 << 20

const magic = "motcua destruction 1\n"

// Errors of Check. One for a file of a newer format wraps cbor.ErrNewer.
var (
	ErrDamaged  = errors.New("the certificate is damaged")
	ErrForged   = errors.New("the office has not signed this certificate")
	ErrProvince = errors.New("the certificate is of another province")
)

// Statement is what an office signs. Times are Unix milliseconds. Keys are append only.
type Statement struct {
	Format    uint8                `cbor:"1,keyasint" json:"-"` // 1
	Office    directory.OfficeCode `cbor:"2,keyasint" json:"office"`
	Number    string               `cbor:"3,keyasint" json:"number"`   // of the list
	Decision  string               `cbor:"4,keyasint" json:"decision"` // as an approver has entered it
	Proposer  Person               `cbor:"5,keyasint" json:"proposer"`
	Approvers []Person             `cbor:"6,keyasint" json:"approvers"`
	Begun     int64                `cbor:"7,keyasint" json:"begun"`
	At        int64                `cbor:"8,keyasint" json:"at"` // when it ended, and was signed
	Parts     []Part               `cbor:"9,keyasint" json:"parts"`
	Codes     digest.Digest        `cbor:"10,keyasint" json:"-"` // of their text in the file
}

// Person is who did something, and when.
type Person struct {
	Name string `cbor:"1,keyasint" json:"name"`
	At   int64  `cbor:"2,keyasint" json:"at"`
}

// Part is the dossiers of one class and year, or one year of a book.
type Part struct {
	Title     directory.Text `cbor:"1,keyasint" json:"class"`
	Book      string         `cbor:"2,keyasint,omitempty" json:"book,omitempty"` // "" for dossiers
	Year      int            `cbor:"3,keyasint" json:"year"`
	Years     int            `cbor:"4,keyasint,omitempty" json:"years,omitempty"` // for which it was kept
	Days      int            `cbor:"5,keyasint,omitempty" json:"days,omitempty"`
	Basis     string         `cbor:"6,keyasint" json:"basis"`
	Listed    int            `cbor:"7,keyasint" json:"listed"`
	Destroyed int            `cbor:"8,keyasint" json:"destroyed"`
}

// codesText has a line for each part, with a tab between its codes.
func codesText(codes [][]string) []byte {
	var b bytes.Buffer
	for _, part := range codes {
		b.WriteString(strings.Join(part, "\t") + "\n")
	}
	return b.Bytes()
}

// Sign signs a statement with the codes of each of its parts.
func (s Statement) Sign(key *signed.Key, codes [][]string) (signed.Record, error) {
	s.Format, s.Codes = 1, digest.Of(codesText(codes))
	body, err := cbor.Marshal(s)
	if err != nil {
		return signed.Record{}, err
	}
	return signed.SignOne(key, Label, body)
}

type file struct {
	Charter directory.Charter `cbor:"1,keyasint"`
	Edition []byte            `cbor:"2,keyasint"`
	Signed  signed.Record     `cbor:"3,keyasint"`
	Codes   []byte            `cbor:"4,keyasint"`
}

// Encode makes the file of a signed statement. The edition is as edition.Receive reads it.
func Encode(charter directory.Charter, edition []byte, signed signed.Record, codes [][]string) ([]byte, error) {
	return cbor.Append([]byte(magic), file{charter, edition, signed, codesText(codes)})
}

// Is tells whether bytes begin as such a file does, of whatever format.
func Is(b []byte) bool { return bytes.HasPrefix(b, []byte(magic[:len(magic)-2])) }

// Report is a certificate that was verified.
type Report struct {
	Statement
	OfficeName directory.Text `json:"office_name"`
	Dossiers   []string       `json:"dossiers"` // the codes of those that were destroyed
	// Province is the fingerprint of the keys. Unless it is Pinned by the reader, the file vouches for itself.
	Province string `json:"province"`
	Pinned   bool   `json:"pinned"`
	// Revoked is when the office's key was revoked, zero if it was not. Whoever has stolen a key can sign any date.
	Revoked time.Time `json:"key_revoked,omitzero"`
}

// Check verifies a file. It takes bytes from strangers.
func Check(b []byte, known evidence.Known) (Report, error) {
	f, r, err := read(b)
	if err != nil {
		return Report{}, err
	}
	province := f.Charter.Fingerprint()
	if r.Province, r.Pinned = province.String(), known.Province != nil; r.Pinned && province != *known.Province {
		return Report{}, ErrProvince
	}
	tables, err := f.tables(known.Edition)
	if err != nil {
		return Report{}, err
	}
	key, err := tables.KeyOf()(string(r.Office), r.At, f.Signed.Signer)
	if err == nil {
		err = f.Signed.Verify(key, Label)
	}
	if err != nil {
		return Report{}, fmt.Errorf("%w: %w", ErrForged, err)
	}
	if digest.Of(f.Codes) != r.Codes {
		return Report{}, fmt.Errorf("%w: the codes are not those that were signed", ErrForged)
	}
	office, _ := tables.Office(r.Office)
	r.OfficeName, r.Revoked = office.NameOn(directory.DateOf(time.UnixMilli(r.At))), tables.Revoked(f.Signed.Signer)
	r.Dossiers = slices.AppendSeq([]string{}, strings.FieldsSeq(string(f.Codes)))
	return r, nil
}

func read(b []byte) (f file, r Report, err error) {
	body, ok := bytes.CutPrefix(b, []byte(magic))
	switch {
	case !ok && Is(b) && len(b) >= len(magic):
		return f, r, cbor.ErrNewer
	case !ok || len(b) > MaxSize || cbor.Dense(body):
		return f, r, ErrDamaged
	}
	if err = cbor.Unmarshal(body, &f); err == nil {
		err = cbor.UnmarshalVersioned(f.Signed.Body, &r.Statement, 1)
	}
	if err != nil {
		return f, r, fmt.Errorf("%w: %w", ErrDamaged, err)
	}
	return f, r, nil
}

// tables opens the file's edition, or the reader's where that is later.
func (f file) tables(known []byte) (evidence.Tables, error) {
	own, err := evidence.OpenTables(f.Charter, f.Edition)
	if err != nil {
		return own, fmt.Errorf("%w: %w", ErrForged, err)
	}
	if keys, ok := signedqr.ReadKeyFile(known); ok {
		known = keys.Edition
	}
	if len(known) == 0 {
		return own, nil
	}
	later, err := evidence.OpenTables(f.Charter, known)
	if err != nil {
		return own, fmt.Errorf("%w: the edition beside it: %w", ErrProvince, err)
	}
	if later.Edition.Number > own.Edition.Number {
		return later, nil
	}
	return own, nil
}
