// Package wordimport makes the draft of an online form from a Word file, as the ministry wrote it. It is pure.
//
// [Read] takes five steps. Each follows general rules and the lists of words.go.
//
//  1. Paragraphs and tables become lines (line.go, table.go).
//  2. Each line is searched for blanks (blank.go, open.go).
//  3. The body is told from letterhead, signatures, notes, the officer's part and further forms (zone.go).
//  4. Each blank gets a label and a kind (ask.go, label.go, boxes.go, office.go).
//  5. What the paper repeats is asked once, and namesakes are told apart (repeat.go, address.go, settle.go).
//
// Card and account fill in only the first person of a form, and only if nothing says that it is somebody else.
//
// [Draft.Replace] ties the blanks to the questions of the form that the draft replaces (target.go, suggest.go).
// Those stay as they are, and only the other blanks add questions (kept.go).
//
// A draft is a guess that an editor must check.
package wordimport

import (
	"encoding/json"
	"errors"

	"motcua/crypto/digest"
	"motcua/node/document/wordform"
	"motcua/node/dossier/form"
)

// The errors of a file that gives no form, besides those of package docx.
var (
	ErrOldWord  = errors.New("formdraft: the file is a DOC or RTF: save it as DOCX in Word")
	ErrNoBlanks = errors.New("formdraft: the file has no blanks to fill in")
	ErrTooMany  = errors.New("formdraft: the file asks more than one form can hold")
)

// Purpose is what a Word file is read for.
type Purpose string

// The purposes.
const (
	Application Purpose = "application"
	Result      Purpose = "result"
)

// Draft is what the blanks of a Word file ask. The same file gives the same draft.
type Draft struct {
	File      digest.Digest `json:"file"`
	Title     string        `json:"title"`
	Source    string        `json:"source,omitempty"` // "Mẫu số 04"
	Questions []Question    `json:"questions"`        // in the order of the text; each blank belongs to one

	// Before is the form that it replaces. Stays are the questions of that form which are asked without a blank.
	Before json.RawMessage `json:"before,omitempty"`
	Stays  []string        `json:"stays,omitempty"`
}

// Question is one answer, with the blanks that it fills. One that is left out can still be taken.
type Question struct {
	// ID is unique in its draft. It has that of its group or table before it, and no number of a row: members.name.
	// One that begins with "@" is printed and not asked.
	ID       string   `json:"id"`
	Label    string   `json:"label"`
	Section  string   `json:"section,omitempty"`
	Hint     string   `json:"hint,omitempty"` // its numbered note
	Kind     Kind     `json:"kind"`
	Options  []Option `json:"options,omitempty"`
	Column   bool     `json:"column,omitempty"` // of a table
	Required bool     `json:"required,omitempty"`
	Table    string   `json:"table,omitempty"` // the label of that table
	// Block is the shared question that it is, as long as its Kind fits: born, sex, tax_code, ethnicity, paper.
	Block string `json:"block,omitempty"`
	// About is whose card or account may fill it in, as x-about says it.
	About string         `json:"about,omitempty"`
	Mark  Mark           `json:"mark"`
	Why   Reason         `json:"why,omitempty"`
	Ties  []wordform.Tie `json:"ties"`
	// Loose says that its boxes cannot be matched with their words for sure. The form ticks none of them.
	Loose bool `json:"loose,omitempty"`

	Owner string          `json:"owner,omitempty"` // the words above a name that say whose it is
	When  *form.Condition `json:"when,omitempty"`  // the box behind which it stands, by the draft's ids
	Cell  Cell            `json:"cell,omitzero"`
	Cells []Question      `json:"cells,omitempty"` // of a row that is asked as one choice

	// Target is the id of the [Target] that fills it, "" for none.
	Target string `json:"target,omitempty"`
	// Statistics lets the answer to an added question into databases for statistics.
	Statistics bool `json:"statistics,omitempty"`
}

// Option is one box of a [Choice] or of [Ticks].
type Option struct {
	ID    string `json:"id"`
	Label string `json:"label"`
	// Target is the option of the question's target that ticks it. Without one, the option is added.
	Target string `json:"target,omitempty"`
}

// Kind is what a question asks for.
type Kind string

// The kinds.
const (
	Line     Kind = "line"
	Lines    Kind = "lines"
	Date     Kind = "date"
	Number   Kind = "number"
	Box      Kind = "box"
	Choice   Kind = "choice"
	Ticks    Kind = "ticks"
	Name     Kind = "name" // of a person
	Identity Kind = "identity"
	Address  Kind = "address"
	Phone    Kind = "phone"
	Email    Kind = "email"
)

// Mark says what becomes of a blank.
type Mark string

// The marks.
const (
	Taken    Mark = "taken"
	Doubtful Mark = "doubtful"
	LeftOut  Mark = "left_out"
)

// Reason is why a blank is doubtful or left out.
type Reason string

// The reasons.
const (
	Letterhead   Reason = "letterhead"
	Signature    Reason = "signature"
	ForOfficer   Reason = "officer"    // in the part that an office fills in
	InNote       Reason = "note"       // in a note or an example
	OtherForm    Reason = "other_form" // in a further form of the same file
	NoLabel      Reason = "no_label"
	InSentence   Reason = "in_sentence"
	UnclearBoxes Reason = "boxes"
	LooseBoxes   Reason = "loose_boxes"
	UnclearTable Reason = "table"
	Guessed      Reason = "guessed" // its label has a count, or an owner from another item
)
