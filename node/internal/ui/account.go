package ui

import "motcua/node/text"

// Scripted tells whether a page asks a security key or copies values, and so has a script.
func Scripted(p Page) bool {
	if _, copies := p.(interface{ CopyScript() string }); copies {
		return true
	}
	s, ok := p.(interface{ PageKey() *KeyAsk })
	return ok && s.PageKey() != nil
}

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
}

func (Ask) PageFile() string               { return "ask" }
func (p Ask) PageTitle(l text.Lang) string { return p.Heading }
