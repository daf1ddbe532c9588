package formprint

import (
	"slices"
	"strconv"
	"strings"

	"motcua/directory"
	"motcua/node/document/layout"
	"motcua/node/dossier/form"
)

// answers are what a form is filled with, as seen from the form or from one row of a table.
type answers struct {
	form   *form.Form
	said   map[string]directory.Text
	values map[string]string
	prefix string // of the ids of the row
	row    int
}

func (a answers) blank() bool { return len(a.values) == 0 }

// blankRows is how many rows a table has on a blank form.
const blankRows = 3

// rowsOf are the rows of a block, or the block once if it has none. An empty table keeps one row.
func (a answers) rowsOf(b block) (out []answers) {
	if b.Rows == "" {
		return []answers{a}
	}
	table, _ := a.form.Field(b.Rows)
	n := max(table.RowsIn(a.values), 1)
	if a.blank() {
		n = min(max(blankRows, table.MinRows), table.MaxRows)
	}
	for a.row = 1; a.row <= n; a.row++ {
		a.prefix = b.Rows + "." + strconv.Itoa(a.row) + "."
		out = append(out, a)
	}
	return out
}

// question is that of the first id of a piece.
func (a answers) question(p piece) (q form.Field, detail string) {
	return named(a.form, a.prefix+p.ids[0])
}

// words are the answers of a piece, "" if it has none.
func (a answers) words(p piece) string {
	var all []string
	for _, id := range p.ids {
		q, _ := a.form.Field(a.prefix + id)
		switch said := a.said[a.prefix+id].VI; {
		case id == rowNumber:
			all = append(all, strconv.Itoa(a.row))
		case q.Kind == form.Boolean && a.values[q.ID] != "":
			all = append(all, q.Label.VI)
		case q.Kind != form.Boolean && said != "":
			all = append(all, said)
		}
	}
	words := strings.Join(all, " – ")
	if p.capitals {
		words = strings.ToUpper(words)
	}
	return layout.Printable(tidy(words))
}

// tidy drops empty lines. Very many lines become one, so that no answer fills pages with white paper.
func tidy(s string) string {
	const most = 20
	lines := slices.DeleteFunc(strings.Split(s, "\n"), func(l string) bool { return strings.TrimSpace(l) == "" })
	if len(lines) > most {
		return strings.Join(lines, " / ")
	}
	return strings.Join(lines, "\n")
}

// ticked tells whether the box of a piece is. Nobody has said no to a box that was never asked.
func (a answers) ticked(p piece) bool {
	q, _ := a.question(p)
	switch value := a.values[q.ID]; {
	case q.Kind == form.Ticks:
		return slices.Contains(strings.Split(value, ","), p.option)
	case p.option != "":
		return value == p.option
	case p.not:
		return value == "" && a.said[q.ID].VI != ""
	default:
		return value != ""
	}
}

// shows tells whether a block is printed.
func (a answers) shows(l line) bool {
	switch {
	case l.Only == "":
		return true
	case a.blank() || l.Only == ifBlank:
		return a.blank() && l.Only != ifAnswered
	}
	return slices.ContainsFunc(places([]line{l}, a.prefix), func(p piece) bool {
		q, _ := named(a.form, p.ids[0])
		return a.has(q) || l.Only == ifAsked && a.asks(q)
	})
}

// outer is the table that holds a cell, where the answers are not those of its row. Else it is the question itself.
func (a answers) outer(q form.Field) form.Field {
	for _, table := range a.form.Fields() {
		if table.Kind == form.Rows && a.prefix == "" && q.Under(table.ID) {
			return table
		}
	}
	return q
}

func (a answers) has(q form.Field) bool {
	outer := a.outer(q).ID
	for id := range a.values {
		if (form.Field{ID: id}).Under(outer) {
			return true
		}
	}
	return false
}

// asks tells whether the answers call for a question, or still may: a choice that is not made rules nothing out.
func (a answers) asks(q form.Field) bool {
	if q = a.outer(q); q.Kind == form.Group {
		return slices.ContainsFunc(q.Parts, func(part form.Field) bool {
			whole, _ := a.form.Field(part.ID) // it has the conditions of its groups
			return a.asks(whole)
		})
	}
	return !slices.ContainsFunc(q.Shown, func(c form.Condition) bool {
		decider, _ := a.form.Field(c.Field)
		return !c.Holds(a.values) && (decider.Kind != form.Choice || a.values[c.Field] != "")
	})
}
