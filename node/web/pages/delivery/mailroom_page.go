package delivery

import (
	"motcua/node/base/i18n"
	"motcua/node/web/ui"
)

// Mailroom is a page about results that travel on paper: those that arrive, or those that go by post.
type Mailroom struct {
	ui.Form
	Heading, Text, Back string
	Done                string   // what the form before has done
	Notes               []string // what it has left out
	Meanings            *ui.Meanings
	Sections            []MailSection
}

// MailSection is one form of [Mailroom]. Without lines and fields it says Empty.
type MailSection struct {
	ID, Title, Text, Empty string
	Action                 string
	Hidden                 string // names a control that the form sends as 1
	Fields                 []ui.Field
	Lines                  []MailLine
	Buttons                []MailButton // Enter presses the first
	Links                  []ui.Link
}

// MailLine is a dossier in a [MailSection].
type MailLine struct {
	ID          string // of its chain; the form sends it as "shown"
	Name, About string
	Marks       []string // what is wrong with it
	Code        ui.Link
	Slip        ui.Print // travels with an original, and bears the dossier's code
	Ticks       bool     // it has a box
	Fields      []ui.Field
}

// MailButton sends its Value as "do".
type MailButton struct {
	Label, Value string
	Prints       bool
}

// Tick is the box of a line.
func (l MailLine) Tick() ui.Field {
	return ui.Field{Name: pickPrefix + l.ID, Kind: ui.CheckField, Label: l.Name}
}

// Uploads tells whether the form takes a file.
func (s MailSection) Uploads() bool {
	return ui.TakesFile(s.Fields)
}

func (Mailroom) PageFile() string             { return "mailroom" }
func (p Mailroom) PageTitle(i18n.Lang) string { return p.Heading }
