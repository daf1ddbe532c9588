package queue

import (
	"time"

	"motcua/node/base/i18n"
	"motcua/node/web/ui"
)

// Renew has a page that nobody touches come again by itself. Its script stays with what is shown while the server is
// away; without scripts the browser comes again alone, and stays on its own page of faults if nobody answers.
type Renew struct {
	After  int    // seconds
	To     string // address
	Script string // [Style.Path] of the script, "" for a page that stays
}

func (r Renew) PageRenews() bool { return r.Script != "" }

// Numbers is what a screen in the waiting hall shows: which number goes to which counter. It has no links, for nobody
// touches it.
type Numbers struct {
	Renew
	Called  []Called // the last first
	Waiting int
}

// Called is a number at a counter. New: it was called a moment ago.
type Called struct {
	Name, Counter string
	New           bool
}

func (Numbers) PageFile() string             { return "numbers" }
func (Numbers) PageTitle(l i18n.Lang) string { return l.T("hall.board") }

// Kiosk gives numbers, on a screen that people touch.
type Kiosk struct {
	ui.Form
	Renew
	Lines    []HallLine
	Bookings bool      // the office has appointments
	Phone    *ui.Field // asks for the number of an appointment, in the place of the lines
}

// HallLine is a line that people wait in.
type HallLine struct {
	Letter, Name string
	Value        string // in forms
	Waiting      int
	Chosen       bool
}

func (Kiosk) PageFile() string { return "kiosk" }

func (p Kiosk) PageTitle(l i18n.Lang) string {
	if p.Phone != nil {
		return l.T("booking.have_one")
	}
	return l.T("hall.take")
}

// Number is a number that somebody waits with, to be printed, or followed from a phone.
type Number struct {
	Renew
	Name, Line string
	Taken      time.Time
	State      string // what to do now
	Wait       string // how long that may take, "" where it cannot be said
	QR         *ui.QR // of this page's address; nil where the office has none
	Print      bool   // by itself: a kiosk has given it
}

func (Number) PageFile() string               { return "number" }
func (p Number) PageTitle(l i18n.Lang) string { return l.T("hall.number", p.Name) }

// Caller is where a counter calls numbers.
type Caller struct {
	ui.Form
	Begin    string // asks at which counter he sits, "" once that is known; nothing is called before
	Counter  ui.Field
	Lines    []HallLine
	Now      string // the number at this counter, "" for none
	Waiting  int
	Missed   []string
	Number   ui.Field
	Setup    string // address of the page that names the lines, "" for who may not
	Settings string // those of this counter, as the query of an address
}

func (Caller) PageFile() string             { return "caller" }
func (Caller) PageTitle(l i18n.Lang) string { return l.T("hall.title") }

// Times offers the free times of an office, for a new appointment or for one that moves.
type Times struct {
	ui.Form
	Heading, Text, Back string
	Links               []ui.Link
	Offices             []ui.Field // chooses the office
	Where               string     // its name, address and telephone number
	Notice              string     // why no time is offered
	Days                []ui.View
	Ask                 *ui.TillForm
}

func (Times) PageFile() string             { return "times" }
func (p Times) PageTitle(i18n.Lang) string { return p.Heading }

// HallScript is the script that renews the screens of the waiting hall.
func HallScript() ui.Style { return ui.ScriptNamed("hall") }
