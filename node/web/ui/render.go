package ui

import (
	"bytes"
	"fmt"
	"html/template"
	"io"
	"slices"
	"strings"
	"sync"
	texttemplate "text/template"
	tree "text/template/parse"

	"motcua/directory/lazy"
	"motcua/node/base/atom"
	"motcua/node/base/i18n"
)

// slots are the templates that each page defines for itself. In a set they are named FILE/SLOT.
var slots = []string{"layout", "script", "top", "main"}

// Set is every template in every language. It is safe for concurrent use.
//
// All pages share one copy of layout and parts. A language is parsed when its first page is shown: html/template binds
// functions to a set, and ours speak one language.
type Set struct {
	byLang map[i18n.Lang]func() (language, error)
}

// language is the templates of one language. As a field, a *template.Template would have every importer compile a
// part of package reflect again.
type language interface {
	ExecuteTemplate(w io.Writer, name string, data any) error
	defines(name string) bool
	writeFooter(out *bytes.Buffer, f footer) error
}

type parsed struct {
	set        *template.Template
	lastFooter atom.Pointer[renderedFooter]
}

func (p *parsed) ExecuteTemplate(w io.Writer, name string, data any) error {
	return p.set.ExecuteTemplate(w, name, data)
}

func (p *parsed) defines(name string) bool { return p.set.Lookup(name) != nil }

// Templates returns the templates. All callers share them.
func Templates() *Set { return sharedSet() }

var sharedSet = sync.OnceValue(func() *Set { return newSet(constants.writeInto) })

// preparation changes a template before it is first used.
type preparation func(constants, *tree.ListNode)

func newSet(prepare preparation) *Set {
	s := &Set{map[i18n.Lang]func() (language, error){}}
	for _, l := range i18n.Langs() {
		s.byLang[l] = sync.OnceValues(func() (language, error) { return parse(l, prepare) })
	}
	return s
}

func (s *Set) in(l i18n.Lang) (language, error) {
	if s.byLang[l] == nil {
		return nil, fmt.Errorf("no language %q", l)
	}
	return s.byLang[l]()
}

func parse(l i18n.Lang, prepare preparation) (language, error) {
	calls := funcs(l)
	set := template.New("").Funcs(calls)
	for _, f := range filesNamed("*.html") {
		file, err := texttemplate.New(f.name).Funcs(calls).Parse(string(f.source))
		if err != nil {
			return nil, err
		}
		if err := addFile(set, file); err != nil {
			return nil, err
		}
	}
	for _, t := range set.Templates() {
		if t.Tree != nil {
			prepare(constants{l}, t.Tree.Root)
		}
	}
	return &parsed{set: set}, nil
}

// addFile adds what a file defines to a set.
func addFile(set *template.Template, file *texttemplate.Template) error {
	for _, t := range file.Templates() {
		name := t.Name()
		if name == file.Name() {
			continue // the space between the definitions
		}
		if slices.Contains(slots, name) {
			name = strings.TrimSuffix(file.Name(), ".html") + "/" + name
		}
		if other := set.Lookup(name); other != nil {
			return fmt.Errorf("%s and %s both define %q; rename one", other.Tree.ParseName, file.Name(), name)
		}
		if _, err := set.AddParseTree(name, t.Tree); err != nil {
			return err
		}
	}
	return nil
}

// view is what a template sees as its dot. Package reflect finds an embedded field slowly, so the layout, which runs
// for every page, names the Frame.
type view struct {
	Frame
	P      Page
	Opened Page // the page that is shown inside P, nil for none: see [Around.Within]
	Title  string
	Faults []Problem

	// The results of the frame's methods. A template would allocate ten times for each call.
	PortalName, Responsible, SignInNext string
	Warns                               bool

	set language
	out *bytes.Buffer
}

// Slot writes what the page defines under a name, if anything. It writes to the output itself and returns no text, so
// a layout may call it between elements only. Assigning the result to $_ spares its escaping.
func (v *view) Slot(name string) (string, error) {
	if name == "script" && v.Opened != nil {
		if _, err := v.inner().own(name); err != nil {
			return "", err
		}
	}
	return v.own(name)
}

// Inner writes the page that is opened inside this one, as Slot does.
func (v *view) Inner() (string, error) { return v.inner().own("main") }

// Include writes a template whose name is known only when the page is shown, as Slot does.
func (v *view) Include(name string, data any) (string, error) {
	return "", v.set.ExecuteTemplate(v.out, name, data)
}

func (v *view) inner() *view {
	inner := *v
	inner.P = v.Opened
	return &inner
}

func (v *view) own(name string) (string, error) {
	if slot := v.slot(name); v.set.defines(slot) {
		return "", v.set.ExecuteTemplate(v.out, slot, v)
	}
	return "", nil
}

func (v *view) slot(name string) string { return v.P.PageFile() + "/" + name }

func (v *view) render() error {
	if own := v.slot("layout"); v.set.defines(own) {
		return v.set.ExecuteTemplate(v.out, own, v)
	}
	if !v.set.defines(v.slot("main")) {
		return fmt.Errorf(`%s.html defines no "main"`, v.P.PageFile())
	}
	return v.set.ExecuteTemplate(v.out, "_layout/layout", v)
}

var buffers = sync.Pool{New: func() any { return new(bytes.Buffer) }}

// Render writes a page. Nothing is written when it fails.
func (s *Set) Render(w io.Writer, f Frame, p Page) error {
	set, err := s.in(f.Lang)
	if err != nil {
		return fmt.Errorf("render page %s: %w", p.PageFile(), err)
	}
	v := &view{Frame: f, P: p, Title: p.PageTitle(f.Lang), set: set, out: buffers.Get().(*bytes.Buffer)}
	v.PortalName, v.Responsible, v.SignInNext, v.Warns = f.PortalName(), f.Responsible(), f.SignInNext(), f.Fresh.Warns()
	defer buffers.Put(v.out)
	v.out.Reset()
	if form, ok := p.(interface{ PageFaults() []Problem }); ok {
		v.Faults = form.PageFaults()
	}
	if f.Around.Within != nil {
		v.P, v.Opened = f.Around.Within, p
	}
	if err := v.render(); err != nil {
		return fmt.Errorf("render page %s: %w", p.PageFile(), err)
	}
	if len(v.Faults) > 0 && f.Site != Portal {
		leaveFocusToControl(v.out)
	}

	page := v.out
	if f.Site == Portal && f.Lang != i18n.VI {
		page = buffers.Get().(*bytes.Buffer)
		defer buffers.Put(page)
		page.Reset()
		markVietnamese(page, v.out.Bytes())
	}
	_, err = w.Write(page.Bytes())
	return err
}

var focusedControl = lazy.Regexp(`<(?:input|select|textarea|button|fieldset)\b[^>]* autofocus[ >]`)

// leaveFocusToControl takes autofocus from the error summary if a control asks for it too. A browser would prefer the
// summary, which comes first. At the desk, the next scan of a card or code must arrive in its field.
func leaveFocusToControl(page *bytes.Buffer) {
	if !focusedControl().Match(page.Bytes()) {
		return
	}

	changed := bytes.Replace(page.Bytes(), []byte(`"errors-title" autofocus>`), []byte(`"errors-title">`), 1)
	page.Reset()
	page.Write(changed)
}

// TemplateOf names the file that shows a page.
func TemplateOf(p Page) string { return p.PageFile() + ".html" }

// PlainTemplates are the templates as they are written, without constants. A test compares the two.
func PlainTemplates() *Set { return newSet(func(constants, *tree.ListNode) {}) }
