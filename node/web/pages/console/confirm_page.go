package console

import (
	"motcua/node/base/i18n"
	"motcua/node/web/ui"
)

// checkHead is the top of a page that goes through the whole catalogue.
type checkHead struct {
	ui.Form
	Filter []ui.Field
	Action string
	Draft  ui.Link // what the editor has gathered so far; zero for nothing
}

// confirmPage lists what no editor has confirmed, under the figures of the catalogue.
type confirmPage struct {
	checkHead
	Tiles   []ui.Row
	Reasons []ui.Row // why procedures are only partly online
	Counted string   // in a department's list: whose dossiers order it
	Rows    []confirmRow
	Pages   ui.Pager
}

func (confirmPage) PageFile() string             { return "confirm-list" }
func (confirmPage) PageTitle(l i18n.Lang) string { return l.T("editor.title") }

type confirmRow struct {
	ID, Code                       string
	Rank, Open                     int // Open counts the dossiers in progress
	Name, Legal, Purpose, Online   string
	Parts, Source, Doubts, FiledAt string
	Listed                         bool
	Done                           bool // it is confirmed in the draft
	Published                      bool // its confirmation is
	Received                       int  // dossiers
	Facts                          []ui.Row
}

// feesPage is the table in which the council's fees are entered.
type feesPage struct {
	checkHead
	Terms []ui.Field // the resolution and its first day
	Rows  []feeRow
	Pages ui.Pager
}

func (feesPage) PageFile() string             { return "council-fees" }
func (feesPage) PageTitle(l i18n.Lang) string { return l.T("editor.fees") }

type feeRow struct {
	Code, Name, Fee, Note string
	Published, Basis      string
	Drafted               string     // the resolution under which the draft holds it
	Controls              []ui.Field // amount, amount online, unit
}
