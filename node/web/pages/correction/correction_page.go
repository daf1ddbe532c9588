package correction

import (
	"motcua/node/base/i18n"
	"motcua/node/web/ui"
)

// correctionPage corrects or completes the details of a dossier.
type correctionPage struct {
	ui.Form
	Hidden             []ui.Row // what the page showed, by name
	Parts              []ui.Part
	Bar                ui.Bar
	Lead, Back, Action string
	InError            string // where the dossier is ended if it is another person's; "" if it cannot be
	Warnings           []string
	Filling            ui.Filling
}

func (correctionPage) PageFile() string             { return "rectify" }
func (correctionPage) PageTitle(l i18n.Lang) string { return l.T("act.rectify") }
