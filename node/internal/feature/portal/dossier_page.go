package portal

import (
	"time"

	"motcua/node/internal/ui"
	"motcua/node/text"
)

// Track asks for a code and the last four digits that prove the right to look.
type Track struct {
	ui.Form
	Fields []ui.Field
}

func (Track) PageFile() string             { return "track" }
func (Track) PageTitle(l text.Lang) string { return l.T("track.title") }

// Tracked is what anyone with the code and the four digits may see. No name, no content.
type Tracked struct {
	Additions
	Short string  // not shown: a tracker does not learn the procedure
	Do    ui.Link // to the dossier that goes on in its place; zero for none

	Open  []ui.Field // asks for the proof that opens the dossier
	Typed string     // the code that goes with that proof

	Untold string // where to find the fee and the way of delivery, which a track may lack
	Fee    string // says what the result waits for, "" for nothing

	Earlier  string   // the code of the system before, where it was asked for by that
	Complain string   // the address
	Raised   []string // what stands still

	Code, Procedure, Root, Holder string
	Standing                      text.StateWords
	Due                           *ui.Due
	AsOf                          time.Time
	Fresh                         bool // from the holder itself, just now
	Steps                         []ui.Step
	Rate                          []ui.Row // name and value of what opens the form for an opinion; none before the end
	Once                          string
	Closed                        *ui.Closed // the office that answers for it, if that has closed

	Contacts []ui.Office
	Calendar []ui.Row // name and value of what fetches the date; none where there is none

	Corrected time.Time // when the office last corrected its details; zero for never
}

func (Tracked) PageFile() string               { return "tracked" }
func (p Tracked) PageTitle(l text.Lang) string { return l.T("label.dossier") + " " + p.Code }

// Additions are what later features add to a dossier's page, and to the tracked one.
type Additions struct {
	Needs   []Need   // above its state
	Buttons []Button // below its steps
	Parts   []Part   // among what is folded

	Thread ui.Thread // the last messages
	Write  string    // the address at which one is written, "" for none
}

// Button is a link that looks like a button. Icon may be "".
type Button struct{ URL, Label, Icon string }

// Part is a folded part of a page.
type Part struct {
	ID, Title string
	Lines     []string
	Links     []ui.Link
	Open      bool
}

// Dossiers lists what one person has begun and filed.
type Dossiers struct {
	Advice ui.Link // what the account lacks; zero for nothing
	AsOf   string  // said when the list may not be complete, "" when it is
	Rows   []Filed

	Needs     []Need
	Unreached []string // names the offices that did not answer

	// Deprecated: drafts are among the Needs.
	Drafts []Begun

	Pages ui.Pager

	Away []Away

	Givers []ui.Link // to the dossiers of those for whom the citizen acts

	Local bool // the session opens nothing at other offices
}

// Begun is a draft that was not sent.
type Begun struct {
	ID, Procedure, Office string
	At                    time.Time
}

// Filed is a dossier in the list of its applicant.
type Filed struct {
	Code, Procedure, Holder string
	Tag                     ui.Tag
	Due                     time.Time
	DueLabel                string // what is due then, "" for the result
	GoesOn                  string // in which other system, and under which code
}

func (Dossiers) PageFile() string             { return "dossiers" }
func (Dossiers) PageTitle(l text.Lang) string { return l.T("mine.title") }

// Dossier is everything its applicant may see of a dossier.
type Dossier struct {
	Additions
	Over    bool          // the due date has stopped running
	Faulted []ui.Download // the files of the papers that are asked for again

	// While its office does not answer: what waits for it, or else the address of the dossier at the centre.
	Waits, AtCentre string

	Liaison ui.Liaison

	Complain string   // the address
	Raised   []string // what stands still

	Unseen   string   // says that steps may have been done elsewhere; "" where all is known
	News     []string // of a stop or a reopening
	Delivery []ui.Group

	Code, Alias, Procedure, Root, Holder string // Alias: submission code of an accepted dossier
	Accepted                             bool
	Submitted, AcceptedAt                time.Time
	Standing                             text.StateWords
	Reason                               string // of a refusal or rejection
	Due                                  *ui.Due
	AsOf                                 time.Time
	Fresh                                bool
	Steps                                []ui.Step
	Groups                               []ui.Group
	Papers, Results                      []ui.Download
	Bill                                 *ui.Bill   // what it costs, nil for nothing
	Looks                                []Look     // who has looked at it
	Ask                                  *ui.Asked  // what the applicant is asked for, nil for nothing
	Unheard                              string     // what he must know of his last reply, "" for nothing
	Evidence                             string     // address of the file for outsiders, "" where there is none
	Withdraw                             string     // address of the page to withdraw it, "" where that is not possible
	Rate                                 bool       // it has ended: one may say how one was served
	Closed                               *ui.Closed // the office that answers for it, if that has closed

	Prints    []ui.Print
	Filled    *ui.Print // its form
	LookPages ui.Pager
	Forgotten []string // what an old copy of the data has done to it

	Contacts []ui.Office
	Onward   Onward

	ResultTimes []ui.Row // of the results that have a limit of their own
	InPerson    string   // who must come
}

// Look is one look at a dossier.
type Look struct {
	At             time.Time
	Where, By, Why string // office, name and role, purpose
}

func (Dossier) PageFile() string               { return "dossier" }
func (p Dossier) PageTitle(l text.Lang) string { return p.Procedure + " – " + p.Code }
