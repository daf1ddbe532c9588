package result

import (
	"cmp"
	"strings"

	"motcua/node/base/i18n"
	"motcua/node/document/layout"
	"motcua/node/web/pages/desk"
	"motcua/node/web/ui"
)

// SignQueue lists what waits for a decision.
type SignQueue struct {
	ui.Form
	Issuing       bool           // it is the records clerk's list
	OnlyBack      bool           // it has only the reader's drafts that were sent back
	Also          []doneList     // what the batch before has done
	ByHand        ui.HandSigning // its sheets
	Warnings      []string       // about the numbers that will be given
	Register      string         // address of the register of outgoing documents
	Ready, Others []QueueLine
	Beside        *QueueDraft // of the line that is chosen
	Sign          ProposalForm
	First         string // address of the first proposal that is not ticked
	All, None     string // addresses that tick and untick
	More          string

	Shown   ui.Warnings // the IDs of those in all lines
	LeftOut int         // lines with a warning that are not ticked
}

// doneList says what has become of some dossiers.
type doneList struct {
	Heading string
	Links   []ui.Link
}

// QueueLine is one dossier of a [SignQueue].
type QueueLine struct {
	Choice, URL, Code, Applicant, Procedure string
	Tag                                     ui.Tag
	Draft                                   ui.Link
	Note, Left                              string
	Warnings                                []string
	Ticked, Late                            bool

	About string    // whom and what it is about; "" is the applicant
	Tone  i18n.Tone // of Left
	By    string    // who has proposed it
	Show  string    // the address that shows its draft beside the queue, "" for none
	Shown bool
}

// QueueDraft is a line with its document: drawn, or else as a PDF, or else the reason why there is none.
type QueueDraft struct {
	QueueLine
	Memos        []doneList
	Pages        []layout.Drawing
	PDF, NoDraft string
}

func (SignQueue) PageFile() string { return "sign_queue" }

func (p SignQueue) PageTitle(l i18n.Lang) string {
	if p.Issuing {
		return l.T("clerk.title")
	}
	return l.T("proposal.queue")
}

// Script is the address of the script that changes the draft without loading the page.
func (SignQueue) Script() string { return ui.ScriptNamed("queue").Path }

// Table puts lines into the desk's table of dossiers.
func (SignQueue) Table(l i18n.Lang, lines []QueueLine) desk.WorkTable {
	t := desk.NewWorkTable(l, nil)
	for _, line := range lines {
		t.Ticks, t.TickName = t.Ticks || line.Choice != "", "pick"
		t.Rows = append(t.Rows, desk.Case{
			Code: line.Code, URL: cmp.Or(line.Show, line.URL), Applicant: line.Applicant, Procedure: line.Procedure,
			Tag: line.Tag, Left: line.Left, Late: line.Late, Tone: line.Tone, Officer: line.By, Step: line.Draft.Label,
			Tick: line.Choice, Ticked: line.Ticked, Here: line.Shown, Fault: strings.Join(line.Warnings, " "),
			About: line.About,
		})
	}
	if t.Ticks { // nothing of it is decided yet
		t.Heads[2].Label = l.T("proposal.outcome")
	}
	return t
}
