package correction

import (
	"motcua/node/internal/ui"
	"motcua/node/text"
)

// correctionPage corrects or completes the details of a dossier.
type correctionPage struct {
	ui.Form
	Hidden             []ui.Row // what the page showed, by name
	Parts              []ui.Part
	Bar                ui.Bar
	Lead, Back, Action string
	Warnings           []string
	Filling            ui.Filling
}

func (correctionPage) PageFile() string             { return "rectify" }
func (correctionPage) PageTitle(l text.Lang) string { return l.T("act.rectify") }
