// Package page is what people see: one typed struct and one template for each page of the citizen's portal and of the
// officer's desk, one style sheet, no script.
//
// A page holds plain data, ready to show. Who may see it, where the data comes from and where a form is sent are the
// business of package web; the addresses below a language ("/vi") that templates link to are listed in package web.
//
// It promises, and its tests hold for every page of [Samples] in both languages: well-formed HTML with one h1 and
// unique ids, a label for every control, no inline style or script, a title that begins with "Lỗi:" or "Error:" while
// something on the form is wrong, every value typed kept, at most 50 KB with the style sheet.
//
// Rendering is all or nothing: a template that fails writes no byte.
package page

import (
	"bytes"
	"embed"
	"fmt"
	"html/template"
	"io"
	"sync"
	"time"

	"motcua/node/text"
)

//go:embed tmpl/*.html
var templates embed.FS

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
	// Steward: who is signed in has a role of the province. StewardOnly: and none of the office.
	Steward, StewardOnly bool

	Lang text.Lang
	Site Site
	// Path is the address below the language with its query, "/track"; the other language is offered at the same path.
	// Empty offers its home page: an answer to a POST has no address of its own.
	Path     string
	Province string // "tỉnh Khánh Hòa"
	Office   Office
	Fresh    Fresh
	Alarms   []Alarm
	Down     []DownLine
	User     string // who is signed in, "" for nobody
	Guest    bool   // User has no account
	Admin    bool   // an admin of the office is signed in
	Head     bool   // a signatory is
	Now      time.Time
	Notice   string // what the act before has done, said once
	Unsent   Unsent

	NoCounter bool // User may not receive dossiers

	Around Around
	Viewer string // address of the viewer of papers beside the page, "" for none
	CSS    string // address of the style sheet, [Style.Path]
}

// Office is the office whose node serves the page.
type Office struct {
	Code, Name, Place     string // Place is short: "xã Vĩnh Lương"
	Phone, Address, Hours string
	Closed                *Closed // nil while it is open; else it has no phone, address or hours
}

// Fresh is how far this node is with the rest of the province.
type Fresh struct {
	Synced  time.Time // last word from the directory; zero for never
	Waiting int       // dossiers whose parcels are not acknowledged yet
	Cut     bool      // no peer can be reached
	Alone   bool      // peers can be reached, but no server of the directory
	Since   time.Time // when the line was lost, if known
	Revoked bool      // the province trusts this machine's key no longer, and takes nothing from it
}

// Page is one of the pages of this package.
type Page interface {
	file() string // template, without .html
	title(text.Lang) string
}

// Set is every template in every language. It is safe for concurrent use.
type Set struct {
	byLang map[text.Lang]map[string]lazyPage
}

// lazyPage is parsed when it is first shown. Each page needs its own copy of layout and parts, and a node shows few.
type lazyPage func() (*template.Template, error)

// New returns the templates. All callers share them.
func New() (*Set, error) { return sharedSet() }

var sharedSet = sync.OnceValues(newSet)

func newSet() (*Set, error) {
	s := &Set{map[text.Lang]map[string]lazyPage{}}
	for _, l := range text.Langs() {
		set, err := parse(l)
		if err != nil {
			return nil, fmt.Errorf("parse pages in %s: %w", l, err)
		}
		s.byLang[l] = set
	}
	return s, nil
}

// parse reads layout and parts, and lists the pages.
func parse(l text.Lang) (map[string]lazyPage, error) {
	base, err := template.New("layout").Funcs(funcs(l)).ParseFS(templates, "tmpl/_*.html")
	if err != nil {
		return nil, err
	}
	entries, err := templates.ReadDir("tmpl")
	if err != nil {
		return nil, err
	}
	set := map[string]lazyPage{}
	for _, e := range entries {
		if e.Name()[0] == '_' {
			continue
		}
		set[e.Name()] = sync.OnceValues(func() (*template.Template, error) {
			t, err := base.Clone()
			if err != nil {
				return nil, err
			}
			return t.ParseFS(templates, "tmpl/"+e.Name())
		})
	}
	return set, nil
}

// view is what a template sees as its dot.
type view struct {
	Frame
	P      Page
	Title  string
	Faults []Problem
}

// Render writes a page. Nothing is written when it fails.
func (s *Set) Render(w io.Writer, f Frame, p Page) error {
	parsed := s.byLang[f.Lang][p.file()+".html"]
	if parsed == nil {
		return fmt.Errorf("render page %s in %q: no such template or language", p.file(), f.Lang)
	}
	t, err := parsed()
	if err != nil {
		return fmt.Errorf("parse page %s: %w", p.file(), err)
	}
	v := view{Frame: f, P: p, Title: p.title(f.Lang)}
	if form, ok := p.(interface{ faults() []Problem }); ok {
		v.Faults = form.faults()
	}
	var b bytes.Buffer
	if err := t.ExecuteTemplate(&b, "layout", v); err != nil {
		return fmt.Errorf("render page %s: %w", p.file(), err)
	}
	_, err = w.Write(b.Bytes())
	return err
}

// Mark returns the sign of the service as an SVG image, also the favicon.
func Mark() []byte { return mark }

// Wrong tells whether something on the page's form is wrong.
func Wrong(p Page) bool {
	form, ok := p.(interface{ faults() []Problem })
	return ok && len(form.faults()) > 0
}
