package ui

import "motcua/node/base/i18n"

// Docket is a page about something with a code that is no dossier of this office, or a list of such things: a
// complaint, or a result that waits here. What is empty is left out.
type Docket struct {
	Form
	Heading, Code, Over, Back, Text string
	Tag                             Tag
	Warnings                        []string
	Due                             *Due
	Quote                           Row // stands out: an answer, or a question
	Rows                            []Row
	Buttons                         []Link // the first is the main one
	Groups                          []Group
	FilesTitle                      string
	Files                           []Download
	Ask                             *TillForm
	Links                           []Link
	Query                           []Field // chooses what the list shows
	List                            *TillList
	Pages                           Pager
	History                         []Step
}

// Table returns the table of List, which must not be nil. No column of it holds amounts.
func (p Docket) Table() Table {
	t := p.List.Table()
	t.Amounts, t.Wrap = false, "span"
	return t
}

func (Docket) PageFile() string             { return "docket" }
func (p Docket) PageTitle(i18n.Lang) string { return p.Heading }
