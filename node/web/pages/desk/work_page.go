package desk

import (
	"motcua/node/base/i18n"
	"motcua/node/document/idcard"
	"motcua/node/web/ui"
)

// List is one queue, or what a search has found. The words looked for stay out of the address.
type List struct {
	ui.Form
	Ministries []ui.Link  // dossiers of their systems that the search finds
	InPapers   *PaperHits // nil where no paper has the words

	Heading, View, Query string
	Views                []ui.View
	OfWork               bool      // the filters of the work list stand for the chips of Views
	Menus                []ui.Pop  // the other queues, and the most used filters
	Suggested            []ui.Link // procedures that the words may mean
	Warning              string
	Tasks                []ui.Link // of the reader, on dossiers that may have ended
	Scanned              *Scanned  // nil unless a card was scanned

	Filters []ui.Field
	Kept    []ui.Row // what the form of the filters carries along, by name
	Clear   string   // address of the list without filters, "" where it has none

	Total  string // how many there are, in words
	Table  WorkTable
	Self   string      // the query of this page
	Many   []ui.Option // what can be done to ticked rows
	Tools  []ui.Link   // print, export
	Pages  []ui.Link   // the first page, longer pages
	More   string
	Whole  bool   // for the printer: all rows and no controls
	Screen string // address of the same list with its controls
}

// Scanned is the card that a search was made with, and what the reader can do for its holder.
type Scanned struct {
	idcard.Card
	Scan      string // as the scanner typed it
	AtCounter bool   // the reader receives dossiers and returns results
	Ready     int    // results that wait for the person; a later feature counts them
}

func (List) PageFile() string             { return "list" }
func (p List) PageTitle(i18n.Lang) string { return p.Heading }

// ViewChips are the queues that have a chip.
func (p List) ViewChips(l i18n.Lang) ui.Chips {
	return ui.Chips{Label: l.T("list.views"), Views: p.Views}
}

// Prints is the menu of the tools.
func (p List) Prints(l i18n.Lang) ui.Pop {
	menu := ui.Pop{Label: l.T("work.prints"), Icon: "printer"}
	for _, tool := range p.Tools {
		menu.Items = append(menu.Items, ui.PopItem{Label: tool.Label, URL: tool.URL})
	}
	return menu
}

// Narrowed says in words what the filters select.
func (p List) Narrowed() (out []ui.Row) {
	for _, f := range p.Filters {
		if i := ui.ChosenAt(f.Options); i >= 0 {
			f.Value = f.Options[i].Label
		}
		if f.Value != "" {
			out = append(out, ui.Row{Label: f.Label, Value: f.Value})
		}
	}
	return out
}

// WorkTable is a table of dossiers with step, holder and time.
type WorkTable struct {
	Heads         []ColumnHead
	Rows          []Case
	Ticks, Ticked bool   // rows can be ticked; all are
	Toggle        string // the address that ticks all rows, or none if all are; "" for none
	TickName      string // of the ticks in their form; "" is "tick"
}

// ColumnHead is the head of a column. URL sorts by it, and Sorted is the value of aria-sort. Both may be "".
type ColumnHead struct{ Name, Label, URL, Sorted string }

// NewWorkTable makes a table that is neither sorted nor ticked. The names of its columns are those in addresses.
func NewWorkTable(l i18n.Lang, rows []Case) WorkTable {
	t := WorkTable{Rows: rows}
	for _, name := range []string{"applicant", "procedure", "step", "holder", "due", "code"} {
		t.Heads = append(t.Heads, ColumnHead{Name: name, Label: l.T("work.col_" + name)})
	}
	t.Heads[2].Label = l.T("work.col_state") // which follows from the step
	return t
}

// Teamwork is the office's own part of the page of a dossier.
type Teamwork struct {
	Once, At            string // At is the address below which its forms are sent
	News                string
	Holder, Assigned    string // Assigned is "" where it is the holder
	State               ui.Tag // what it waits for, as lists say it; zero where its status says the same
	InProgress          bool
	MayClaim, MayAssign bool
	Urge                string // address of the form, "" where the reader does not lead
	Journal             []ui.Step
	Latest              *ui.Step // the newest note
}

// Many is an act on ticked dossiers: its form, or what came of it.
type Many struct {
	ui.Form
	Heading, Text, Back, Action string
	Fields                      []ui.Field
	Table                       WorkTable
	Button                      string  // "" once it is done
	Rest                        ui.Link // does it for the dossiers that were not refused
}

func (Many) PageFile() string             { return "many" }
func (p Many) PageTitle(i18n.Lang) string { return p.Heading }

// Team shows who holds how much and who is away. Its form hands a queue to a deputy.
type Team struct {
	ui.Form
	Rows   []Colleague
	Fields []ui.Field
}

// Colleague is a line of Team.
type Colleague struct {
	Name       string
	Open, Late ui.Count
	Away, Back string    // the first absence in words, and the address that ends it; both may be ""
	Later      []ui.Link // the further ones
	Uncovered  int       // dossiers on which the deputy may not work
}

// Absences has each in words, with the address that ends it if the reader may.
func (c Colleague) Absences() (all []ui.Link) {
	if c.Away != "" {
		all = append(all, ui.Link{Label: c.Away, URL: c.Back})
	}
	return append(all, c.Later...)
}

func (Team) PageFile() string             { return "team" }
func (Team) PageTitle(l i18n.Lang) string { return l.T("work.team") }
