package page

import (
	"time"

	"motcua/node/text"
)

// Draft names the filing that a page is part of. Reply is the code of the dossier that it completes, "" for a new one.
type Draft struct {
	ID, Procedure, Office, Reply string
	Code                         string // the submission code
	Corrects                     bool   // nobody has asked for the reply
	FromCheck                    bool   // the page returns to the check

	For   string // the person concerned, if that is another
	Offer bool   // the offices hold something that the page asks for
}

// Asked tells that the draft answers a request of the office.
func (d Draft) Asked() bool { return d.Reply != "" && !d.Corrects }

// Start asks which office is in charge.
type Start struct {
	Form
	Procedure    Service
	Query, Place string
	Places       []Option // areas to narrow the list by
	Offices      Field    // one radio button an office
	For          Field
	More         int // offices that match but are not shown
}

func (Start) file() string             { return "start" }
func (Start) title(l text.Lang) string { return l.T("start.title") }

// Tasks lists what is left to do before sending.
type Tasks struct {
	Form
	Draft Draft
	Tasks []Task
}

// Task is one part of a filing; URL is "" while it cannot be begun.
type Task struct {
	Name, URL string
	Tag       Tag
}

func (Tasks) file() string { return "tasks" }
func (p Tasks) title(l text.Lang) string {
	if p.Draft.Reply != "" {
		return l.T("reply.title")
	}
	return l.T("tasks.title")
}

// Questions is the form of the procedure.
type Questions struct {
	Form
	Draft   Draft
	Heading string
	Fields  []Field

	Seen string // names the answers that are shown
}

func (Questions) file() string { return "questions" }
func (p Questions) title(l text.Lang) string {
	if p.Heading != "" {
		return p.Heading
	}
	return l.T("questions.title")
}

// Papers has one slot for each paper.
type Papers struct {
	Form
	Draft Draft
	Slots []Slot
	Max   int64 // bytes of one file
}

// Accept is what a control for a paper takes. Firefox on Android offers the camera for media types of pictures, and
// not for endings of names.
func (Papers) Accept() string {
	return "image/*,image/jpeg,image/png,application/pdf,application/vnd.oasis.opendocument.text," +
		"application/vnd.openxmlformats-officedocument.wordprocessingml.document,.pdf,.docx,.odt"
}

// Slot is one paper asked for, with what is there already. Its problems are named by ID.
type Slot struct {
	ID, Name, Count, Note, Error string
	Optional                     bool
	OnPaper                      bool // a counter has received it
	Served                       bool // the work was done at the counter, so it cannot be missing
	Typed                        bool // it is the form, and its answers were entered
	Files                        []Download

	Closed bool // it takes no more files
}

func (Papers) file() string             { return "papers" }
func (Papers) title(l text.Lang) string { return l.T("papers.title") }

// Check shows all answers before they are sent.
type Check struct {
	Form
	Draft    Draft
	Groups   []Group
	Slots    []Slot
	Warnings []string // what is missing but may be sent all the same
	Ready    bool
	NotReady string // why, if not for the form
	Today    *Due

	Seen string // names what is shown
	Why  *Field // of a reply that lacks something

	Print *Print // the filled-in form
}

func (Check) file() string { return "check" }
func (p Check) title(l text.Lang) string {
	if p.Draft.Corrects {
		return l.T("correct.do")
	}
	return l.T("check.title")
}

// Confirmation says that it is sent, with the code.
type Confirmation struct {
	Code, Procedure, Office string
	At                      time.Time
	Local                   bool // the office in charge is this one
	Fee                     bool // there is one to pay, or may be

	Contacts []Office
	Complain string // address of the form
}

func (Confirmation) file() string             { return "confirmation" }
func (Confirmation) title(l text.Lang) string { return l.T("confirm.title") }

// Receipt is the printable proof of a submission, in Vietnamese.
type Receipt struct {
	Code, Portal string
	Rows         []Row
	Files        []string
	QR           QR
}

func (Receipt) file() string               { return "receipt" }
func (p Receipt) title(l text.Lang) string { return l.T("confirm.receipt") + " " + p.Code }
