package ui

import (
	"fmt"
	"strings"
)

// FormScript adds rows to the tables of a procedure's form, and searches its lists.
func FormScript() Style { return ScriptNamed("form") }

// Nest is what a field has that holds others.
type Nest struct {
	Parts  []Field
	Class  string // see [ShownBy] and [HiddenBy]
	Top    bool   // it stands in no group
	Folded bool   // behind its Label
	// Followed tells that the style sheet shows and hides it, so that the Hint is needed only in an old browser.
	Followed bool
	Later    string // name of a button below it that saves the form unfinished, "" for none
	MaxRows  int

	// Of the whole form.
	About     []string // its name, source and signers
	Contents  []Entry
	Datalists []Datalist
	Search    string // address that suggests entries; the name of a list follows it
	Tables    bool   // it has buttons that add a row
}

// Entry is a line of a form's table of contents.
type Entry struct{ Name, Label, Class string }

// Datalist has the names of all entries of a small list.
type Datalist struct {
	ID    string
	Names []string
}

// AddRow is the button that asks for one more row. Its value is the name of the table.
const AddRow = "_add"

// All returns the field and all that it holds, to be changed in place.
func (f *Field) All() []*Field {
	out := []*Field{f}
	if f.Nest != nil {
		for i := range f.Nest.Parts {
			out = append(out, f.Nest.Parts[i].All()...)
		}
	}
	return out
}

// The style sheet follows so many conditions of a form, and so many of each row. A row has the later numbers.
const (
	FormConditions = 36
	RowConditions  = 4
)

// Meets is the class of a box or option that meets condition n.
func Meets(n int) string { return fmt.Sprint("c", n) }

// ShownBy is the class of what is shown only while condition n is met.
func ShownBy(n int) string { return fmt.Sprint("w", n) }

// HiddenBy is the class of what is hidden while condition n is met.
func HiddenBy(n int) string { return fmt.Sprint("n", n) }

// conditionRules hide the parts of a form that no answer calls for. They are the same for all forms, because a page
// may have no style of its own. A browser without :has shows every part, below a line that says when to fill it in.
func conditionRules() string {
	hidden := []string{".q .followed"}
	for n := range FormConditions + RowConditions {
		scope := ".q"
		if n >= FormConditions {
			scope = ".q-row"
		}
		met := ":has(." + Meets(n) + ":checked)"
		hidden = append(hidden, scope+met+" ."+HiddenBy(n), scope+":not("+met+") ."+ShownBy(n))
	}
	return "@supports selector(:has(a)){" + strings.Join(hidden, ",") + "{display:none!important}}"
}

// The kinds of fields that ask a procedure's form. All but TicksField have a [Nest].
const (
	TicksField   FieldKind = "ticks"   // any number of the Options
	FormField    FieldKind = "form"    // the whole form
	GroupField   FieldKind = "group"   // questions under one Label
	TableField   FieldKind = "table"   // its parts are rows
	RowField     FieldKind = "row"     // its last part is the box that drops it
	WhenField    FieldKind = "when"    // parts with a class; the Hint says which answer calls for them
	HeadingField FieldKind = "heading" // a Label alone
)
