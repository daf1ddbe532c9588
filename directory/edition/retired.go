package edition

import (
	"cmp"
	"fmt"
	"slices"

	"motcua/crypto/digest"
	"motcua/crypto/wire"
	"motcua/directory"
)

// retiredCode is that of the row which lists the retired rows. No published table can have a hyphen in its name.
const retiredCode = annexPrefix + "retired-rows"

// RetiredRow names a version of a procedure, or a dated table, that has left the editions.
type RetiredRow struct {
	_       struct{} `cbor:",toarray"`
	Version uint32   // 0 for a table
	Valid   directory.Period
	Digest  digest.Digest // of the row's bytes, as they stood in editions
}

// Is tells whether a row of the same code has this one's version, or for a table its first day.
func (r RetiredRow) Is(row *directory.Procedure) bool {
	return r.Version == row.Version && (r.Version > 0 || r.Valid.From == row.Valid.From)
}

// RetiredList is the retired rows of one code.
type RetiredList struct {
	_    struct{} `cbor:",toarray"`
	Code string
	Rows wire.Raw // []RetiredRow, oldest first. Few lists are ever read, so they stay encoded.
}

// Retired names every row that has left the editions. A signed edition thus proves such a row, whoever brings it, and
// a node that holds the row needs nobody to renew that proof. The zero value names none.
type Retired struct {
	// Day is when rows last retired. From that day on, none of them is in force.
	Day   directory.Date `cbor:"1,keyasint"`
	Lists []RetiredList  `cbor:"2,keyasint"` // in the order of their codes
}

// Row returns the row in which the lists travel. Readers that do not know it take it for a table.
func (r Retired) Row() (directory.Procedure, error) {
	body, err := wire.Marshal(r)
	return directory.Procedure{Code: retiredCode, Valid: directory.Period{To: beforeAll}, Form: body}, err
}

// CutRetired parts the procedures of an edition into the lists of what has retired, and the other rows.
func CutRetired(all []directory.Procedure) (r Retired, rows []directory.Procedure, err error) {
	last := len(all) - 1
	if last < 0 || all[last].Code != retiredCode {
		return r, all, nil
	}

	if err := wire.UnmarshalKept(all[last].Form, &r); err != nil {
		return Retired{}, nil, fmt.Errorf("read retired versions: %w", err)
	}
	return r, slices.Clip(all[:last]), nil
}

// Of returns the retired rows of a code, oldest first.
func (r Retired) Of(code string) (rows []RetiredRow) {
	byCode := func(l RetiredList, code string) int { return cmp.Compare(l.Code, code) }
	i, found := slices.BinarySearchFunc(r.Lists, code, byCode)
	if !found || wire.UnmarshalKept(r.Lists[i].Rows, &rows) != nil {
		return nil
	}
	return rows
}

// Open decodes the bytes of a retired row. It is false unless the lists name exactly these bytes.
func (r Retired) Open(b []byte) (row directory.Procedure, named bool) {
	if wire.Dense(b) || wire.UnmarshalKept(b, &row) != nil {
		return directory.Procedure{}, false
	}

	id := digest.Of(b)
	if !slices.ContainsFunc(r.Of(row.Code), func(retired RetiredRow) bool { return retired.Digest == id }) {
		return directory.Procedure{}, false
	}
	return row, true
}
