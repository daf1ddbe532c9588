package page

import "motcua/node/text"

// Rectify corrects or completes the details of a dossier.
type Rectify struct {
	Form
	Hidden             []Row // what the page showed, by name
	Parts              []Part
	Bar                Bar
	Lead, Back, Action string
	Warnings           []string
}

func (Rectify) file() string             { return "rectify" }
func (Rectify) title(l text.Lang) string { return l.T("act.rectify") }
