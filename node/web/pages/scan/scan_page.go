package scan

import (
	"time"

	"motcua/node/base/i18n"
	"motcua/node/web/ui"
)

// PapersScript gives the viewer its keys, sends a chosen file at once, and shows pages as they arrive.
func PapersScript() ui.Style { return ui.ScriptNamed("papers") }

// Scan is where an officer gathers the pages of a paper, checks them and saves them to a dossier.
type Scan struct {
	ui.Form
	Bar                  ui.Bar
	Back, Action, Script string
	Folder               ScanFolder
	File                 ui.Field
	Phone                *PhoneCode // nil while no link is open
	Pages                []ScanPage
	Findings             []string // what is wrong with which page
	Blanks               bool
	Keep                 *ui.Field   // the tick that keeps flawed pages, nil where there are none
	Filling              *ui.Filling // nil where papers are not read
	Fields, More         []ui.Field
	MoreOpen             bool
	Sign                 *SignOffer // nil where nobody has a key
	Slots                []ui.Slot
	Held                 []HeldPaper
	Query                string      // follows Action in the form's address
	Loose                *LooseWords // nil for a paper of a dossier
}

// LooseWords are the words of a [Scan] whose paper no dossier gets.
type LooseWords struct{ Heading, Lead, Save, Leave string }

// ScanFolder is what the scanner has written.
type ScanFolder struct {
	Note  string
	Files []FoundFile
}

// FoundFile is a file in the scanner's folder.
type FoundFile struct {
	ID, Name, Thumbnail string
	At                  time.Time
	Size                int64
	Writing             bool
}

// PhoneCode opens the page for a phone.
type PhoneCode struct {
	URL   string
	QR    *ui.QR // nil where no phone can reach the URL
	Until time.Time
}

// ScanPage is a page that is not saved yet.
type ScanPage struct {
	ID, URL string // of its picture, with a query
	N       int
	Flaw    *ui.Tag
	Chosen  bool
}

// HeldPaper is a paper or result in another dossier of the person.
type HeldPaper struct {
	ID, URL, Title, Detail string
	As                     ui.Field // the requirement that it is to answer
}

func (Scan) PageFile() string { return "scan" }

func (p Scan) PageTitle(l i18n.Lang) string {
	if p.Loose != nil {
		return p.Loose.Heading
	}
	return l.T("act.scan")
}

// Phone takes pictures for a dossier, and says nothing of it.
type Phone struct {
	ui.Form
	Action, Script string
	Until          time.Time
	Pages          []ScanPage
	Finding        string // what is wrong with the last page
	Over           string // why no picture is taken, "" while the link is open
}

func (Phone) PageFile() string             { return "phone" }
func (Phone) PageTitle(l i18n.Lang) string { return l.T("phone.title") }

// Viewer shows one page of the papers and results of a dossier. It stands alone, or in a frame beside another page:
// turning its pages then loses nothing that was typed there.
type Viewer struct {
	Script, Name, Place string
	Warning             string // that a result was corrected or recalled
	// Addresses; "" where there is no such page.
	Self, Previous, Next, Turn, Zoom, Download string
	Zoomed                                     bool
	// One of these is the page. Note says what the reader must know of it, or why there is none.
	Picture, PDF string
	Paragraphs   []string
	Note         string
	Text         []string // the lines that were read on the picture
	Rows         []ui.Row
	Thumbnails   []Thumbnail
}

// Thumbnail leads to a page of the paper at hand, or to another paper.
type Thumbnail struct {
	URL, Picture, Label, Name string
	Here                      bool
}

func (Viewer) PageFile() string               { return "viewer" }
func (p Viewer) PageTitle(l i18n.Lang) string { return l.T("viewer.title") + ": " + p.Name }

// SheetIcon stands for a page that cannot be drawn here, as an SVG image.
const SheetIcon = `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 42 60"><path fill="#fff" d="M0 0h42v60H0z"/>` +
	`<path stroke="#5d757b" stroke-width="2" d="M8 14h26M8 22h26M8 30h26M8 38h16"/></svg>`
