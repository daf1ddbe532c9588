package ui

import (
	"slices"

	"motcua/node/base/i18n"
)

// Grid is a page with one form, whose fields stand in the rows of tables. Those fields begin empty, beside what is
// stored: so a page that was left open sends only what its reader has typed.
type Grid struct {
	Form
	Heading, Text, Back string
	Action, Button      string  // without a Button it is only read
	Saved               string  // says what was stored although the form has problems
	Hidden              []Row   // name and value
	Fields              []Field // hold for all rows
	Groups              []GridGroup
	Below               TillPage // its lists follow the form
}

// GridGroup is one table. One without rows is left out.
type GridGroup struct {
	Title  string
	Heads  []string // of a row's name, of what is stored, and of each field
	Rows   []GridRow
	Folded bool // until something is typed in it
}

// GridRow is a thing, what is stored about it, and the fields that change that.
type GridRow struct {
	Name, Stored Cell
	Fields       []Field
}

// Open tells whether the table is shown at once.
func (g GridGroup) Open() bool {
	typed := func(f Field) bool { return f.Value != "" }
	return !g.Folded || slices.ContainsFunc(g.Rows, func(r GridRow) bool { return slices.ContainsFunc(r.Fields, typed) })
}

// PageFaults names the row before each of its problems, for the summary above the page.
func (p Grid) PageFaults() []Problem {
	rowOf := map[string]string{}
	for _, group := range p.Groups {
		for _, row := range group.Rows {
			for _, field := range row.Fields {
				rowOf[field.Name] = row.Name.Text + ": "
			}
		}
	}

	named := slices.Clone(p.Problems)
	for i, problem := range named {
		named[i].Text = rowOf[problem.Field] + problem.Text
	}
	return named
}

func (Grid) PageFile() string             { return "grid" }
func (p Grid) PageTitle(i18n.Lang) string { return p.Heading }
