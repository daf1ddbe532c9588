package console

import (
	"motcua/node/internal/ui"
	"motcua/node/text"
)

// Builder is where an editor builds a form: its outline or some settings, beside its preview.
type Builder struct {
	ui.Form
	Heading, Over, Back string
	Action              string
	Links               []ui.Link
	Notes               []string

	// Either the outline of the form,
	Facts   []ui.Row
	Doubts  []Doubt
	Outline []OutlineItem
	// or settings. Was is what they said when the page was made.
	Topics []Topic
	Was    string

	Preview Preview
}

// Doubt is a note for the editor, with the address where it is settled.
type Doubt struct {
	ui.Link
	Note string
}

// OutlineItem is a question, a group or a table.
type OutlineItem struct {
	ID, Label, URL string
	Section, Facts string
	Unsure         bool
	Up, Down       string // values of the button "move"; "" where it is first or last
	Add            string // address for a part inside it
	Open           bool
	Parts          []OutlineItem
}

// Topic is some settings under a heading. The fields of a line stand side by side.
type Topic struct {
	Title, Note string
	Open        bool
	Lines       [][]ui.Field
}

// Preview is the form as the citizen gets it.
type Preview struct {
	Title, Answer string
	Links         []ui.Link
	Fields        []ui.Field
	Taken         []ui.Group // the answers of a trial without faults
}

func (Builder) PageFile() string             { return "builder" }
func (p Builder) PageTitle(text.Lang) string { return p.Heading }
