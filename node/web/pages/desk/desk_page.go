package desk

import (
	"slices"
	"strings"
	"time"

	"motcua/node/base/i18n"
	"motcua/node/web/ui"
)

// Today is the officer's first page: the work list before a filter is chosen.
type Today struct {
	Lists []Worklist
	// Audit is the verdict of the last self-audit, for those who lead. Its N is not used.
	Audit ui.Count
	// Failures name the server's errors, and Troubles its warnings, for those who lead.
	Failures, Troubles []ui.Link
	// Urges are the newest that the reader has to heed.
	Urges []ui.Link
	// Receipts say what is wrong with the electronic receipts.
	Receipts []string
	// Closing says that the office closes, "" where it does not; HandOver is the address of the page about it.
	Closing, HandOver string
	Absences          []string   // of the reader, and of those for whom the reader stands in
	Attention         []ui.Count // what could not be sent
}

// Worklist is a headed table.
type Worklist struct {
	Title string
	More  ui.Link
	Table WorkTable
}

// Case is a dossier or submission in a table of the desk.
type Case struct {
	Code, URL, Applicant, Procedure, Holder string
	Tag                                     ui.Tag
	Due                                     time.Time
	Left                                    string
	Late                                    bool
	Owed                                    string // what is still to be paid, "" for nothing
	// what tells the applicant from others of the name, "" where nobody looks for one
	Who string

	// Only a WorkTable shows the rest.
	Received                   time.Time
	About                      string // whom and what it is about; "" is the applicant
	Step, Officer, News, Notes string
	Tick                       string    // the value of its tick, "" for none
	Proceed                    string    // the address of its next action, "" for none
	Fault                      string    // why an act on it was refused
	Reply                      bool      // Due is the day by which the applicant is to reply
	Tone                       i18n.Tone // of Left
	Ticked, Here               bool      // Here marks the row whose details stand beside the table
}

// FiledBy names the applicant of a dossier that is about somebody else. It is "" for other dossiers.
func (k Case) FiledBy(l i18n.Lang) string {
	if k.About == "" || strings.Contains(k.About, k.Applicant) {
		return ""
	}
	return l.T("work.filed_by", k.Applicant)
}

// Whole says in lines all that is known of a row, also what its table leaves out.
func (k Case) Whole(l i18n.Lang) string {
	lines := []string{
		k.Applicant, k.Who, k.Procedure, k.About, k.Code, k.Step, i18n.Address(k.Holder, k.Officer), k.News, k.Notes,
		k.Owed,
	}
	if k.Reply {
		lines = append(lines, l.T("ask.reply")+": "+l.Time(k.Due))
	} else if !k.Due.IsZero() {
		lines = append(lines, l.T("work.col_due")+": "+l.Time(k.Due))
	}
	return strings.Join(slices.DeleteFunc(lines, func(s string) bool { return s == "" }), "\n")
}

func (Today) PageFile() string             { return "today" }
func (Today) PageTitle(l i18n.Lang) string { return l.T("today.title") }

// HandOver shows how far an office that closes has handed over what it has.
type HandOver struct {
	Lead, State string
	Rows        []ui.Row
	Submissions bool     // some were not accepted yet
	Hindrance   string   // why it does not go on, for who looks after the machine; "" where it does
	Order       string   // address of the form that orders it, "" where this reader cannot
	Warnings    []string // what must be done before the machine is switched off
	Stays       []ui.Row // records that go to nobody, with advice
}

func (HandOver) PageFile() string             { return "handover" }
func (HandOver) PageTitle(l i18n.Lang) string { return l.T("handover.title") }

