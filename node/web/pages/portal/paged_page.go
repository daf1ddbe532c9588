package portal

import (
	"motcua/node/base/i18n"
	"motcua/node/web/ui"
)

// FormPage asks one topic of a form.
type FormPage struct {
	ui.Form
	Draft                 ui.Draft
	Heading, Back, Action string
	Number, Count         int  // among the pages with an open question; Count is 0 for any other
	Optional              bool // the topic may be left out whole
	Settled               Settled
	Field                 ui.Field
	Case                  []ui.Field // questions about the case
	About                 []string   // the form's name, source and signers
	Seen                  string     // names the saved answers
}

// Settled is what a page does not ask, because the applicant has told it before.
type Settled struct {
	Rows   []ui.Row
	Hidden []ui.Row // the fields that post it
	Change string   // the address of the page that asks it all the same
}

func (FormPage) PageFile() string             { return "paged" }
func (p FormPage) PageTitle(i18n.Lang) string { return p.Heading }
