package result

import (
	"motcua/node/base/i18n"
	"motcua/node/web/pages/desk"
	"motcua/node/web/ui"
)

// CopyScript copies a value to the clipboard.
func CopyScript() ui.Style { return ui.ScriptNamed("copy") }

// registeringPage sets the answers out for a ministry's register, beside the form that records what comes back.
type registeringPage struct {
	desk.Do
	System   string // the register's name
	Order    string // where the order of Parts comes from
	Warnings []string
	Parts    []ui.Group // a row without a value was not answered
	Recorded []ui.Row   // of the entry before
	Links    []ui.Link
}

func (registeringPage) PageFile() string             { return "entry" }
func (p registeringPage) PageTitle(i18n.Lang) string { return p.Heading }

// CopyScript is the address of its script.
func (registeringPage) CopyScript() string { return CopyScript().Path }

// entryPageFields ask for what a ministry's register has given.
func entryPageFields(l i18n.Lang, typed func(string) string) []ui.Field {
	line := func(name, label string) ui.Field {
		return ui.Field{Name: name, Label: l.T(label), Kind: ui.TextField, Value: typed(name), Max: 60, Auto: "off"}
	}
	volume := line("volume", "entry.volume")
	volume.Optional = true
	return []ui.Field{line("number", "entry.number"), volume, ui.DayField(l, "day", "entry.day", typed("day")), {
		Name: "file", Label: l.T("entry.file"), Hint: l.T("entry.file_how"), Kind: ui.FileField, Optional: true,
	}}
}
