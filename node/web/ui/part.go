package ui

import (
	"time"

	"motcua/node/base/i18n"
	"motcua/node/dossier/overview"
)

// Problem is something wrong on a form: the name of the field, "" for the form as a whole, and what to do about it.
type Problem struct{ Field, Text string }

// Form is what every page with a POST form embeds.
type Form struct {
	// Once is the identity of the act: a repeat of the same POST has no second effect.
	Once     string
	Problems []Problem
}

func (f Form) PageFaults() []Problem { return f.Problems }

// Fault returns the first problem of a field, "" for none.
func (f Form) Fault(field string) string {
	for _, p := range f.Problems {
		if p.Field == field {
			return p.Text
		}
	}
	return ""
}

// FieldKind is how a question is asked.
type FieldKind string

// The kinds of fields.
const (
	TextField   FieldKind = "text"
	AreaField   FieldKind = "area"
	NumberField FieldKind = "number"
	DateField   FieldKind = "date" // typed as input.Date reads it
	RadioField  FieldKind = "radios"
	SelectField FieldKind = "select"
	CheckField  FieldKind = "check"
	PassField   FieldKind = "password"
	TelField    FieldKind = "tel"
	EmailField  FieldKind = "email"
	FileField   FieldKind = "file"
	WantField   FieldKind = "want" // a box to tick, with the reason as its value
	InfoField   FieldKind = "info" // asks nothing: its label says why
)

// Field is one question of a form. Name is the name of its value; its id in the page is "f-" and the name.
type Field struct {
	Name, Label, Hint, Error, Value string
	Kind                            FieldKind
	Options                         []Option // of a text field: guesses, which count only if they are taken
	Optional                        bool
	Max, MaxBytes                   int    // characters, and bytes where it is stored; 0 for no bound: see Overlong
	Auto                            string // autocomplete token of HTML
	Mode                            string // inputmode of HTML
	Width                           string // "s", "m" or "" for full
	Section                         string // heading above this field and the next ones
	Focus                           bool   // typing begins here: on forms that a desk fills in all day

	// Unchosen words the empty entry of a list, where it means something.
	Unchosen string

	Proposals *Proposals // nil where no paper is read for it

	// Of a procedure's form.
	Nest           *Nest  // nil for a single question
	Meets          string // of a box: see [Meets]
	List, Datalist string // the shared list that the text names an entry of; Options are then those that it may mean
}

// Option is one answer of a choice.
type Option struct {
	Value, Label, Hint string
	Chosen             bool
	Meets              string // see [Meets]
}

// Row is a line of a summary: what was asked and what is known.
type Row struct{ Label, Value string }

// Group is a headed list of rows; Change is the address where they can be changed, "" when they cannot.
type Group struct {
	Title, Change string
	Rows          []Row
}

// Download is the link to a paper or result.
type Download struct {
	overview.File
	URL  string // "" where the file is only named
	Type string // "PDF", "JPEG"
	From string // office or person, may be empty
	// Detail sums up a scan. View and Strike are addresses for staff, "" for none.
	Detail, View, Strike string
	Worth                FileStanding
	// For its applicant: which paper it is, and the address at which a result is used again. Either may be "".
	Paper, Reuse string
	// Unscanned tells staff that the virus scanner has not scanned the whole file.
	Unscanned bool
}

// Tag is a short state with a colour that repeats what the words say.
type Tag struct {
	Label string
	Tone  i18n.Tone
}

// Due is a due date that explains itself.
type Due struct {
	At      time.Time
	Promise string   // stands in the place of At while the clock has not started
	Label   string   // what is due then, "" for the result
	Lines   []string // how it was computed
	Late    bool
}

// StepState is how far a step is.
type StepState string

// The states of a step.
const (
	StepDone StepState = "done"
	StepNow  StepState = "now"
	StepTodo StepState = "todo"
	StepBad  StepState = "bad" // refused or rejected

	StepUnknown StepState = "unknown" // it may have been done elsewhere
)

// Step is one line of a dossier's way.
type Step struct {
	Title, Where string
	State        StepState
	At           time.Time // when it was done
	Due          time.Time // when it should be, if known
	By, Note     string
	Label        string // outcome in words, may be empty
}

// QR is a square code as one SVG path over a grid of Size modules, quiet zone included.
type QR struct {
	Size int
	Path string
}

// Link is an address with its words.
type Link struct{ URL, Label string }
