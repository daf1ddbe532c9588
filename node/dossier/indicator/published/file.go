package published

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"slices"
	"time"

	"motcua/crypto/cbor"
	"motcua/crypto/digest"
	"motcua/crypto/signed"
	"motcua/directory"
	"motcua/node/base/sorting"
	"motcua/node/dossier"
	"motcua/node/dossier/indicator"
)

// Label is what an office signs a Statement under.
const Label = "motcua month v1"

// Extension is that of the files' names.
const Extension = ".month"

// The bounds of a file.
const (
	MaxSize     = 7 << 20 // bytes
	MaxVersions = 12
	maxList     = 6 << 20 // bytes; the rest is room for the versions that a portal adds
)

const magic = "motcua month 1\n"

// Errors of Read and Open. One for a file of a newer format wraps cbor.ErrNewer.
var (
	ErrForeign = errors.New("this is no file of a month's figures")
	ErrDamaged = errors.New("the file is damaged")
	ErrForged  = errors.New("the office has not signed these figures")
	ErrSums    = errors.New("the office has signed figures that its list does not bear out")
)

// Statement is what an office signs for a month.
type Statement struct {
	Format  uint8                `cbor:"1,keyasint"` // 1
	Office  directory.OfficeCode `cbor:"2,keyasint"`
	Month   Month                `cbor:"3,keyasint"`
	At      int64                `cbor:"4,keyasint"` // when it was signed, Unix milliseconds
	Figures Figures              `cbor:"5,keyasint"`
	List    digest.Digest        `cbor:"6,keyasint"` // of its bytes
}

// Period is the time that is counted. Only an office that has closed signs a month before its end.
func (s Statement) Period() indicator.Period { return s.Month.Period(s.Signed()) }

// Signed is At as a time.
func (s Statement) Signed() time.Time { return time.UnixMilli(s.At).In(directory.Zone) }

// Early tells that the month had not ended when it was signed.
func (s Statement) Early() bool { return directory.DateOf(s.Signed()) <= s.Month.Term().To }

// CutShort tells that the month was signed early by an office that had not closed. It lacks its last days.
func (s Statement) CutShort(o directory.Office) bool { return s.Early() && !s.afterClosing(o) }

func (s Statement) afterClosing(o directory.Office) bool {
	return o.Valid.To != "" && directory.DateOf(s.Signed()) > o.Valid.To
}

// File is one month of one office. An office signs a month again when its dossiers have changed. The last version
// holds, and the earlier ones stay on record.
type File struct {
	Versions []signed.Record `cbor:"1,keyasint"` // of Statement, the earliest first
	List     []byte          `cbor:"2,keyasint"` // that of the last
}

// Draft is a month that is to be signed.
type Draft struct {
	Office   directory.OfficeCode
	Month    Month
	At       time.Time
	Dossiers []Dossier
	Codes    []Run
	Stated   Stated
}

// Sign makes the file of one version. It withholds what is too small.
func (d Draft) Sign(key *signed.Key) (File, error) {
	if len(d.Dossiers) > MaxEntries {
		return File{}, fmt.Errorf("month %s has %d dossiers, at most %d fit a list", d.Month, len(d.Dossiers), MaxEntries)
	}
	s := Statement{Format: 1, Office: d.Office, Month: d.Month, At: d.At.UnixMilli()}
	l := listOf(s, d.Dossiers, d.Codes)
	if s.Figures = l.figures(); !s.Figures.Withheld {
		s.Figures.Stated = d.Stated.published()
	}
	return sign(key, s, l)
}

func sign(key *signed.Key, s Statement, l List) (f File, err error) {
	if f.List, err = cbor.Marshal(l); err != nil {
		return f, err
	}
	s.List = digest.Of(f.List)
	body, err := cbor.Marshal(s)
	if err != nil {
		return f, err
	}
	r, err := signed.SignOne(key, Label, body)
	f.Versions = []signed.Record{r}
	return f, err
}

// Encode returns the bytes of the file.
func (f File) Encode() ([]byte, error) { return cbor.Append([]byte(magic), f) }

// Is tells whether bytes begin as such a file does, of whatever format.
func Is(b []byte) bool { return bytes.HasPrefix(b, []byte(magic[:len(magic)-2])) }

