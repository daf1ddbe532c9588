package formfile

import (
	"bytes"
	"cmp"
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/directory/catalogue"
	"motcua/directory/catalogue/summary"
	"motcua/node/base/sorting"
)

// AnnexPrefix and the last digit of a procedure's code name the annex of its attachments.
const AnnexPrefix = "files_"

// AnnexOf names the annex of a code.
func AnnexOf(code string) string {
	cards := summary.AnnexOf(code)
	return AnnexPrefix + cards[len(cards)-1:]
}

// Attachment gives a required document its prescribed form. It holds for every version of the procedure that has a
// document with this id.
type Attachment struct {
	Procedure   string `json:"procedure"`
	Requirement string `json:"requirement"`
	File
	Valid directory.Period `json:"valid,omitzero"`
}

// Document names the required document as CODE/ID.
func (a Attachment) Document() string { return a.Procedure + "/" + a.Requirement }

// Table is the body of an annex. Its rows have their own dates, so that editions keep no earlier tables.
type Table struct {
	Files []Attachment `json:"files"`
}

// Builtin is the empty table.
func Builtin() []byte { return []byte(`{"files":[]}`) }

// ReadTable leaves out what this version cannot use.
func ReadTable(body []byte) (t Table) {
	if json.Unmarshal(body, &t) != nil {
		return Table{}
	}
	t.Files = slices.DeleteFunc(t.Files, func(a Attachment) bool { return !a.valid() })
	return t
}

// Annexes finds the published annex of a name.
type Annexes func(name string, on directory.Date) (directory.Annex, bool)

// Attached returns the files of a procedure on a day, by the id of the required document.
func Attached(published Annexes, code string, on directory.Date) map[string]File {
	annex, _ := published(AnnexOf(code), on)
	if !bytes.Contains(annex.Body, []byte(code)) {
		return nil
	}
	files := map[string]File{}
	for _, a := range ReadTable(annex.Body).Files {
		if a.Procedure == code && a.Valid.Contains(on) {
			files[a.Requirement] = a.File
		}
	}
	return files
}

// With returns the table in which a document has a file from a day on; the zero File means none. It drops the
// document's rows that end before today.
func (t Table) With(next Attachment, from, today directory.Date) Table {
	rows := []Attachment{}
	next.Valid = directory.Period{From: from}
	for _, a := range t.Files {
		if a.Document() != next.Document() {
			rows = append(rows, a)
			continue
		}
		if a.Valid.Contains(from) {
			if a.ID == next.ID {
				next.Valid.From = a.Valid.From
				continue
			}
			a.Valid.To = from.AddDays(-1)
		}
		if a.Valid.From < from && a.Valid.To >= today {
			rows = append(rows, a)
		}
	}
	if !next.ID.IsZero() {
		rows = append(rows, next)
	}
	sorting.SortFunc(rows, func(a, b Attachment) int {
		return cmp.Or(strings.Compare(a.Document(), b.Document()), cmp.Compare(a.Valid.From, b.Valid.From))
	})
	return Table{rows}
}

// Lint checks the body of the annex of a name.
func Lint(name string, body []byte, tables catalogue.Tables) (found []catalogue.Finding) {
	var t Table
	if err := catalogue.DecodeStrictly(body, &t); err != nil {
		return []catalogue.Finding{{Code: catalogue.BadAnnex, Args: []string{err.Error()}}}
	}
	for i, a := range t.Files {
		add := func(fault catalogue.Fault, arg string) {
			path := fmt.Sprintf("files[%d]", i)
			found = append(found, catalogue.Finding{Code: fault, Procedure: a.Procedure, Path: path, Args: []string{arg}})
		}
		switch {
		case !a.valid() || a.Valid.Validate() != nil:
			add(catalogue.BadAnnex, "want the digest, name and size of a DOCX, DOC or PDF file, and valid dates")
		case AnnexOf(a.Procedure) != name:
			add(catalogue.BadAnnex, "it belongs in the configuration table "+AnnexOf(a.Procedure))
		case slices.ContainsFunc(t.Files[:i], a.overlaps):
			add(catalogue.AnnexID, a.Document())
		case !slices.ContainsFunc(tables.Procedures, a.belongsTo):
			add(catalogue.NotInCatalogue, a.Document())
		}
	}
	return found
}

func (a Attachment) overlaps(b Attachment) bool {
	return a.Document() == b.Document() && (a.Valid.Contains(b.Valid.From) || b.Valid.Contains(a.Valid.From))
}

func (a Attachment) belongsTo(p directory.Procedure) bool {
	return p.Code == a.Procedure && DocumentName(p, a.Requirement).VI != ""
}

// DocumentName is the name of a procedure's required document, zero if it has none with this id.
func DocumentName(p directory.Procedure, id string) directory.Text {
	for _, r := range p.Requirements {
		if r.ID == id {
			return r.Name
		}
	}
	return directory.Text{}
}
