package ui

import "motcua/node/base/i18n"

// Ask is a form of a few fields with a heading: the accounts' small changes.
type Ask struct {
	Form
	Heading, Text, Warning string
	Button, Back, Action   string
	Danger                 bool
	Hidden                 []Row // name and value
	Fields                 []Field
	Help                   string
	Done                   string // what the form before has done
	Findings               []Link // what does not agree, before something is closed
}

func (Ask) PageFile() string               { return "ask" }
func (p Ask) PageTitle(l i18n.Lang) string { return p.Heading }

// KeyAsk is what a security key is asked: options as JSON for the browser, and the name of the ceremony.
type KeyAsk struct {
	Options, Ceremony string
	Make              bool // a new key
	Passkey           bool // a citizen's, in the place of the password
	Src               string
	Label             *Field // of a new key
	Once              string
	Action            string
	Next              string
	Button            string
}

// Uploads tells whether the form takes a file.
func (p Ask) Uploads() bool {
	return TakesFile(p.Fields)
}

// longChoice is the number of ticks above which they are searched, as desk.js has it for the options of a list.
const longChoice = 12

// Ticks returns the ticks with which the form ends, if they are a long choice.
func (p Ask) Ticks() []Field {
	i := len(p.Fields)
	for i > 0 && p.Fields[i-1].Kind == CheckField {
		i--
	}
	if len(p.Fields)-i <= longChoice {
		return nil
	}
	return p.Fields[i:]
}

// Questions returns the fields before [Ask.Ticks].
func (p Ask) Questions() []Field { return p.Fields[:len(p.Fields)-len(p.Ticks())] }

// OpenFile asks for the file of a draft.
func OpenFile(l i18n.Lang) Ask {
	return Ask{
		Heading: l.T("open.file"), Button: l.T("open.do"), Back: "/" + string(l) + "/dossiers",
		Fields: []Field{{Name: "file", Label: l.T("open.file_label"), Hint: l.T("open.file_hint"), Kind: FileField}},
	}
}
