package portal

import (
	"cmp"
	"strings"
	"time"

	"motcua/node/base/i18n"
	"motcua/node/dossier/headline"
	"motcua/node/web/ui"
)

// Track asks for a code and the last four digits that prove the right to look.
type Track struct {
	ui.Form
	Fields []ui.Field
}

func (Track) PageFile() string             { return "track" }
func (Track) PageTitle(l i18n.Lang) string { return l.T("track.title") }

// Tracked is what anyone with the code and the four digits may see: state and dates. It names no person or procedure.
type Tracked struct {
	Additions
	Do ui.Link // to the dossier that goes on in its place; zero for none

	Open  []ui.Field // asks for the proof that opens the dossier
	Typed string     // the code that goes with that proof

	Untold string // where to find the fee and the way of delivery, which a track may lack
	Fee    string // says what the result waits for, "" for nothing

	Earlier  string   // the code of the system before, where it was asked for by that
	Complain string   // the address
	Raised   []string // what stands still

	Code, Root, Holder string
	Standing           i18n.StateWords
	Due                *ui.Due
	AsOf               time.Time
	Fresh              bool // from the holder itself, just now
	Steps              []ui.Step
	Once               string
	Closed             *ui.Closed // the office that answers for it, if that has closed

	Contacts []ui.Office
	Calendar []ui.Row // name and value of what fetches the date; none where there is none

	Corrected time.Time // when the office last corrected its details; zero for never
}

func (Tracked) PageFile() string               { return "tracked" }
func (p Tracked) PageTitle(l i18n.Lang) string { return l.T("label.dossier") + " " + p.Code }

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
	Code, Procedure, Holder string // Holder is the office that answers to the applicant
	Tag                     ui.Tag // the headline
	Detail                  string
}

func (Dossiers) PageFile() string             { return "dossiers" }
func (Dossiers) PageTitle(l i18n.Lang) string { return l.T("mine.title") }

// Dossier is everything its applicant may see of a dossier.
type Dossier struct {
	Additions

	// The heading, and what the card below it says first.
	Headline ui.Tag
	kind     headline.Kind
	Name     string      // of the applicant, unless Procedure has it
	Main     ui.Link     // the filled button; zero where the card has a form, a fee, or nothing to do
	Moved    string      // why the due date was last moved
	Notice   *ui.Print   // the letter that says why it has failed, where no result does
	Desk     []ui.Office // where to pay or collect
	Hours    string      // in which every desk is open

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

	Code, Alias, Procedure, Root, Holder string // Alias is not shown
	Accepted                             bool
	Submitted, AcceptedAt                time.Time
	Standing                             i18n.StateWords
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
	RateNext                             bool       // the download of the result ends it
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

// Heading is the Headline, or else the label of the state.
func (p Dossier) Heading() ui.Tag {
	return cmp.Or(p.Headline, ui.Tag{Label: p.Standing.Label, Tone: p.Standing.Tone})
}

// Icon stands before the heading.
func (p Dossier) Icon() string {
	switch tone := p.Heading().Tone; {
	case p.kind == headline.Pay, p.kind == headline.PayDuty:
		return "money"
	case p.Onward.Failed:
		return "close"
	case tone == i18n.Good:
		return "check"
	case tone == i18n.Wait, tone == i18n.Bad:
		return "alert"
	default:
		return "clock"
	}
}

// State is the label of the state, "" where the heading says as much.
func (p Dossier) State() string {
	if strings.HasPrefix(p.Heading().Label, p.Standing.Label) {
		return ""
	}
	return p.Standing.Label
}

// DueDay is the due date without its explanation, which is among the steps.
func (p Dossier) DueDay() ui.Due {
	day := *p.Due
	day.Lines = nil
	return day
}

// HeadedByFee tells whether the heading asks for the fee.
func (p Dossier) HeadedByFee() bool { return p.kind == headline.Pay }

// AsksFee tells whether the card says how to pay. A rejection leaves the fee owed; a stop does not.
func (p Dossier) AsksFee() bool {
	return p.Bill != nil && p.Bill.Owed > 0 && (!p.Onward.Failed || p.kind == headline.NotGranted)
}

// OffersAgain tells whether the card's button files the dossier again.
func (p Dossier) OffersAgain() bool { return p.Onward.Again && p.Onward.Failed }

// HasButton tells whether the card has its filled button.
func (p Dossier) HasButton() bool {
	replies := p.Ask != nil && p.Ask.Sent == ""
	pays := p.HeadedByFee() && p.AsksFee() && p.Bill.Online != ""
	return p.Main.URL != "" || replies || pays || p.OffersAgain()
}

// Look is one look at a dossier.
type Look struct {
	At             time.Time
	Where, By, Why string // office, name and role, purpose
}

func (Dossier) PageFile() string               { return "dossier" }
func (p Dossier) PageTitle(l i18n.Lang) string { return p.Procedure + " – " + p.Code }
