package oversight

import (
	"cmp"
	"time"

	"motcua/node/base/i18n"
	"motcua/node/dossier/indicator"
	"motcua/node/web/pages/national"
	"motcua/node/web/ui"
)

// Figures are those of the office in a period, in the columns of the statutory table.
type Figures struct {
	ui.Form
	Fields []ui.Field // of the period
	Period Terms
	Tabs   ui.Chips
	// Unconfirmed says what was not compared with the law. It is for the screen only.
	Unconfirmed string
	Field       string // ID of the field of work that it is about, "" for all
	Of          string // its name
	All         string // address of the same for all fields
	Notes       []string
	// Heading names office and period on paper.
	Heading string
	// FormTitle, Basis and Heads are those of the statutory form.
	FormTitle, Basis string
	Heads            [][]FormHead

	Lines   []FigureLine // the last is the sum
	Facts   []ui.Fact
	sources []national.Source // the other systems that Lines count
	ofTable int               // so many of the first facts are about the table; the others count something apart
	Index   []ui.Fact
	Beneath string // address of the figures of offices beneath, "" where there are none
	Files   ui.Pop
	Today   []ui.Link // what the lists count, which is not what the table does
}

// FormHead is a heading that spans some rows and columns.
type FormHead struct {
	Text          string
	Rows, Columns int
}

// HeadsOf lays the headings of a form out in rows.
func HeadsOf(l i18n.Lang, columns []indicator.Column) (out [][]FormHead) {
	for left := indicator.Depth(columns); left > 0; left-- {
		var row []FormHead
		var under []indicator.Column
		for _, c := range columns {
			h := FormHead{c.Name.In(string(l)), 1, len(indicator.CellsOf(c))}
			if len(c.Under) == 0 {
				h.Rows = left
			}
			row, under = append(row, h), append(under, c.Under...)
		}
		out, columns = append(out, row), under
	}
	return out
}

// FigureLine is a row of the table: a number for each column.
type FigureLine struct {
	Label, URL string // URL leads to the same by procedure, "" for none
	Sum        bool
	Numbers    []ui.Figure
}

func (Figures) PageFile() string             { return "figures" }
func (Figures) PageTitle(l i18n.Lang) string { return l.T("periodic.title") }

// Counted are the dossiers behind a number.
type Counted struct {
	Heading, Lead string
	Back, More    string
	Rows          []CountedCase
}

// CountedCase is one of the dossiers that a figure counts.
type CountedCase struct {
	Code, URL, Applicant, Procedure string
	Begun, Due, Done                time.Time
	Late                            bool
	Held                            string // who had it how long, of a late one
}

// Table returns Rows as a table.
func (p Counted) Table(l i18n.Lang) ui.Table {
	t := ui.Table{
		Book: true,
		Heads: ui.Heads(l,
			"work.col_applicant", "col.procedure", "figures.begun", "figures.first_due", "figures.done", "col.code"),
	}
	for _, x := range p.Rows {
		due, done := ui.Cell{Text: l.T("figures.stands")}, ui.Cell{Text: l.T("figures.not_done")}
		if !x.Due.IsZero() {
			due.Text = l.Time(x.Due)
		}
		if !x.Done.IsZero() {
			done.Text = l.Time(x.Done)
		}
		if x.Late {
			done.Small, done.SmallLate = l.T("figures.late"), true
		}
		t.Rows = append(t.Rows, ui.TableRow{Cells: []ui.Cell{
			{Text: cmp.Or(x.Applicant, x.Code), URL: x.URL}, {Text: x.Procedure, Small: x.Held},
			{Text: l.Date(x.Begun)}, due, done, {Text: x.Code, Code: true},
		}})
	}
	return t
}

func (Counted) PageFile() string               { return "counted" }
func (p Counted) PageTitle(l i18n.Lang) string { return p.Heading }

// Offices are the figures of the offices beneath this one.
type Offices struct {
	Period  Terms
	Chart   ui.Chart
	Lead    string
	Heads   []SortHead // of the columns, the name of the office first
	Rows    []OfficeRow
	Notes   []string // who has told nothing
	Trouble string   // why nothing is known, "" where something is
}

// SortHead is the heading of a column by which the rows can be put in order.
type SortHead struct {
	Label, URL string
	Order      string // "ascending" or "descending" where they are in that of this column
}

// OfficeRow is an office with the numbers of the columns.
type OfficeRow struct {
	Name, AsOf string // AsOf is said of old numbers
	Sum        bool
	Numbers    []string
	URLs       []string // of the lists behind them; nil for none
}

func (Offices) PageFile() string             { return "offices" }
func (Offices) PageTitle(l i18n.Lang) string { return l.T("offices.title") }
