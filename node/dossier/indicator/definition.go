package indicator

import (
	"cmp"
	_ "embed"
	"errors"
	"fmt"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/directory/catalogue"
)

// Annex names the annex that has the Definitions.
const Annex = "reports"

//go:embed reports.json
var builtin string

// Builtin is the body that holds while none is published.
func Builtin() []byte { return []byte(builtin) }

// Definitions are what the State asks an office to report, and how it scores one.
type Definitions struct {
	Forms []Form `json:"forms"`
	Index Index  `json:"index"`
	// Shorter is by how many percent the province wants dossiers to be quicker than their legal time.
	Shorter int `json:"shorter"`
}

// Form is the statutory table on the settling of procedures, as one circular prescribes it.
type Form struct {
	From  directory.Date `json:"from,omitempty"` // it holds for periods that end on this day or later
	Name  directory.Text `json:"name"`           // short: that of its sheet
	Title directory.Text `json:"title"`
	Basis directory.Text `json:"basis"`
	// Unconfirmed is what could not be checked against the circular. It is shown wherever the form is.
	Unconfirmed directory.Text `json:"unconfirmed,omitzero"`
	Columns     []Column       `json:"columns"`
}

// Column names a Cell, or stands over further columns.
type Column struct {
	Name  directory.Text `json:"name"`
	Cell  string         `json:"cell,omitempty"`
	Under []Column       `json:"under,omitempty"`
}

// The bounds of a form.
const (
	maxColumns = 30
	maxDepth   = 4
)

// FormOn is the form for a period that ends on a day.
func (d Definitions) FormOn(day directory.Date) Form {
	for _, f := range slices.Backward(d.Forms) {
		if f.From <= day {
			return f
		}
	}
	return d.Forms[0]
}

// CellsOf are the cells of some columns, from left to right.
func CellsOf(columns ...Column) (out []Cell) {
	for _, c := range columns {
		if cell, ok := ParseCell(c.Cell); ok {
			out = append(out, cell)
		}
		out = append(out, CellsOf(c.Under...)...)
	}
	return out
}

// Depth is how many rows the headings of some columns take.
func Depth(columns []Column) (n int) {
	for _, c := range columns {
		n = max(n, 1+Depth(c.Under))
	}
	return n
}

// Validate checks that there is a form for every day, and that all numbers can be counted.
func (d Definitions) Validate() error {
	if len(d.Forms) == 0 || d.Shorter < 0 || d.Shorter > 99 {
		return errors.New("give at least one form, and shorter from 0 to 99")
	}
	for i, f := range d.Forms {
		if i > 0 && f.From <= d.Forms[i-1].From {
			return fmt.Errorf("forms[%d].from: list the forms by their first days, the earliest first", i)
		}
		if err := f.validate(); err != nil {
			return fmt.Errorf("forms[%d]: %w", i, err)
		}
	}
	return d.Index.validate()
}

func (f Form) validate() error {
	if err := cmp.Or(directory.Period{From: f.From}.Validate(), validColumns(f.Columns)); err != nil {
		return err
	}
	if err := validWords(f.Name, f.Title, f.Basis); err != nil {
		return err
	}
	if n := len(CellsOf(f.Columns...)); n == 0 || n > maxColumns || Depth(f.Columns) > maxDepth {
		return fmt.Errorf("give 1 to %d columns, under at most %d rows of headings", maxColumns, maxDepth)
	}
	return nil
}

func validWords(name, title, basis directory.Text) error {
	unfit := func(s string) bool { return len([]rune(s)) > 31 || strings.ContainsAny(s, `:\/?*[]'`) }
	switch {
	case name.VI == "" || title.VI == "" || basis.VI == "":
		return errors.New("give name, title and basis")
	case unfit(name.VI) || unfit(name.EN):
		return errors.New(`the name is that of a sheet: at most 31 characters, and none of :\/?*[]'`)
	}
	return nil
}

func validColumns(all []Column) error {
	for _, c := range all {
		if _, known := ParseCell(c.Cell); c.Name.VI == "" || known == (len(c.Under) > 0) {
			return fmt.Errorf("column %q needs a name, and either columns under it or one of the cells %s",
				c.Name.VI, strings.Join(names[:], ", "))
		}
		if err := validColumns(c.Under); err != nil {
			return err
		}
	}
	return nil
}

// Lint checks the body that an editor has written.
func Lint(body []byte, _ catalogue.Tables) []catalogue.Finding { return lint[Definitions](body) }

func lint[T interface{ Validate() error }](body []byte) []catalogue.Finding {
	var d T
	err := catalogue.DecodeStrictly(body, &d)
	if err == nil {
		err = d.Validate()
	}
	if err != nil {
		return []catalogue.Finding{{Code: catalogue.BadAnnex, Args: []string{err.Error()}}}
	}
	return nil
}
