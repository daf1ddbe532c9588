package ui

import (
	"cmp"
	_ "embed"
	"time"

	"motcua/node/base/i18n"
)

//go:embed mark.svg
var mark []byte

// Site says whose page it is: the header and its links differ.
type Site uint8

// The sites.
const (
	Portal Site = iota // citizens
	Desk               // officers
)

// Frame is what surrounds every page.
type Frame struct {
	Lang i18n.Lang
	Site Site
	// Path is the address below the language with its query, "/track"; the other language is offered at the same path.
	// Empty offers its home page: an answer to a POST has no address of its own.
	Path     string
	Province string // "tỉnh Khánh Hòa"
	Brand    Brand
	Office   Office
	Fresh    Fresh
	Alarms   []Alarm
	Down     []DownLine
	User     string // who is signed in, "" for nobody
	Guest    bool   // User has no account
	Admin    bool   // an admin of the office is signed in
	Now      time.Time
	Notice   string // what the act before has done, said once
	Cautions bool   // Notice says that something is not done, or not confirmed
	Unsent   Unsent

	Shell  Shell
	Idle   *IdleLock // nil where the desk never locks
	Around Around
	Viewer string // address of the viewer of papers beside the page, "" for none
	CSS    string // address of the style sheet, [Style.Path]

	FileScript string // address of the script that keeps chosen files, on a page of the portal that takes some
	FormScript string // address of [FormScript] on a page that asks a procedure's form
}

// Brand is what the province has set of its portal. Every field may be empty.
type Brand struct {
	Name, Responsible, Hotline, DataContact string
	Emblem                                  string // its address
}

// PortalName is the name that the province has set, or else one made of its own.
func (f Frame) PortalName() string {
	return cmp.Or(f.Brand.Name, f.Lang.T("brand.portal", f.Province))
}

// Responsible is who answers for the portal: the body that the province has named, or else this node's office.
func (f Frame) Responsible() string { return cmp.Or(f.Brand.Responsible, f.Office.Name) }

// Office is the office whose node serves the page.
type Office struct {
	Code, Name, Place     string // Place is short: "xã Vĩnh Lương"
	Phone, Address, Hours string
	Closed                *Closed // nil while it is open; else it has no phone, address or hours
}

// Fresh is how far this node is with the rest of the province.
type Fresh struct {
	Synced   time.Time // last word from the directory; zero for never
	Waiting  int       // dossiers whose parcels are not acknowledged yet
	Cut      bool      // no peer can be reached
	Alone    bool      // peers can be reached, but no server of the directory
	Since    time.Time // when the line was lost, if known
	Revoked  bool      // the province trusts this machine's key no longer, and takes nothing from it
	Paused   bool      // the office hears neither its standby nor the directory, and stores no actions
	ReadOnly bool      // the office works on another machine
}

// Warns tells whether the page begins with a banner.
func (f Fresh) Warns() bool { return f.Cut || f.Revoked || f.Paused || f.ReadOnly }

// Page is the data of a page. One with a form embeds [Form].
type Page interface {
	PageFile() string // template, without .html
	PageTitle(i18n.Lang) string
}

// Mark returns the sign of the service as an SVG image, also the favicon.
func Mark() []byte { return mark }

// Wrong tells whether something on the page's form is wrong.
func Wrong(p Page) bool {
	form, ok := p.(interface{ PageFaults() []Problem })
	return ok && len(form.PageFaults()) > 0
}

// DownLine says on every page that a system is down, and what to do meanwhile. URL leads staff to the outage.
type DownLine struct{ What, Advice, URL string }
