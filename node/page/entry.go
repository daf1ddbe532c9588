package page

import "motcua/node/text"

// CopyScript copies a value to the clipboard.
func CopyScript() Style { return script("copy") }

// Registering sets the answers out for a ministry's register, beside the form that records what comes back.
type Registering struct {
	Do
	System   string // the register's name
	Order    string // where the order of Parts comes from
	Warnings []string
	Parts    []Group // a row without a value was not answered
	Recorded []Row   // of the entry before
	Links    []Link
}

func (Registering) file() string             { return "entry" }
func (p Registering) title(text.Lang) string { return p.Heading }

// CopyScript is the address of its script.
func (Registering) CopyScript() string { return CopyScript().Path }

// EntryFields ask for what a ministry's register has given.
func EntryFields(l text.Lang, typed func(string) string) []Field {
	line := func(name, label string) Field {
		return Field{Name: name, Label: l.T(label), Kind: TextField, Value: typed(name), Max: 60, Auto: "off"}
	}
	volume := line("volume", "entry.volume")
	volume.Optional = true
	return []Field{line("number", "entry.number"), volume, DayField(l, "day", "entry.day", typed("day")), {
		Name: "file", Label: l.T("entry.file"), Hint: l.T("entry.file_how"), Kind: FileField,
	}}
}
