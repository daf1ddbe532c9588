package dataset

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/input"
	"motcua/node/base/sorting"
	"motcua/node/dossier/overview"
	"motcua/node/store/ledger"
)

// Terms say what is exported, to whom, and why.
type Terms struct {
	Purpose Purpose
	Fields  []string // ids or names; none: all
	// Applicants read Recipient and Basis in the list of looks. Personal data needs both.
	Recipient, Basis string
	Target           string               // names the database, without a password
	Office           directory.OfficeCode // set by Source.Settle
}

// maxWords bounds recipient and basis, so that together they fit the name in a look.
const maxWords = 280 // bytes

// Validate checks what can be checked without the node.
func (t Terms) Validate() error {
	switch {
	case !slices.Contains(Purposes(), t.Purpose):
		return fmt.Errorf("no purpose %q; choose one of %v", t.Purpose, Purposes())
	case t.Purpose != Statistics && (input.Line(t.Recipient) == "" || input.Line(t.Basis) == ""):
		return errors.New("this purpose exports personal data: name its --recipient and its legal --basis")
	case len(input.Line(t.Recipient)) > maxWords || len(input.Line(t.Basis)) > maxWords:
		return fmt.Errorf("recipient and basis may have %d bytes each", maxWords)
	}
	return nil
}

// Settle checks terms, and returns them cleaned, with the office and the sorted ids of their fields.
func (src Source) Settle(t Terms) (Terms, error) {
	known, ids := src.Catalogue.Fields(src.Today()), []string{}
	for _, typed := range t.Fields {
		i := slices.IndexFunc(known, func(f directory.Field) bool { return f.ID == typed })
		if i < 0 {
			i = slices.IndexFunc(known, func(f directory.Field) bool { return isNamed(f, typed) })
		}
		if i < 0 {
			return t, fmt.Errorf("no field %q; the catalogue has: %s", typed,
				strings.Join(sorting.Sorted(slices.Collect(maps.Values(fieldTables(known)))), ", "))
		}
		ids = append(ids, known[i].ID)
	}
	sorting.Sort(ids)
	t.Office, t.Fields = src.Code, slices.Compact(ids)
	t.Recipient, t.Basis = input.Line(t.Recipient), input.Line(t.Basis)
	return t, t.Validate()
}

func isNamed(f directory.Field, typed string) bool {
	return slices.ContainsFunc([]string{f.ID, f.Name.VI, f.Name.In("en")}, func(name string) bool {
		return identifier(name, maxField) == identifier(input.Line(typed), maxField)
	})
}

func (t Terms) covers(field string) bool {
	return len(t.Fields) == 0 || slices.Contains(t.Fields, field)
}

// Look is how an export stands in the list of looks.
func (t Terms) Look() overview.Look {
	return overview.Look{
		Account: "export:" + digest.Of([]byte(t.Target)).Short(), Role: "database",
		Name: strings.Trim(t.Recipient+" – "+t.Basis, " –"), Purpose: ledger.LookExport + string(t.Purpose),
	}
}
