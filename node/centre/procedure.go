package centre

import (
	"encoding/json"
	"errors"
	"slices"

	"motcua/directory"
	"motcua/directory/catalogue"
	"motcua/node/form"
)

// Cells are a row of a workbook, by the ids of its columns. A form edits a procedure as such rows, so that what is
// typed there is read exactly as in a workbook.
type Cells map[string]string

// Sheets are the rows of one procedure.
type Sheets map[catalogue.SheetKind][]Cells

// SheetsOf lays a procedure out.
func SheetsOf(p directory.Procedure, t catalogue.Tables) Sheets {
	out := Sheets{}
	for _, s := range catalogue.WriteBook(catalogue.Catalogue{Entries: []catalogue.Entry{{Procedure: p}}}, t).Sheets {
		kind := catalogue.KindOf(s.Name)
		for _, row := range s.Rows[1:] {
			cells := Cells{}
			for i, c := range catalogue.Columns(kind) {
				cells[c.ID] = row[i]
			}
			out[kind] = append(out[kind], cells)
		}
	}
	return out
}

// Read makes a procedure of its rows. What cannot be read is refused with [Findings]; whether the whole is sound is
// for [Examine] to say, since it may take several edits to get there.
func (s Sheets) Read(t catalogue.Tables) (catalogue.Entry, error) {
	book := catalogue.WriteBook(catalogue.Catalogue{}, t)
	for i, sheet := range book.Sheets {
		kind := catalogue.KindOf(sheet.Name)
		for _, cells := range s[kind] {
			cells["code"], cells["order"] = s[catalogue.Procedures][0]["code"], ""
			var row []string
			for _, c := range catalogue.Columns(kind) {
				row = append(row, cells[c.ID])
			}
			book.Sheets[i].Rows = append(book.Sheets[i].Rows, row)
		}
	}
	c, err := catalogue.ReadBook("", book, catalogue.NewMap(t), func(int) {})
	if err != nil || len(c.Entries) != 1 {
		return catalogue.Entry{}, errors.Join(err, errors.New("want the code and name of one procedure"))
	}
	e := c.Entries[0]
	for _, f := range catalogue.Lint(c, t, form.Lint, nil) {
		if _, unread := e.Raw[f.Path]; unread || f.Path == "code" {
			e.Found = append(e.Found, f)
		}
	}
	return e, errorsAmong(append(c.Found, e.Found...))
}

// Question is what the pages let an editor say about a field of a form. Its rules and bounds are kept as they are.
type Question struct {
	ID       string
	Label    directory.Text
	Required bool
	Place    int // from 0
	Remove   bool
	// Kind, one of QuestionKinds, and Options count for a question that is added.
	Kind    string
	Options []string
}

// QuestionKinds are the kinds of questions that can be added without writing a schema.
func QuestionKinds() []string { return []string{"line", "text", "number", "date", "choice", "tick"} }

func (q Question) schema() map[string]any {
	switch q.Kind {
	case "text":
		return map[string]any{"type": "string", "maxLength": 2000, "x-widget": "textarea"}
	case "number":
		return map[string]any{"type": "integer", "minimum": 0, "maximum": 1_000_000_000}
	case "date":
		return map[string]any{"type": "string", "format": "date"}
	case "choice":
		return map[string]any{"type": "string", "enum": append([]string{}, q.Options...)}
	case "tick":
		return map[string]any{"type": "boolean"}
	}
	return map[string]any{"type": "string", "maxLength": 200}
}

// Into returns a form with the question added, changed or removed.
func (q Question) Into(schema []byte) ([]byte, error) {
	var all map[string]any
	var parts struct {
		Properties map[string]map[string]any
		Required   []string
	}
	f, err := form.Compile(schema)
	if err = errors.Join(err, json.Unmarshal(schema, &all), json.Unmarshal(schema, &parts)); err != nil {
		return nil, err
	}
	fields := parts.Properties
	order := slices.DeleteFunc(slices.Clone(f.Fields()), func(x form.Field) bool { return x.ID == q.ID })
	required := slices.DeleteFunc(append([]string{}, parts.Required...), func(id string) bool { return id == q.ID })
	if q.Remove {
		delete(fields, q.ID)
	} else {
		if fields[q.ID] == nil {
			fields[q.ID] = q.schema()
		}
		fields[q.ID]["x-label"] = q.Label
		order = slices.Insert(order, min(q.Place, len(order)), form.Field{ID: q.ID})
		if q.Required {
			required = append(required, q.ID)
		}
		if delete(fields[q.ID], "const"); q.Required && fields[q.ID]["type"] == "boolean" {
			fields[q.ID]["const"] = true
		}
	}
	for i, x := range order {
		fields[x.ID]["x-order"] = i + 1
	}
	all["properties"], all["required"] = fields, required
	b, err := json.Marshal(all)
	return b, errors.Join(err, form.Lint(b))
}
