package console

import (
	"motcua/node/base/i18n"
	"motcua/node/web/ui"
)

// builderPage is where an editor builds a form: its outline or some settings, beside its preview.
type builderPage struct {
	ui.Form
	Heading, Over, Back string
	Action              string
	Links               []ui.Link
	Notes               []string

	// Either the outline of the form,
	Facts   []ui.Row
	Doubts  []builderDoubt
	Outline []outlineItem
	// or settings. Was is what they said when the page was made.
	Topics []settingsTopic
	Was    string

	Preview formPreview
}

// builderDoubt is a note for the editor, with the address where it is settled.
type builderDoubt struct {
	ui.Link
	Note string
}

// outlineItem is a question, a group or a table.
type outlineItem struct {
	ID, Label, URL string
	Section, Facts string
	Unsure         bool
	Up, Down       string // values of the button "move"; "" where it is first or last
	Add            string // address for a part inside it
	Open           bool
	Parts          []outlineItem
}

// settingsTopic is some settings under a heading. The fields of a line stand side by side.
type settingsTopic struct {
	Title, Note string
	Open        bool
	Lines       [][]ui.Field
}

// formPreview is the form as the citizen gets it.
type formPreview struct {
	Title, Answer string
	Links         []ui.Link
	Fields        []ui.Field
	Taken         []ui.Group // the answers of a trial without faults
}

func (builderPage) PageFile() string             { return "builder" }
func (p builderPage) PageTitle(i18n.Lang) string { return p.Heading }
