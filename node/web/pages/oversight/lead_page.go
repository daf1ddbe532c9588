package oversight

import (
	"motcua/node/base/i18n"
	"motcua/node/web/ui"
)

// Lead is the head's page.
type Lead struct {
	Terms      Terms
	Files      ui.Pop
	InProgress ui.Link
	Audit      ui.Count // the verdict of the last self-audit; it is shown if it is an alarm
	Gauges     []ui.Gauge
	Matters    []Matter  // the first few
	More       []ui.Link // to all of them

	OtherSystems ui.Link // to the table that counts their dossiers; zero for none

	// Sum is Gauges for this office and all below it; nil where there are none.
	Sum      []ui.Gauge
	Offline  []string // the offices that have not answered
	ByOffice string   // address

	Weeks, Stages            ui.Chart
	Gain                     string // of the stage that would bring most
	ByPerson, ByField, Loads ui.Chart
	Links                    []ui.Link
	Notes                    []string
}

func (Lead) PageFile() string             { return "lead" }
func (Lead) PageTitle(l i18n.Lang) string { return l.T("lead.title") }

// Below are the dossiers behind a number of several offices.
type Below struct {
	Heading, Days, Back string
	Part                bool // only some fields of work are listed
	Lists               []BelowList
}

// BelowList is that of one office. AsOf is said of one that has not answered.
type BelowList struct {
	Office, AsOf, More string
	N                  int
	Table              ui.Table
}

func (Below) PageFile() string             { return "lead_below" }
func (p Below) PageTitle(i18n.Lang) string { return p.Heading }

// Matter is something that needs the head, with its cause and its act.
type Matter struct {
	Who       ui.Link
	Procedure string
	Left      ui.Tag
	Cause     ui.Link // it may have no address
	Act       ui.Link
}

// Matters is the list of all that needs the head.
type Matters struct {
	Rows  []Matter
	Pages ui.Pager
}

func (Matters) PageFile() string             { return "lead_matters" }
func (Matters) PageTitle(l i18n.Lang) string { return l.T("lead.matters") }

// LeadPart is a page that the head's page leads to: bars, and a table beside them.
type LeadPart struct {
	Heading, Back string
	Terms         Terms
	Chart         ui.Chart
	Gains         []string
	Sections      []ui.BoardSection
}

func (LeadPart) PageFile() string             { return "lead_part" }
func (p LeadPart) PageTitle(i18n.Lang) string { return p.Heading }

// Report is the form of a periodic report, beside its text.
type Report struct {
	ui.Form
	Tabs    ui.Chips
	Terms   Terms
	Action  string
	Subject string
	Notes   []string
	Text    []ReportLine // in Vietnamese, as it is printed
	Seen    string       // stands for Text, so that nothing else is signed
	Fields  []ui.Field
	Signs   bool   // it can be signed here
	Hint    string // what signing does, or why it cannot be done
	Signed  ui.Table
}

// ReportLine is a paragraph of a report.
type ReportLine struct {
	Label, Text string
	Heading     bool
}

func (Report) PageFile() string             { return "periodic" }
func (Report) PageTitle(l i18n.Lang) string { return l.T("periodic.title") }
