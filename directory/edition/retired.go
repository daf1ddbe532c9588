package edition

import (
	"cmp"
	"fmt"
	"slices"

	"motcua/crypto/cbor"
	"motcua/crypto/digest"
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

// RetiredList names the retired rows of one code, in the order in which they retired. It holds the last of them.
// The others are in a row of their own, which has retired too: so a list does not grow with the years.
type RetiredList struct {
	_    struct{} `cbor:",toarray"`
	Code string
	Last cbor.Raw // []RetiredRow. Few lists are ever read, so they stay encoded.
	// Earlier is the digest of the [EarlierRow] that holds the others, zero if there are none.
	Earlier digest.Digest
	UpTo    uint32 // the highest version among the others
}

// EarlierRow returns the bytes of the row that holds the earlier part of a list.
func EarlierRow(code string, rows []RetiredRow) ([]byte, error) {
	body, err := cbor.Marshal(rows)
	if err != nil {
		return nil, err
	}
	return cbor.Marshal(directory.Procedure{Code: code, Form: body})
}

// Rows returns what the list names. Find returns the retired row of a digest; it may be nil. Whole is false if the
// earlier part is not found.
func (l RetiredList) Rows(find func(digest.Digest) (directory.Procedure, bool)) (rows []RetiredRow, whole bool) {
	var last []RetiredRow
	if l.Code != "" && cbor.UnmarshalKept(l.Last, &last) != nil {
		return nil, false
	}
	if l.Earlier.IsZero() || find == nil {
		return last, l.Earlier.IsZero()
	}

	earlier, found := find(l.Earlier)
	if !found || cbor.UnmarshalKept(earlier.Form, &rows) != nil {
		return last, false
	}
	return append(rows, last...), true
}

// Retired names every row that has left the editions, so a signed edition proves such a row, whoever brings it.
// A row stays in the last part of its list for a year. A node that has had any edition of that year can therefore make
// the earlier part itself, and needs nobody to renew its proofs. The zero value names none.
type Retired struct {
	// Day is when rows last retired. From that day on, none of them is in force.
	Day   directory.Date `cbor:"1,keyasint"`
	Lists []RetiredList  `cbor:"2,keyasint"` // in the order of their codes
}

// Row returns the row in which the lists travel. Readers that do not know it take it for a table.
func (r Retired) Row() (directory.Procedure, error) {
	body, err := cbor.Marshal(r)
	return directory.Procedure{Code: retiredCode, Valid: directory.Period{To: beforeAll}, Form: body}, err
}

// CutRetired parts the procedures of an edition into the lists of what has retired, and the other rows.
func CutRetired(all []directory.Procedure) (r Retired, rows []directory.Procedure, err error) {
	last := len(all) - 1
	if last < 0 || all[last].Code != retiredCode {
		return r, all, nil
	}

	if err := cbor.UnmarshalKept(all[last].Form, &r); err != nil {
		return Retired{}, nil, fmt.Errorf("read retired versions: %w", err)
	}
	return r, slices.Clip(all[:last]), nil
}

// Of returns the list of a code, zero if nothing of it has retired.
func (r Retired) Of(code string) RetiredList {
	byCode := func(l RetiredList, code string) int { return cmp.Compare(l.Code, code) }
	if i, found := slices.BinarySearchFunc(r.Lists, code, byCode); found {
		return r.Lists[i]
	}
	return RetiredList{}
}

// Open decodes the bytes of a retired row, or of the earlier part of a list. It is false unless the lists name exactly
// these bytes. Find is as for [RetiredList.Rows].
func (r Retired) Open(
	b []byte, find func(digest.Digest) (directory.Procedure, bool),
) (row directory.Procedure, named bool) {
	if cbor.Dense(b) || cbor.UnmarshalKept(b, &row) != nil {
		return directory.Procedure{}, false
	}

	id, list := digest.Of(b), r.Of(row.Code)
	names := func(rows []RetiredRow, _ bool) bool {
		return slices.ContainsFunc(rows, func(retired RetiredRow) bool { return retired.Digest == id })
	}
	if id == list.Earlier || names(list.Rows(nil)) || names(list.Rows(find)) {
		return row, true
	}
	return directory.Procedure{}, false
}
