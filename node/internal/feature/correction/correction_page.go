package correction

import (
	"motcua/node/internal/ui"
	"motcua/node/text"
)

// Rectify corrects or completes the details of a dossier.
type Rectify struct {
	ui.Form
	Hidden             []ui.Row // what the page showed, by name
	Parts              []ui.Part
	Bar                ui.Bar
	Lead, Back, Action string
	Warnings           []string
}

func (Rectify) PageFile() string             { return "rectify" }
func (Rectify) PageTitle(l text.Lang) string { return l.T("act.rectify") }
