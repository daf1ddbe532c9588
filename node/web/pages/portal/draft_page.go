package portal

import (
	"cmp"
	"time"

	"motcua/node/base/i18n"
	"motcua/node/web/ui"
)

// Start asks which office is in charge and for whom a draft is, where there is a choice.
type Start struct {
	ui.Form
	Procedure    ui.Service
	Query, Place string
	Places       []ui.Option // areas to narrow the list by
	Offices      ui.Field    // one radio button an office
	Only         bool        // no other office is in charge, so none is chosen
	For          ui.Field
	Case         []ui.Row // hidden fields
	More         int      // offices that match but are not shown

	Begun []Begun  // the open drafts of the procedure
	Draft ui.Draft // whose office is changed; it has no ID where one is begun
}

func (Start) PageFile() string { return "start" }

func (p Start) PageTitle(l i18n.Lang) string {
	switch {
	case p.Only && p.Draft.ID != "":
		return l.T("start.choose")
	case p.Only:
		return l.T("start.begin")
	}
	return l.T("start.title")
}

// Tasks lists what is left to do before sending.
type Tasks struct {
	ui.Form
	Draft ui.Draft
	Tasks []ui.Task

	WholeForm string // address of the single page of a form that has several
	KeptUntil string // says when the draft is deleted
}

func (Tasks) PageFile() string { return "tasks" }

func (p Tasks) PageTitle(l i18n.Lang) string {
	if p.Draft.Reply != "" {
		return l.T("reply.title")
	}
	return l.T("tasks.title")
}

// Questions is the form of the procedure.
type Questions struct {
	ui.Form
	Draft   ui.Draft
	Heading string
	Fields  []ui.Field
	Hidden  []ui.Row

	Seen string // names the answers that are shown
}

func (Questions) PageFile() string { return "questions" }

func (p Questions) PageTitle(l i18n.Lang) string {
	return cmp.Or(p.Heading, l.T("questions.title"))
}

// Papers has one slot for each paper.
type Papers struct {
	ui.Form
	Draft ui.Draft
	Slots []ui.Slot
	Max   int64 // bytes of one file

	Held map[string][]Held // by slot

	Open, Answered []ui.Field      // the questions about the case
	Spare          map[string]bool // the slots that are folded away while they are optional and unused

	Record string // the address of the national record, "" for none

	Terms  []ui.Row // of a listed procedure, as an office has entered them
	Source string   // names that office
}

// Held is a paper that an office holds, and that one button puts into a draft.
type Held struct {
	ID, Title, Origin string
	File              ui.Download // has no URL where the citizen may not see it before
}

// Accept is what a control for a paper takes. Firefox on Android offers the camera for media types of pictures, and
// not for endings of names.
func (Papers) Accept() string {
	return "image/*,image/jpeg,image/png,application/pdf,application/vnd.oasis.opendocument.text," +
		"application/vnd.openxmlformats-officedocument.wordprocessingml.document,.pdf,.docx,.odt"
}

func (Papers) PageFile() string             { return "papers" }
func (Papers) PageTitle(l i18n.Lang) string { return l.T("papers.title") }

// Check shows all answers before they are sent.
type Check struct {
	ui.Form
	Draft    ui.Draft
	Groups   []ui.Group
	Slots    []ui.Slot
	Warnings []string // what is missing but may be sent all the same
	Declares string   // the words of the form's own declaration, "" for none
	Ready    bool
	NotReady string // why, if not for the form
	Today    *ui.Due

	Seen string    // names what is shown
	Why  *ui.Field // of a reply that lacks something

	Print *ui.Print // the filled-in form
	Price []ui.Row

	ResultTimes []ui.Row // of the results that have a limit of their own

	Limit    string
	OpenCase ui.Link // what date and price still depend on, and where it is answered
}

func (Check) PageFile() string { return "check" }

func (p Check) PageTitle(l i18n.Lang) string {
	if p.Draft.Corrects {
		return l.T("correct.do")
	}
	return l.T("check.title")
}

// Confirmation says that it is sent, with the code.
type Confirmation struct {
	Code, Procedure, Office string
	At                      time.Time
	InCharge                string // the office that decides; Office receives
	Local                   bool   // the receiving office is this one
	Fee                     bool   // there is one to pay, or may be

	Contacts []ui.Office
	Complain string // address of the form
	InPerson string // who must come
	Link     string // opens it with the secret
	Secret   string // a guest's; "" where code and phone open the dossier
}

func (Confirmation) PageFile() string             { return "confirmation" }
func (Confirmation) PageTitle(l i18n.Lang) string { return l.T("confirm.title") }

// Receipt is the printable proof of a submission, in Vietnamese.
type Receipt struct {
	Code, Portal string
	Rows         []ui.Row
	Files        []string
	QR           ui.QR
}

func (Receipt) PageFile() string               { return "receipt" }
func (p Receipt) PageTitle(l i18n.Lang) string { return l.T("confirm.receipt") + " " + p.Code }

// Submitted is the page for a draft that was sent already (status 409); it links to the confirmation.
func Submitted(l i18n.Lang, code string) ui.Trouble {
	t := ui.Worded(l, "submitted", code)
	t.Link = ui.Link{URL: "/" + string(l) + "/submissions/" + code, Label: l.T("problem.submitted.link")}
	return t
}

// DropDraft asks before a draft is deleted.
func DropDraft(l i18n.Lang, d ui.Draft, files int) ui.Ask {
	at := "/" + string(l) + "/drafts/" + d.ID
	p := ui.Ask{
		Heading: l.T("drop.title"), Text: d.Procedure, Warning: l.T("drop.text"), Button: l.T("tasks.drop"),
		Danger: true, Back: at, Action: at + "/drop",
	}
	if files > 0 {
		p.Warning = l.N("drop.files", files)
	}
	return p
}
