// Package formula holds the wording of certification: the formula (lời chứng) of each kind, the titles, signs and
// columns of the books, and the sheets that go with them. It is pure. Its texts are written as those of package
// formset.
//
// The wording is dated data. The catalogue's editor publishes it as the annex "certification". Where none is
// published, certification.json applies.
//
// # The built-in wording
//
// Decree 280/2025 replaces all forms of Decree 23/2015 from 1 November 2025. Where it has a second form for a centre
// of public services, in which the receiving clerk signs too, that one is built in. It also applies to earlier days,
// and at a node that cannot read the published table. The decree's own forms and Decree 18/2026 were not read. The 15
// days of posting are the rule for notaries. The lines on property, the deceased and the posting are additions.
//
// An entry does not record the kind of an identity document, the hour of a certification outside the office, or how
// many originals each party gets. The formulas use a general word, or leave a dotted line.
package formula

import (
	"bytes"
	"cmp"
	_ "embed"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"sync"

	"motcua/directory"
	"motcua/node/catalogue/printtemplate"
	"motcua/node/dossier/certentry"
)

// Annex is the name of the annex.
const Annex = "certification"

//go:embed certification.json
var builtin []byte

// Builtin is the body that the program brings. Do not change it.
func Builtin() []byte { return builtin }

// Set is the wording that holds on one day. Its maps are shared: do not change them.
type Set struct {
	Basis string                      `json:"basis"`
	Books map[certentry.Book]BookForm `json:"books"`
	Kinds map[certentry.Kind]KindForm `json:"kinds"`
	// Papers are the titles that a clerk chooses by their place in the list.
	Papers []string `json:"papers"`

	// Person is how a formula names somebody, and Ways are the verbs for how a paper was signed.
	Person  string                   `json:"person"`
	Ways    map[certentry.Way]string `json:"ways"`
	Phrases map[string]string        `json:"phrases"` // texts that several forms share, and name like values
	Forms   map[Name]Form            `json:"forms"`
}

// Origin says where a wording is from. It is not printed.
type Origin struct {
	Source string `json:"source,omitempty"`
	Unsure string `json:"unconfirmed,omitempty"` // what nobody has compared with the law
}

// Form is the wording of a formula or of a sheet.
type Form struct {
	printtemplate.Form
	// Source and Unsure are as in [Origin]. Unsure hides the list of the same name in JSON that formset has.
	Source string `json:"source,omitempty"`
	Unsure string `json:"unconfirmed,omitempty"`
}

// BookForm is how a book is named and ruled.
type BookForm struct {
	Title string `json:"title"`
	Sign  string `json:"sign"`           // such as "SCT/BS"
	Form  string `json:"form,omitempty"` // "Mẫu số 21"
	Origin
	Columns []printtemplate.Column `json:"columns"`
}

// KindForm is what the State says of one kind of certification.
type KindForm struct {
	// Procedures are the codes of its procedures. The counter takes the first that the office has.
	Procedures []string `json:"procedures"`
	// PostingDays is how long its public posting lasts, where it has one; 0 for a kind that has none.
	PostingDays int `json:"posting_days,omitempty"`
	Origin
}

var builtinSet = sync.OnceValue(func() (s Set) {
	if err := json.Unmarshal(builtin, &s); err != nil {
		panic(fmt.Sprintf("formula: read certification.json: %v", err))
	}
	return s
})

// Cache finds the wording of a day, and reads each published annex once. It is safe for concurrent use.
type Cache struct {
	mu   sync.Mutex
	read map[directory.Date]cached // by the annex's first day
}

type cached struct {
	body []byte
	set  Set
}

// On is the wording of a day. What a published annex leaves out is built in. An annex that this version cannot print
// is ignored as a whole.
func (c *Cache) On(a printtemplate.Annexes, day directory.Date) Set {
	annex, ok := a.Annex(Annex, day)
	if !ok {
		return builtinSet()
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	if known, ok := c.read[annex.From]; ok && bytes.Equal(known.body, annex.Body) {
		return known.set
	}
	var published Set
	err := json.Unmarshal(annex.Body, &published)
	s := published.over(builtinSet())
	if err != nil || len(s.faults()) > 0 {
		s = builtinSet()
	}
	c.read = merged(c.read, map[directory.Date]cached{annex.From: {annex.Body, s}})
	return s
}

// over fills the gaps of a set from another.
func (s Set) over(base Set) Set {
	s.Basis, s.Person = cmp.Or(s.Basis, base.Basis), cmp.Or(s.Person, base.Person)
	s.Books, s.Kinds, s.Ways = merged(base.Books, s.Books), merged(base.Kinds, s.Kinds), merged(base.Ways, s.Ways)
	s.Phrases, s.Forms = merged(base.Phrases, s.Phrases), merged(base.Forms, s.Forms)
	if s.Papers == nil {
		s.Papers = base.Papers
	}
	return s
}

func merged[K comparable, V any](base, over map[K]V) map[K]V {
	out := make(map[K]V, len(base))
	maps.Copy(out, base)
	maps.Copy(out, over)
	return out
}

// KindOf is the kind that a procedure certifies, false for any other procedure.
func (s Set) KindOf(procedure string) (certentry.Kind, bool) {
	for _, k := range certentry.Kinds() {
		if slices.Contains(s.Kinds[k].Procedures, procedure) {
			return k, true
		}
	}
	return "", false
}

// Volume names the volume of an entry: "01/2026-SCT/BS".
func (s Set) Volume(e certentry.Entry) string {
	return fmt.Sprintf("%s/%d-%s", certentry.Digits(e.Volume), e.Ref.Year, s.Books[e.Ref.Book].Sign)
}

// Number is the whole number of an entry: "125 quyển số 01/2026-SCT/BS".
func (s Set) Number(e certentry.Entry) string {
	return certentry.Digits(e.Ref.Number) + " quyển số " + s.Volume(e)
}
