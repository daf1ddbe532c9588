package delivery

import (
	"motcua/node/base/i18n"
	"motcua/node/web/ui"
)

// Returning is the page on which results are handed over.
type Returning struct {
	ui.Form
	Search ui.Field
	Given  []ui.Given // what was just handed over
	Done   string     // its chain: Enter in the empty search prints

	Chosen *Handover    // nil while the page is only a list
	Fetch  *ui.TillForm // has the result of another office sent here

	Over, Empty string // the title of the list, and what stands in the place of an empty one
	Narrowed    bool   // the list is not all that waits
	Posts       bool   // the officer may open the page of the post
	Lines       []Waiting
	Pages       ui.Pager
	Export      ui.Link
}

// Waiting is a line of [Returning]: a dossier of this office, or a result that another has sent.
type Waiting struct {
	URL, Name, Apart string // Apart tells people of one name apart, or names the other office
	Procedure, Code  string
	About            string // whom it is about besides the applicant
	Since, Owed      string
	Tag              ui.Tag
	Here             bool // it is the chosen one
}

// Handover is the dossier at hand. Without an Action it only says where that stands.
type Handover struct {
	Name, Procedure string
	Code            ui.Link
	Tag             ui.Tag
	Warnings        []string    // about the hand-over
	Against         ui.Warnings // of the dossier
	Rows            []ui.Row
	Files           []ui.Download
	Again           ui.Link // of a result that is on its way
	ByHand          ui.HandSigning

	Action, Button string
	Hidden         []ui.Row
	Owed           string
	Money          []ui.Field
	Who, Proxy     []ui.Field // Proxy is for somebody who collects for the applicant
	How            []ui.Field
	ByProxy        bool // those fields are unfolded
}

func (Returning) PageFile() string             { return "return" }
func (Returning) PageTitle(l i18n.Lang) string { return l.T("act.return") }

// Script is the address of the page's script.
func (Returning) Script() string { return ui.ScriptNamed("return").Path }
