package ui

import (
	"slices"
	"strings"

	"motcua/node/base/i18n"
)

// TillPage is a page about receipts or cash: facts, files to get, lists, and at most one form.
type TillPage struct {
	Form
	Heading, Back, Text string
	Warnings            []string
	Query               []Field // chooses what is shown
	Rows                []Row
	Buttons             []Link    // the first is the main one
	Meanings            *Meanings // of an import
	Ask                 *TillForm
	Lists               []TillList
	Links               []Link
}

// TillForm is the form of a TillPage. The fields of More are folded away until one has a value.
type TillForm struct {
	Title, Text, Action, Button, MoreTitle string
	Hidden                                 []Row // name and value
	Fields, More                           []Field
}

// Unfolded tells whether the fields of More are shown at once.
func (f TillForm) Unfolded() bool {
	return slices.ContainsFunc(f.More, func(f Field) bool { return f.Value != "" })
}

// TillList is a table whose last column holds numbers. Empty is said where it has no rows.
type TillList struct {
	Title, Empty string
	Heads        []string
	Rows         [][]Cell
	Notes        []string
	Searched     bool // it is long and whole, so it stands in a box that is searched by typing
}

// Table returns the table of the list. Its links of one word are shown as codes.
func (t TillList) Table() Table {
	out := Table{Heads: t.Heads, Amounts: true, Book: true}
	for _, cells := range t.Rows {
		cells = slices.Clone(cells)
		for i, c := range cells {
			cells[i].Code = c.Code || c.URL != "" && !strings.Contains(c.Text, " ")
		}
		out.Rows = append(out.Rows, TableRow{Cells: cells})
	}
	return out
}

func (TillPage) PageFile() string             { return "till" }
func (p TillPage) PageTitle(i18n.Lang) string { return p.Heading }
