package formula

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/catalogue/printtemplate"
	"motcua/node/document/layout"
	"motcua/node/document/letterhead"
	"motcua/node/dossier/certentry"
	"motcua/node/dossier/letter"
)

// Name names a form. Each [certentry.Kind] is the name of its formula.
type Name string

// The forms beside those of the kinds.
const (
	severalSign Name = "signatures" // of several persons in one paper
	fingerprint Name = "fingerprint"
	unable      Name = "unable"
	pledge      Name = "pledge" // of a translator; it stands above the formula

	electronic Name = "electronic" // the last page of an electronic copy

	slip    Name = "slip"
	posting Name = "posting"
	month   Name = "month"
	cover   Name = "cover"
	closing Name = "closing"
)

// Passage is some lines with the places to sign below them.
type Passage struct {
	Title string // printed only where the passage begins a sheet
	Lines []layout.Block
	Signs []layout.Sign
}

// Formula words an entry: one passage or, for a translation, the translator's pledge and then the certifier's passage.
// Office is the office's name on the entry's day. What nobody has entered is a dotted line. A struck entry has no
// formula.
func (s Set) Formula(e certentry.Entry, office string) (out []Passage) {
	if e.Void() != nil {
		return nil
	}
	v := s.valuesOf(e)
	if e.Kind.Book() == certentry.Translations {
		out = append(out, s.passage(pledge, office, v))
	}
	return append(out, s.passage(nameOf(e), office, v))
}

// Electronic words the last page of an electronic copy, whose scan has so many pages. Nobody fills in a signed file,
// so a title that is not known is left out.
func (s Set) Electronic(e certentry.Entry, office string, pages uint32) Passage {
	v := s.valuesOf(e)
	v["pages"], v["signer_title"] = count(pages), e.Signer.Title
	return s.passage(electronic, office, v)
}

func nameOf(e certentry.Entry) Name {
	switch {
	case e.Kind != certentry.Signature || len(e.Persons) == 0:
	case len(e.Persons) > 1:
		return severalSign
	case e.Persons[0].Way == certentry.Fingerprint:
		return fingerprint
	case e.Persons[0].Way == certentry.Unable:
		return unable
	}
	return Name(e.Kind)
}

func (s Set) fill(
	f printtemplate.Form, h letter.Head, at time.Time, v printtemplate.Values, rows []printtemplate.Values,
) layout.Sheet {
	set, title := printtemplate.Set{Basis: s.Basis, Phrases: s.Phrases}, v["signer_title"]
	own := printtemplate.Values{}
	maps.Copy(own, v)

	// A sentence names the signer's post. Above the signature stand all lines of the title.
	own["signer_title"] = letterhead.Post(title)
	sheet := set.FillForm(f, h, at, own, rows).Sheet
	own["signer_title"] = letterhead.Lines(title)
	sheet.Signs = set.FillForm(printtemplate.Form{Signs: f.Signs}, h, at, own, nil).Signs
	return sheet
}

// passage words a form. Where nobody has received the paper, the receiver's place to sign is left out.
func (s Set) passage(name Name, office string, v printtemplate.Values) Passage {
	f := s.Forms[name].Form
	f.Signs = slices.DeleteFunc(slices.Clone(f.Signs), func(x printtemplate.Sign) bool {
		return strings.Contains(x.Name, "{receiver}") && v["receiver"] == ""
	})
	sheet := s.fill(f, letter.Head{Name: office}, time.Time{}, v, nil)
	return Passage{sheet.Title, sheet.Blocks, sheet.Signs}
}

// shortDots stand for a number that nobody has entered.
const shortDots = "……"

func count(n uint32) string {
	if n == 0 {
		return shortDots
	}
	return certentry.Digits(n)
}

// dayWords is "05 tháng 02 năm 2026". Decree 30/2020 puts a zero before January and February only.
func dayWords(t time.Time) string {
	y, m, d := t.In(directory.Zone).Date()
	if m <= time.February {
		return fmt.Sprintf("%02d tháng %02d năm %d", d, m, y)
	}
	return fmt.Sprintf("%02d tháng %d năm %d", d, m, y)
}

