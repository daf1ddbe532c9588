package page

import (
	"path"
	"slices"

	"motcua/node/text"
)

// List is one queue, or what a search has found. The words looked for stay out of the address.
type List struct {
	Form
	Ministries []Link // dossiers of their systems that the search finds

	Heading, View, Query string
	Views                []View
	Scopes               []View // one's own work, or all that one may see
	Suggested            []Link // procedures that the words may mean
	Warning              string

	Filters []Field
	Kept    []Row  // what the form of the filters carries along, by name
	Clear   string // address of the list without filters, "" where it has none

	Total  string // how many there are, in words
	Table  WorkTable
	Self   string   // the query of this page
	Many   []Option // what can be done to ticked rows
	Tools  []Link   // tick all, print, export
	Pages  []Link   // the first page, longer pages
	More   string
	Whole  bool   // for the printer: all rows and no controls
	Screen string // address of the same list with its controls
}

func (List) file() string             { return "list" }
func (p List) title(text.Lang) string { return p.Heading }

// Narrowed says in words what the filters select.
func (p List) Narrowed() (out []Row) {
	for _, f := range p.Filters {
		if i := slices.IndexFunc(f.Options, func(o Option) bool { return o.Chosen }); i >= 0 {
			f.Value = f.Options[i].Label
		}
		if f.Value != "" {
			out = append(out, Row{f.Label, f.Value})
		}
	}
	return out
}

// WorkTable is a table of dossiers with step, holder and time.
type WorkTable struct {
	Heads         []ColumnHead
	Rows          []Case
	Ticks, Ticked bool // rows can be ticked; all are
}

// ColumnHead is the head of a column. URL sorts by it, and Sorted is the value of aria-sort. Both may be "".
type ColumnHead struct{ Name, Label, URL, Sorted string }

// NewWorkTable makes a table that is neither sorted nor ticked. The names of its columns are those in addresses.
func NewWorkTable(l text.Lang, rows []Case) WorkTable {
	t := WorkTable{Rows: rows}
	for _, name := range []string{"code", "applicant", "procedure", "step", "holder", "received", "due"} {
		t.Heads = append(t.Heads, ColumnHead{Name: name, Label: l.T("work.col_" + name)})
	}
	return t
}

// Around stands above each page of a dossier: its place in the list that it was opened from, and who else is at it.
type Around struct {
	List    Link   // zero where no list has shown it
	Next    string // address of the next of that list, "" for none
	Left    Link   // the dossier from which an act has led here
	Viewers []string
}

// Teamwork is the office's own part of the page of a dossier.
type Teamwork struct {
	Once, At            string // At is the address below which its forms are sent
	News                string
	Holder, Assigned    string // Assigned is "" where it is the holder
	InProgress          bool
	MayClaim, MayAssign bool
	Journal             []Step
	Latest              *Step // the newest note
}

// Many is an act on ticked dossiers: its form, or what came of it.
type Many struct {
	Form
	Heading, Text, Back, Action string
	Fields                      []Field
	Table                       WorkTable
	Button                      string // "" once it is done
}

func (Many) file() string             { return "many" }
func (p Many) title(text.Lang) string { return p.Heading }

// actKeys are the access keys of frequent acts. Browsers keep D, E and F for themselves, and the viewer has N, P, R,
// T and Z. The templates use G, H, J, L, M, S and X.
var actKeys = map[string]string{
	"receive": "A", "step": "B", "forward": "C", "report": "O", "decide": "Q", "return": "K", "ask": "Y", "pay": "V",
	"draft": "U", "review": "U",
}

// Key is the access key of an act, "" for none.
func (a Act) Key() string { return actKeys[path.Base(a.URL)] }

// Team shows who holds how much and who is away. Its form hands a queue to a deputy.
type Team struct {
	Form
	Rows   []Colleague
	Fields []Field
}

// Colleague is a line of Team.
type Colleague struct {
	Name       string
	Open, Late Count
	Away, Back string // the absence in words, and the address that ends it; both may be ""
	Uncovered  int    // dossiers on which the deputy may not work
}

func (Team) file() string             { return "team" }
func (Team) title(l text.Lang) string { return l.T("work.team") }
