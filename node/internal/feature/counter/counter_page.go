package counter

import (
	"motcua/node/internal/ui"
	"motcua/node/text"
)

// Counter receives one dossier.
type Counter struct {
	ui.Growing
	Parts []ui.Part
	Known bool // a person was looked up
	Open  []OpenDossier
	Print *ui.Print // of the procedure's form, by a button; nil until there is a procedure
}

// OpenDossier is a dossier of the person at the counter that has not ended.
type OpenDossier struct {
	ui.Link
	Procedure string
	Tag       ui.Tag
	Same      bool // of the procedure at hand
}

func (Counter) PageFile() string             { return "counter" }
func (Counter) PageTitle(l text.Lang) string { return l.T("counter.title") }

// Copies records same-day work for several people.
type Copies struct {
	ui.Growing
	Parts []ui.Part // none where the office has no such procedure
}

func (Copies) PageFile() string             { return "copies" }
func (Copies) PageTitle(l text.Lang) string { return l.T("copies.title") }