func (s Set) valuesOf(e certentry.Entry) printtemplate.Values {
	v := printtemplate.Values{
		"number": certentry.Digits(e.Ref.Number), "volume": s.Volume(e), "code": e.Code, "paper": e.Paper,
		"day": dayWords(e.Time()), "day_words": i18n.SpellDate(string(e.Day())), "outside": e.Place,
		"signer": cmp.Or(e.Signer.Name, printtemplate.Dots), "signer_title": cmp.Or(e.Signer.Title, printtemplate.Dots),
		"copies": count(e.Copies), "pages": count(e.Pages), "sheets": shortDots,
	}
	if e.Pages == 1 {
		v["sheets"] = count(1)
	}
	if e.Place == "" { // outside the office, people sign before the certifier
		v["receiver"] = cmp.Or(e.Clerk.Name, printtemplate.Dots)
	}
	s.addPersons(v, e.Persons)
	if t := e.Translation; t != nil {
		who := t.Translator
		if e.Kind == certentry.OwnTranslation && len(e.Persons) > 0 {
			who = e.Persons[0]
		}
		v["from"], v["to"], v["translator"], v["translator_identity"] = t.From, t.To, who.Name, who.Identity
	}
	if d := e.Deed; d != nil {
		s.addDeed(v, *d)
	}
	return v
}

func (s Set) addDeed(v printtemplate.Values, d certentry.Deed) {
	v["property"], v["deceased"], v["amends"], v["sheets"] = d.Holdings(), d.Deceased, d.Amends, count(d.Sheets)
	v["witnesses"] = s.list(d.Witnesses, "; ", false)
	if d.Interpreter.Name != "" {
		v["interpreter"] = s.person(d.Interpreter, false)
	}
	if d.Posting.From != "" {
		v["posted_from"], v["posted_to"] = i18n.VI.Day(d.Posting.From), i18n.VI.Day(d.Posting.To)
	}
}

// addPersons names those who take part, and how they have signed. Where their ways differ, each has the own.
func (s Set) addPersons(v printtemplate.Values, all []certentry.Person) {
	only := func(keep func(certentry.Person) bool) []certentry.Person {
		return slices.DeleteFunc(slices.Clone(all), func(p certentry.Person) bool { return !keep(p) })
	}
	able := only(func(p certentry.Person) bool { return p.Way != certentry.Unable })
	var ways []string
	for _, w := range certentry.Ways() {
		if slices.ContainsFunc(able, func(p certentry.Person) bool { return cmp.Or(p.Way, certentry.Signed) == w }) {
			ways = append(ways, s.Ways[w])
		}
	}
	mixed := len(ways) > 1
	v["way"], v["names"], v["persons"] = strings.Join(ways, "/"), names(all), s.list(all, "\n", mixed)
	v["side_a"] = s.list(only(func(p certentry.Person) bool { return p.Side != "B" }), "\n", mixed)
	v["side_b"] = s.list(only(func(p certentry.Person) bool { return p.Side == "B" }), "\n", mixed)
	v["unable"] = names(only(func(p certentry.Person) bool { return p.Way == certentry.Unable }))
}

func names(all []certentry.Person) string {
	var out []string
	for _, p := range all {
		out = append(out, p.Name)
	}
	return strings.Join(out, ", ")
}

// list names persons. Where each has a line, several are numbered.
func (s Set) list(all []certentry.Person, between string, withWay bool) string {
	var out []string
	for i, p := range all {
		if out = append(out, s.person(p, withWay)); len(all) > 1 && between == "\n" {
			out[i] = fmt.Sprintf("%d. %s", i+1, out[i])
		}
	}
	return strings.Join(out, between)
}

func (s Set) person(p certentry.Person, withWay bool) string {
	v := printtemplate.Values{"name": cmp.Or(p.Name, printtemplate.Dots),
		"identity": cmp.Or(p.Identity, printtemplate.Dots)}
	if withWay {
		v["way"] = s.Ways[cmp.Or(p.Way, certentry.Signed)]
	}
	named := printtemplate.Say(s.Person, v)
	if p.Honorific != "" {
		named = strings.Replace(named, "Ông/bà", p.Honorific, 1)
	}
	if p.For.Name == "" {
		return named
	}
	return printtemplate.Say(represented, printtemplate.Values{"party": p.For.String(), "capacity": p.For.Capacity}) +
		" " + named
}

// represented stands before a representative. It was not compared with the decree's forms.
const represented = "{party}; người đại diện[ ({capacity})]:"