// Read reads what Encode returns. It takes bytes from strangers, and verifies nothing.
func Read(b []byte) (f File, err error) {
	body, ok := bytes.CutPrefix(b, []byte(magic))
	switch {
	case !Is(b):
		return f, ErrForeign
	case !ok && len(b) >= len(magic):
		return f, cbor.ErrNewer
	case !ok || len(b) > MaxSize || cbor.Dense(body):
		return f, ErrDamaged
	}
	if err := cbor.Unmarshal(body, &f); err != nil {
		return File{}, fmt.Errorf("%w: %w", ErrDamaged, err)
	}
	if len(f.Versions) == 0 || len(f.Versions) > MaxVersions {
		return File{}, fmt.Errorf("%w: it has %d versions", ErrDamaged, len(f.Versions))
	}
	if len(f.List) > maxList {
		return File{}, fmt.Errorf("%w: its list has %d bytes", ErrDamaged, len(f.List))
	}
	return f, nil
}

// Version is a statement that its office has signed.
type Version struct {
	Statement
	ID     digest.Digest
	Signer digest.Digest // ID of the key
}

// compare orders versions by their time. The id decides between two of one moment, so all portals agree.
func (v Version) compare(o Version) int {
	return cmp.Or(cmp.Compare(v.At, o.At), bytes.Compare(v.ID[:], o.ID[:]))
}

// Book is a file that was verified: the office has signed every version, and the list bears out the last.
type Book struct {
	Version           // the last
	Earlier []Version // the earliest first
	file    File
	list    List
}

// File returns what the book was read from.
func (b *Book) File() File { return b.file }

// Open verifies a file by the keys that the offices had.
func (f File) Open(keyOf dossier.KeyOf) (*Book, error) {
	if len(f.Versions) == 0 {
		return nil, ErrDamaged
	}
	b := &Book{file: f}
	for i, r := range f.Versions {
		v, err := openVersion(r, keyOf)
		if err != nil {
			return nil, err
		}
		if i > 0 {
			if v.Office != b.Office || v.Month != b.Month || v.compare(b.Version) <= 0 {
				return nil, fmt.Errorf("%w: its versions are not of one month, or out of order", ErrDamaged)
			}
			b.Earlier = append(b.Earlier, b.Version)
		}
		b.Version = v
	}
	if digest.Of(f.List) != b.List {
		return nil, fmt.Errorf("%w: the list is not the one that was signed", ErrDamaged)
	}
	if err := b.readList(); err != nil {
		return nil, fmt.Errorf("%w: %w", ErrSums, err)
	}
	return b, nil
}

func openVersion(r signed.Record, keyOf dossier.KeyOf) (Version, error) {
	v := Version{ID: r.ID(), Signer: r.Signer}
	if err := cbor.UnmarshalVersioned(r.Body, &v.Statement, 1); err != nil {
		return v, fmt.Errorf("%w: %w", ErrDamaged, err)
	}
	if v.Format != 1 || v.Office.Validate() != nil || !v.Month.valid() || v.At > dossier.MaxAt ||
		v.At < v.Month.Term().From.Time().UnixMilli() {
		return v, fmt.Errorf("%w: it names no office, month or time", ErrDamaged)
	}
	key, err := keyOf(string(v.Office), v.At, r.Signer)
	if err == nil {
		err = r.Verify(key, Label)
	}
	if err != nil {
		return v, fmt.Errorf("%w: %w", ErrForged, err)
	}
	if !v.Figures.possible() {
		return v, fmt.Errorf("%w: they do not add up", ErrSums)
	}
	return v, nil
}

// readList counts the list, and compares it with the figures.
func (b *Book) readList() error {
	if err := cbor.Unmarshal(b.file.List, &b.list); err != nil {
		return err
	}
	if err := b.list.validate(b.Month); err != nil {
		return err
	}
	counted := b.list.figures()
	counted.Stated = b.Figures.Stated
	said := b.Figures.Columns()
	for i, c := range counted.Columns() {
		if c != said[i] {
			return fmt.Errorf("%s is %d, and the list has %d", c.Name, said[i].N, c.N)
		}
	}
	return nil
}

// Merge returns the book with the versions of both, which must be of one office and month. Of more than MaxVersions it
// keeps the first and the last ones.
func (b *Book) Merge(o *Book) *Book {
	records := map[digest.Digest]signed.Record{}
	for _, r := range slices.Concat(o.file.Versions, b.file.Versions) {
		records[r.ID()] = r
	}
	all := slices.Concat(b.Versions(), o.Versions())
	sorting.SortFunc(all, Version.compare)
	all = slices.CompactFunc(all, func(x, y Version) bool { return x.ID == y.ID })
	all = slices.Delete(all, 1, 1+max(0, len(all)-MaxVersions))
	out := *b
	if o.compare(b.Version) > 0 {
		out = *o
	}
	out.Earlier, out.file.Versions = all[:len(all)-1], nil
	for _, v := range all {
		out.file.Versions = append(out.file.Versions, records[v.ID])
	}
	return &out
}

// Versions returns all versions, the earliest first.
func (b *Book) Versions() []Version { return append(slices.Clip(b.Earlier), b.Version) }
