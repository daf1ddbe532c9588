package evidence

import (
	"bytes"
	"errors"
	"slices"

	"motcua/crypto/wire"
	"motcua/directory"
	"motcua/directory/edition"
)

// maxRetired bounds the retired rows of a file.
const maxRetired = 8

var errNotRetired = errors.New("it carries a version of a procedure that the edition does not name")

// withRetired returns the keys with an edition that also has the retired rows which a file carries, and those of an
// earlier edition that have retired since. So all checks find a version in one place.
func (k keys) withRetired(carried [][]byte, earlier *edition.Edition) (keys, error) {
	retired, present, err := edition.CutRetired(k.edition.Procedures)
	if err != nil {
		return k, err
	}
	if len(carried) > maxRetired {
		return k, errNotRetired
	}

	var rows []directory.Procedure
	for _, b := range carried {
		row, named := retired.Open(b)
		switch {
		case named:
			rows = append(rows, row)
		case !hasRow(present, b) && (earlier == nil || !namesRow(earlier, b)):
			return k, errNotRetired
		}
	}
	if earlier != nil && len(retired.Lists) > 0 {
		rows = append(rows, retiredSince(earlier, retired)...)
	}
	if len(rows) == 0 {
		return k, nil
	}

	whole := *k.edition // others may share it
	whole.Procedures = slices.Concat(rows, k.edition.Procedures)
	k.edition = &whole
	return k, nil
}

// retiredSince returns the rows of an edition that a later one lists as retired.
func retiredSince(earlier *edition.Edition, retired edition.Retired) (rows []directory.Procedure) {
	for i := range earlier.Procedures {
		row := &earlier.Procedures[i]
		if slices.ContainsFunc(retired.Of(row.Code), func(r edition.RetiredRow) bool { return r.Is(row) }) {
			rows = append(rows, *row)
		}
	}
	return rows
}

// namesRow tells whether an edition lists these bytes as retired.
func namesRow(e *edition.Edition, b []byte) bool {
	retired, _, err := edition.CutRetired(e.Procedures)
	_, named := retired.Open(b)
	return err == nil && named
}

// hasRow tells whether these bytes are one of the rows: it has retired only after their edition.
func hasRow(rows []directory.Procedure, b []byte) bool {
	var row directory.Procedure
	if wire.Dense(b) || wire.UnmarshalKept(b, &row) != nil {
		return false
	}

	return slices.ContainsFunc(rows, func(p directory.Procedure) bool {
		if p.Code != row.Code || p.Version != row.Version {
			return false
		}
		encoded, err := wire.Marshal(p)
		return err == nil && bytes.Equal(encoded, b)
	})
}
