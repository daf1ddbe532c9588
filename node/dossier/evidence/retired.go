package evidence

import (
	"bytes"
	"errors"
	"slices"

	"motcua/crypto/cbor"
	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/edition"
)

// maxRetired bounds the retired rows of a file.
const maxRetired = 8

var errNotRetired = errors.New("it carries a version of a procedure that the edition does not name")

// withRetired returns the keys with an edition that also has the retired rows which a file carries, and the rows of an
// earlier edition, which may have retired since. So all checks find a version in one place. Earlier may be nil.
func (k keys) withRetired(carried [][]byte, earlier *edition.Edition) (keys, error) {
	if len(carried) > maxRetired {
		return k, errNotRetired
	}

	var rows []directory.Procedure
	for _, b := range carried {
		row, proven := provenBy(k.edition, b, carried)
		if !proven && earlier != nil {
			row, proven = provenBy(earlier, b, carried)
		}
		if !proven {
			return k, errNotRetired
		}
		if isListPart := row.Version == 0 && row.Valid == (directory.Period{}); !isListPart {
			rows = append(rows, row)
		}
	}
	if earlier != nil {
		rows = append(rows, goneSince(earlier, k.edition)...)
	}
	if len(rows) == 0 {
		return k, nil
	}

	whole := *k.edition // others may share it
	whole.Procedures = slices.Concat(rows, k.edition.Procedures)
	k.edition = &whole
	return k, nil
}

// provenBy decodes a carried row, if an edition names it as retired, or still has it.
func provenBy(e *edition.Edition, b []byte, carried [][]byte) (row directory.Procedure, proven bool) {
	retired, present, err := edition.CutRetired(e.Procedures)
	if err != nil {
		return row, false
	}

	find := func(id digest.Digest) (found directory.Procedure, ok bool) {
		i := slices.IndexFunc(carried, func(other []byte) bool { return digest.Of(other) == id })
		ok = i >= 0 && cbor.UnmarshalKept(carried[i], &found) == nil
		return found, ok
	}
	if row, named := retired.Open(b, find); named {
		return row, true
	}

	if cbor.Dense(b) || cbor.UnmarshalKept(b, &row) != nil {
		return row, false
	}
	return row, slices.ContainsFunc(present, func(p directory.Procedure) bool {
		if p.Code != row.Code {
			return false
		}
		encoded, err := cbor.Marshal(p)
		return err == nil && bytes.Equal(encoded, b)
	})
}

// goneSince returns the versions and dated tables of an edition that a later one does not hold.
func goneSince(earlier, later *edition.Edition) (rows []directory.Procedure) {
	type name struct {
		code    string
		version uint32
		from    directory.Date
	}
	held := map[name]bool{}
	for i := range later.Procedures {
		p := &later.Procedures[i]
		held[name{p.Code, p.Version, p.Valid.From}] = true
	}

	for i := range earlier.Procedures {
		if p := &earlier.Procedures[i]; !held[name{p.Code, p.Version, p.Valid.From}] {
			rows = append(rows, *p)
		}
	}
	return rows
}
