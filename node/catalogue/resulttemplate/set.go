package resulttemplate

import (
	"cmp"
	_ "embed"
	"encoding/json"
	"maps"
	"strings"
	"sync"

	"motcua/directory"
	"motcua/directory/catalogue/law"
	"motcua/directory/normalize"
	"motcua/node/base/sorting"
)

// Annex is the name under which a [Set] is published.
const Annex = "documents"

// Set is the documents of a catalogue.
type Set struct {
	// Laws are only in tables that provinces have published with an earlier program. Package law has the acts.
	Laws map[string]Law `json:"laws,omitempty"`
	// Heads are the titles of those who lead offices, by the first words of an office's name.
	Heads      map[string]string    `json:"heads,omitempty"`
	Documents  map[string]Document  `json:"documents,omitempty"`  // by the code of the procedure
	Allowances map[string]Allowance `json:"allowances,omitempty"` // by that too

	annexes Annexes // have the templates
	day     directory.Date
	acts    func() *law.Index
}

// Law is a legal text that results cite.
type Law struct {
	Title string         `json:"title"`          // kind, number, day, issuer and subject
	From  directory.Date `json:"from,omitempty"` // the first day on which it is cited
	To    directory.Date `json:"to,omitempty"`   // the last
	// Unconfirmed is set while nobody has compared the title and the days with the gazette.
	Unconfirmed bool `json:"unconfirmed,omitempty"`
}

// Document is the result of one procedure.
type Document struct {
	// Same is the code of a procedure whose document this one shares. Nothing else is given then.
	Same string `json:"same,omitempty"`
	// Step is the decision that gives it; "" for the last of the route.
	Step       string   `json:"step,omitempty"`
	Title      string   `json:"title,omitempty"` // the kind of document: "Quyết định"
	Subject    string   `json:"subject,omitempty"`
	Bases      []string `json:"bases,omitempty"` // numbers of laws
	Fields     []Field  `json:"fields,omitempty"`
	Lines      []Line   `json:"lines,omitempty"`
	Recipients []string `json:"recipients,omitempty"`
	// Unconfirmed names the legal text that nobody has compared the wording with.
	Unconfirmed string `json:"unconfirmed,omitempty"`
	// Template is printed in place of Lines; nil for none.
	Template *Template `json:"-"`
}

// Exists tells whether there is anything to print.
func (d Document) Exists() bool { return len(d.Lines) > 0 || d.Template != nil }

// Line is a paragraph. Its text names values in braces: {amount}, {amount.words}, and {NAME} for capitals.
type Line struct {
	Label string `json:"label,omitempty"` // in bold, before the text: "Điều 1."
	Text  string `json:"text"`
	Style Style  `json:"style,omitempty"`
}

// Style is the look of a line. The zero style is that of running text.
type Style string

// The styles.
const (
	Heading Style = "heading"
	Italic  Style = "italic"
)

//go:embed documents.json
var builtinBody []byte

// Builtin is the body of the set that the program brings. Do not change it.
func Builtin() []byte { return builtinBody }

var builtin = sync.OnceValue(func() (s Set) {
	if err := json.Unmarshal(builtinBody, &s); err != nil {
		panic(err) // an embedded file: a fault shows in every test
	}
	s.acts = sync.OnceValue(func() *law.Index { return law.Parse(nil).Index() })
	return s
})

// Annexes finds what the catalogue has published.
type Annexes interface {
	Annex(name string, on directory.Date) (directory.Annex, bool)
}

// On returns the set in force on a day: the built-in one, with what is published in the place of its members.
func On(a Annexes, day directory.Date) Set {
	var published Set
	s := builtin()
	if annex, ok := a.Annex(Annex, day); ok && json.Unmarshal(annex.Body, &published) == nil {
		s = s.with(published) // Lint lets nobody publish what cannot be read
	}
	s.annexes, s.day = a, day
	s.acts = actsOf(a.Annex(law.Annex, day))
	return s
}

// with is the set with the members of another in the place of its own.
func (s Set) with(other Set) Set {
	s = Set{
		Laws: other.Laws, Heads: maps.Clone(s.Heads), Documents: maps.Clone(s.Documents),
		Allowances: maps.Clone(s.Allowances),
	}
	maps.Copy(s.Heads, other.Heads)
	maps.Copy(s.Documents, other.Documents)
	maps.Copy(s.Allowances, other.Allowances)
	return s
}

// For finds the document of a procedure. A province's variant of a code ("1.004873.H32") that the set does not name
// has that of the national code.
func (s Set) For(procedure string) (Document, bool) {
	d := s.Documents[cmp.Or(s.Documents[procedure].Same, procedure)]
	if len(d.Lines) == 0 && strings.Count(procedure, ".") > 1 {
		d, _ = s.For(procedure[:strings.LastIndex(procedure, ".")])
	}
	if s.annexes != nil {
		annex, _ := s.annexes.Annex(TemplateAnnex(procedure), s.day)
		if t, ok := ReadTemplate(annex.Body); ok {
			d = t.over(d)
		}
	}
	return d, d.Exists()
}

// Head is the one who leads an office, as a decision names him or her; "" if that is not known.
func (s Set) Head(office string) string {
	if kind := s.kindOf(office); kind != "" {
		return s.Heads[kind] + " " + office
	}
	return ""
}

// Post is the title of that person above a signature; "" if it is not known.
func (s Set) Post(office string) string {
	kind := s.kindOf(office)
	post := s.Heads[kind]
	if post == "Trưởng" || post == "Chánh" { // no titles by themselves
		return post + " " + kind
	}
	return post
}

// kindOf is the longest key of Heads that begins the name of an office.
func (s Set) kindOf(office string) (kind string) {
	for _, begins := range sorting.Keys(s.Heads) { // a longer beginning comes later, and wins
		if strings.HasPrefix(normalize.Fold(office)+" ", normalize.Fold(begins)+" ") {
			kind = begins
		}
	}
	return kind
}
