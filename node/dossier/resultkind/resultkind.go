// Package resultkind classifies results by their source: the office's own document, a ministry's register, or unknown.
// It reads the annex "results" of the catalogue, and is pure.
//
// A dossier follows the annex of the day of its acceptance:
//
//	resultkind.On(env.Catalogue, day).Of(code).At(step).Kind
package resultkind

import (
	_ "embed"
	"encoding/json"
	"slices"
	"strings"
	"unicode"

	"motcua/directory"
	"motcua/directory/normalize"
)

// Annex is the name of the annex.
const Annex = "results"

//go:embed results.json
var builtin string

// Builtin is the body that holds while none is published. It serves both embedded States.
func Builtin() []byte { return []byte(builtin) }

// Kind is where a result comes from. The API shows it, and it names its words in package i18n.
type Kind string

// The kinds.
const (
	Own      Kind = "own"      // the office's decision, permit, confirmation or notice, made from a template
	Register Kind = "register" // issued by a ministry's system, and never imitated
	Unknown  Kind = "unknown"  // the annex does not name the procedure
)

// Book is the body of the annex.
type Book struct {
	Own       []string `json:"own"` // codes of procedures
	Registers []System `json:"registers"`

	templates Catalogue // nil where only the annex counts
	day       directory.Date
}

// System is a ministry's register.
type System struct {
	ID   string         `json:"id"`
	Name directory.Text `json:"name"`
	// Papers are how the titles begin that only this system issues. No template may give a draft such a title.
	Papers     []string `json:"papers,omitempty"`
	Procedures []string `json:"procedures"`
	// Steps names, by procedure, the one decision of a bundle that the register issues.
	Steps  map[string]string `json:"steps,omitempty"`
	Orders []Order           `json:"orders,omitempty"`
	// Dates is how the system wants a day: see [DateStyles]. Empty: "dd/mm/yyyy".
	Dates string `json:"dates,omitempty"`
	// Decimal is its decimal sign, "," or ".". Empty: ",". Thousands are never separated.
	Decimal string `json:"decimal,omitempty"`
	// Places is how it wants a place: as one "line", or in "parts". Empty: both are offered.
	Places string `json:"places,omitempty"`
}

// Order is the order in which a register asks for the answers of some procedures.
type Order struct {
	Procedures []string `json:"procedures"`
	// Items are ids of questions or of groups: "child", "mother.name". What they leave out follows as in the form.
	Items []string `json:"items"`
}

// Result is what the annex says of one procedure.
type Result struct {
	Kind Kind
	// System, Step and Order are set for the kind [Register] alone.
	System System
	Step   string   // the decision that the register issues; "" for the procedure's last
	Order  []string // nil where only the order of the official form is known
}

// Catalogue has the published annexes.
type Catalogue interface {
	Annex(name string, on directory.Date) (directory.Annex, bool)
}

// On is the book that holds on a day.
func On(c Catalogue, day directory.Date) Book {
	a, _ := c.Annex(Annex, day)
	return Read(a.Body).WithTemplates(c, day)
}

// Read reads a body. It gives the built-in book for none, and for one that this version cannot read.
func Read(body []byte) Book {
	var published, own Book
	if json.Unmarshal(body, &published) == nil {
		return published
	}
	json.Unmarshal(Builtin(), &own) // the tests have read it
	return own
}

// Of is the result of a procedure. A province's variant of a code ("1.001193.H32") that the book does not name has
// the result of the national code.
func (b Book) Of(code string) Result {
	if slices.Contains(b.Own, code) {
		return Result{Kind: Own}
	}
	for _, s := range b.Registers {
		if !slices.Contains(s.Procedures, code) {
			continue
		}
		r := Result{Kind: Register, System: s, Step: s.Steps[code]}
		for _, o := range s.Orders {
			if slices.Contains(o.Procedures, code) {
				r.Order = o.Items
			}
		}
		return r
	}
	r := Result{Kind: Unknown}
	if strings.Count(code, ".") > 1 {
		r = b.Of(code[:strings.LastIndex(code, ".")])
	}
	if r.Kind == Unknown && b.hasTemplate(code) {
		r.Kind = Own
	}
	return r
}

// At is the result of one decision of the route. In a bundle, those beside the register's are [Unknown].
func (r Result) At(step string) Result {
	if r.Step != "" && r.Step != step {
		return Result{Kind: Unknown}
	}
	return r
}

// Issuer finds the register that alone issues papers of a title, or copies of them. Case, accents, spaces and
// punctuation do not count.
func (b Book) Issuer(title string) (System, bool) {
	title = strings.TrimPrefix(letters(title), "bansao")
	for _, s := range b.Registers {
		if slices.ContainsFunc(s.Papers, func(p string) bool { return strings.HasPrefix(title, letters(p)) }) {
			return s, true
		}
	}
	return System{}, false
}

func letters(s string) string {
	return strings.Join(strings.FieldsFunc(normalize.Fold(s), func(r rune) bool { return !unicode.IsLetter(r) }), "")
}

// DateStyles maps the ways to write a day to layouts of package time.
func DateStyles() map[string]string {
	return map[string]string{
		"": "02/01/2006", "dd/mm/yyyy": "02/01/2006", "dd.mm.yyyy": "02.01.2006", "dd-mm-yyyy": "02-01-2006",
		"ddmmyyyy": "02012006", "yyyy-mm-dd": "2006-01-02",
	}
}