// DeskDossier is a dossier as the desk sees it: a submission, the root, or a child of it.
type DeskDossier struct {
	Tabs    []Tab  // the sections of later features
	Open    string // the ID of the tab or section that is open; the first for ""
	Others  []Case // of the same person
	Request bool   // another office has asked for it
	Child   bool   // the state is that of this office's part, which the applicant does not see
	Left    ui.Tag // the time that is left
	WhyLate string // one sentence, "" where it is not overdue

	// Of a submission.
	Accept     *Acceptance // nil where the reader cannot accept it now
	Unaccepted string      // why not
	Warnings   []string

	Liaison ui.Liaison
	Raised  []string // what stands still
	Time    string   // address of where its time went

	Team     Teamwork
	News     []string // of a stop or a reopening
	Delivery []ui.Group

	Bar       ui.Bar
	Acts      []ui.Act
	Steps     []ui.Step
	Unseen    string // as in [Dossier]
	Groups    []ui.Group
	Slots     []ui.Slot
	Scan      string // address of the page that scans papers, "" where the reader may not
	Rectify   string // the same of the page that corrects the details
	Results   []ui.Download
	Reason    string
	History   []ui.Step
	Chain     string // short name of the chain; not shown
	Due       *ui.Due
	Pending   []string // what was sent and is not acknowledged
	Told      ui.Told
	Prints    []ui.Print // the receipt slip and the letters that there are
	Ask       *ui.Asked  // what the applicant is asked for, nil for nothing
	Wish      *Wish      // what an asked office misses, nil for nothing
	EndedAt   string     // "" or why a dossier that ended at another office is here
	Bill      *ui.Bill   // what it costs, nil for nothing
	Forgotten []string   // what an old copy of the data has done to it
	Forked    bool       // events that contradict the chain were found: evidence, to be looked into
	// Evidence is the address of the file for outsiders, "" where there is none.
	Evidence string
}

// ActsThatAre are the rare acts, or the others.
func (p DeskDossier) ActsThatAre(rare bool) []ui.Act {
	return slices.DeleteFunc(slices.Clone(p.Acts), func(a ui.Act) bool { return a.Rare != rare })
}

func (DeskDossier) PageFile() string               { return "case" }
func (p DeskDossier) PageTitle(l i18n.Lang) string { return p.Bar.Heading + " " + p.Bar.Code }

// Do is the form of one act on a dossier.
type Do struct {
	ui.Form
	Bar                                 ui.Bar
	Heading, Text, Button, Back, Action string
	Fields                              []ui.Field
	Upload                              bool
	Danger                              bool // it cannot be taken back
	Preview                             bool // what it signs can be looked at first
	// Before are acts that may have to come first. They open in another tab, so that the form stays as it is typed.
	Before []ui.Link
	Hidden []ui.Row // name and value
	Stays  bool     // it cannot lead on to the next dossier of the list
}

func (Do) PageFile() string               { return "act" }
func (p Do) PageTitle(l i18n.Lang) string { return p.Heading }

// Outbox shows what has not arrived elsewhere yet, and how this node is.
type Outbox struct {
	ui.Form
	Line           ui.Tag
	Edition        uint64
	EditionAt      time.Time
	Reached, Known int      // peers
	Retry, Stick   string   // addresses: try everything now; a bundle of everything
	Late           []Parcel // past their lifetime: a person decides
	Parcels        []Parcel
	Refused        []Parcel
	Untold         []Case // whose applicants ought to be called

	LatePages, ParcelPages, RefusedPages, UntoldPages ui.Pager
}

// Parcel is something sent or to be sent.
type Parcel struct {
	To, What, Code, Why string
	Since, Last         time.Time
	Tries               int
	Office              string // the code of To
	Next                string // when it is tried again, or that it is being sent
	Way                 string // "" for straight to the recipient
	Done, Bytes         int64
	Raised              bool
	Within              time.Duration // in which it ought to be acknowledged
	Keep, Stick         string        // addresses: send on past its lifetime; a bundle for its recipient
	Fix                 string        // what to do about a refusal
}

func (Outbox) PageFile() string             { return "outbox" }
func (Outbox) PageTitle(l i18n.Lang) string { return l.T("outbox.title") }

// Queues are those of the page's filters in which something is known to wait.
func (Today) Queues(filters []ui.View) []ui.View {
	return slices.DeleteFunc(slices.Clone(filters), func(v ui.View) bool { return v.N <= 0 })
}
