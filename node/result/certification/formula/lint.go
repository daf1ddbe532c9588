package formula

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"motcua/directory/catalogue"
	"motcua/node/base/sorting"
	"motcua/node/catalogue/printtemplate"
	"motcua/node/dossier/certentry"
)

// The names of the values.
const (
	ofEntry = "office number volume code paper day day_words outside receiver signer signer_title copies pages sheets " +
		"names persons way unable "
	ofTranslation = ofEntry + "from to translator translator_identity"
	ofDeed        = ofEntry + "side_a side_b property deceased amends witnesses interpreter posted_from posted_to "
	ofTally       = "entries struck copies fee numbers "
	ofYear        = ofTally + "office book sign volume year opened closed signer signer_title "
	ofRow         = "number day names persons paper pages copies signer signer_title fee receipt code outside remarks " +
		"from to translator property deceased amends"

	inFormula = "number volume day signer signer_title "
	inSigned  = inFormula + "outside "
	inDeed    = inSigned + "witnesses interpreter unable "
)

// vocabulary is the names of the values that a form has, of those of its rows, and of those that it must show.
type vocabulary struct{ values, row, needed string }

var vocabularies = map[Name]vocabulary{
	Name(certentry.Copy):      {ofEntry, "", inFormula},
	Name(certentry.Signature): {ofEntry, "", inSigned + "persons"},
	electronic:                {ofEntry, "", inFormula},
	severalSign:               {ofEntry, "", inSigned + "persons unable"},
	fingerprint:               {ofEntry, "", inSigned + "persons"},
	unable:                    {ofEntry, "", inSigned + "persons"},

	pledge:                         {ofTranslation, "", "translator from to"},
	Name(certentry.Translation):    {ofTranslation, "", inSigned + "translator"},
	Name(certentry.OwnTranslation): {ofTranslation, "", inSigned + "translator"},

	Name(certentry.Transaction): {ofDeed, "", inDeed + "side_a side_b"},
	Name(certentry.Amendment):   {ofDeed, "", inDeed + "side_a side_b amends"},
	Name(certentry.Will):        {ofDeed, "", inDeed + "persons"},
	Name(certentry.Division):    {ofDeed, "", inDeed + "persons"},
	Name(certentry.Claim):       {ofDeed, "", inDeed + "persons"},
	Name(certentry.Disclaimer):  {ofDeed, "", inDeed + "persons"},

	slip: {"office names day numbers fee code receipt lookup", "", "numbers fee"},
	posting: {
		"office office_address office_phone code paper names deceased property posted_from posted_to", "",
		"deceased posted_from posted_to",
	},
	month:   {ofYear + "month", "", "month entries"},
	cover:   {ofYear, "", "volume"},
	closing: {ofYear + "passed", ofTally + "month", "year entries passed"},
}

// Bounds of a set.
const (
	maxColumns     = 12
	maxPapers      = 99
	maxPostingDays = 365
)

// Lint finds what keeps the body of an annex from being printed, and warns of what is marked as unsure.
func Lint(body []byte, _ catalogue.Tables) []catalogue.Finding {
	var s Set
	if err := catalogue.DecodeStrictly(body, &s); err != nil {
		return faultIf(true, "", "%v", err)
	}
	out := faultIf(strings.TrimSpace(s.Basis) == "", "basis", "name the decree that prescribes the formulas")
	out = append(out, s.over(builtinSet()).faults()...)
	return slices.Concat(out,
		doubts(s.Basis, "books", s.Books), doubts(s.Basis, "kinds", s.Kinds), doubts(s.Basis, "forms", s.Forms))
}

func (o Origin) doubt() string { return o.Unsure }
func (f Form) doubt() string   { return f.Unsure }

func doubts[K ~string, V interface{ doubt() string }](basis, path string, all map[K]V) (out []catalogue.Finding) {
	for _, k := range sorting.Keys(all) {
		if all[k].doubt() != "" {
			out = append(out, catalogue.Finding{
				Code: catalogue.Unconfirmed, Path: path + "." + string(k), Args: []string{basis},
			})
		}
	}
	return out
}

func faultIf(wrong bool, path, format string, args ...any) []catalogue.Finding {
	if !wrong {
		return nil
	}
	return []catalogue.Finding{{Code: catalogue.BadAnnex, Path: path, Args: []string{fmt.Sprintf(format, args...)}}}
}

func unknown[K ~string, V any](path string, all map[K]V, known []K) (out []catalogue.Finding) {
	for _, k := range sorting.Keys(all) {
		out = append(out, faultIf(!slices.Contains(known, k), path+"."+string(k), "no such name; there are %v", known)...)
	}
	return out
}

// faults are those of a whole set.
func (s Set) faults() []catalogue.Finding {
	names, texts := sorting.Keys(vocabularies), printtemplate.Set{Phrases: s.Phrases}
	person := printtemplate.Form{Title: "person", Lines: []printtemplate.Line{{Text: s.Person}}}
	out := slices.Concat(
		unknown("books", s.Books, certentry.Books()), unknown("kinds", s.Kinds, certentry.Kinds()),
		unknown("ways", s.Ways, certentry.Ways()), unknown("forms", s.Forms, names),
		faultIf(len(s.Papers) > maxPapers || slices.Contains(s.Papers, ""), "papers", "give at most %d titles", maxPapers),
		faultIf(slices.Contains(slices.Collect(maps.Values(s.Ways)), ""), "ways", "give each way its words"),
		printtemplate.Set{}.LintForm("person", person, "name identity way", "", "name identity way"), s.kindFaults(),
	)
	for _, name := range names {
		v := vocabularies[name]
		out = append(out, texts.LintForm("forms."+string(name), s.Forms[name].Form, v.values, v.row, v.needed)...)
	}
	for _, book := range certentry.Books() {
		out = append(out, s.Books[book].faults("books."+string(book))...)
	}
	return out
}

func (s Set) kindFaults() (out []catalogue.Finding) {
	for _, k := range certentry.Kinds() {
		path, days := "kinds."+string(k), s.Kinds[k].PostingDays
		out = append(out, faultIf(days < 0 || days > maxPostingDays || days > 0 && !k.OfEstate(), path+".posting_days",
			"only an estate is posted, for at most %d days", maxPostingDays)...)
		for _, code := range s.Kinds[k].Procedures {
			first, _ := s.KindOf(code)
			out = append(out, faultIf(first != k, path+".procedures", "%s is a procedure of %s too", code, first)...)
		}
	}
	return out
}

func (b BookForm) faults(path string) []catalogue.Finding {
	table := printtemplate.Form{Title: b.Title, Lines: []printtemplate.Line{{Columns: b.Columns}}}
	out := printtemplate.Set{}.LintForm(path, table, "", ofRow, "number day paper signer remarks")
	for i := range out {
		out[i].Path = strings.Replace(out[i].Path, ".lines[0]", "", 1)
	}
	return slices.Concat(out,
		faultIf(strings.TrimSpace(b.Sign) == "", path+".sign", "give the sign of the book"),
		faultIf(len(b.Columns) < 2 || len(b.Columns) > maxColumns || b.Columns[0].Text != "{number}", path+".columns",
			"give 2 to %d columns, of which the first is {number}", maxColumns))
}
