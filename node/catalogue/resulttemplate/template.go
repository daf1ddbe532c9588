package resulttemplate

import (
	"cmp"
	"encoding/json"
	"slices"
	"strconv"
	"strings"

	"motcua/directory"
	"motcua/node/document/wordform"
	"motcua/node/dossier/resultkind"
)

// Template is a result in the Word file that a ministry prescribes. The zero template ends the one before it.
//
// Each is an annex of its own. A shared one would fill editions, which keep it whole for every day of change.
type Template struct {
	Title string `json:"title,omitempty"`
	// Original has ties that name a blank, a cell as table.2.column, or one of the [OfficeValues].
	Original wordform.Original `json:"original,omitzero"`
	Blanks   []Blank           `json:"blanks,omitempty"`
	LeftOut  []string          `json:"left_out,omitempty"` // the labels of the blanks that keep their dots
}

// Blank is what the dossier or the specialist says in one or more places of a [Template].
type Blank struct {
	ID    string `json:"id"`
	Label string `json:"label"`
	Hint  string `json:"hint,omitempty"`
	Kind  Kind   `json:"kind,omitempty"`
	// From is the id of an answer or of one of the [DossierValues]; "" for none. [AnyRow] stands for the number of a row.
	From     string   `json:"from,omitempty"`
	Options  []Option `json:"options,omitempty"`
	Table    string   `json:"table,omitempty"`    // of a column: the id of a blank of the kind [Rows]
	Required bool     `json:"required,omitempty"` // it cannot be struck out
	// Like is the field whose warnings hold for it too: name, identity, account, payout or status.
	Like string `json:"like,omitempty"`
}

// AnyRow stands between the ids of a table and its column.
const AnyRow = ".*."

// MaxRows bounds the rows of a table, as forms do.
const MaxRows = 50

// TemplateAnnex is the name under which the template of a procedure is published: result_1_013468.
func TemplateAnnex(procedure string) string { return resultkind.TemplateAnnex(procedure) }

// ProcedureOf is the reverse of [TemplateAnnex]. It is false for another annex.
func ProcedureOf(annex string) (string, bool) {
	code, ok := strings.CutPrefix(annex, resultkind.TemplatePrefix)
	return strings.ToUpper(strings.ReplaceAll(code, "_", ".")), ok
}

// ReadTemplate reads the body of an annex. It is false for one that has no template.
func ReadTemplate(body []byte) (t Template, ok bool) {
	err := json.Unmarshal(body, &t)
	return t, err == nil && !t.Original.File.IsZero()
}

// over makes a document print into the template. The document keeps its own fields and wording: warnings read them,
// and an office's own template may name them.
func (t Template) over(d Document) Document {
	d.Template = &t
	d.Title = cmp.Or(t.Title, d.Title)
	fields := t.fields()
	isReplaced := func(f Field) bool { return f.InTemplate() || find(fields, f.ID).ID != "" }
	d.Fields = append(fields, slices.DeleteFunc(slices.Clone(d.Fields), isReplaced)...)
	return d
}

// fields has the cells of a table behind it, row by row.
func (t Template) fields() (all []Field) {
	parts := map[string][]string{}
	for _, tie := range t.Original.Ties {
		_, _, id := CellOf(tie.ID)
		parts[id] = append(parts[id], partsOf(tie)...)
	}
	for _, b := range t.Blanks {
		if b.Table != "" {
			continue
		}
		all = append(all, b.field(0, parts[b.ID]))
		for row := 1; b.Kind == Rows && row <= MaxRows; row++ {
			for _, column := range t.Blanks {
				if column.Table == b.ID {
					all = append(all, column.field(row, parts[column.ID]))
				}
			}
		}
	}
	return all
}

// field is the blank in a row of its table. Outside a table the row is 0.
func (b Blank) field(row int, parts []string) Field {
	f := Field{
		ID: fieldID(b.ID, row), Label: directory.Text{VI: b.Label}, Hint: directory.Text{VI: b.Hint}, Kind: b.Kind,
		Options: b.Options, Table: b.Table, Row: row, Optional: !b.Required && b.Kind != Rows,
		Like: b.Like, tied: append([]string{""}, parts...),
	}
	n := strconv.Itoa(row)
	if row > 0 {
		f.Label = directory.Text{VI: b.Label + " (dòng " + n + ")", EN: b.Label + " (row " + n + ")"}
	}
	if b.From != "" {
		f.From = []string{"{" + strings.Replace(b.From, AnyRow, "."+n+".", 1) + "}"}
	}
	return f
}

func fieldID(blank string, row int) string {
	if row == 0 {
		return blank
	}
	return blank + "_" + strconv.Itoa(row)
}

// CellOf takes the id of a tie apart. Outside a table, the row is 0 and the column is the whole id.
func CellOf(id string) (table string, row int, column string) {
	names := strings.Split(id, ".")
	for i := 1; i < len(names)-1; i++ {
		if row, err := strconv.Atoi(names[i]); err == nil {
			return strings.Join(names[:i], "."), row, strings.Join(names[i+1:], ".")
		}
	}
	return "", 0, id
}
