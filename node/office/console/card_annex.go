package console

import (
	"cmp"
	"fmt"
	"slices"

	"motcua/directory"
	"motcua/directory/catalogue"
	"motcua/directory/catalogue/khanhhoa"
	"motcua/directory/catalogue/summary"
	"motcua/directory/normalize"
)

func cardKinds() (kinds []AnnexKind) {
	for _, name := range summary.AnnexNames() {
		lint := func(body []byte, t catalogue.Tables) []catalogue.Finding { return lintCards(name, body, t) }
		kinds = append(kinds, AnnexKind{Name: name, lint: lint})
	}
	return kinds
}

// builtinCards is the body of an annex of cards that is not published.
func builtinCards(name string, t catalogue.Tables, on directory.Date) []byte {
	return khanhhoa.Cards(nil, on).Body(t.Current(on)).Part(name).JSON()
}

// cardLint checks one annex of cards, or of the list.
type cardLint struct {
	annex   string
	annexOf func(code string) string
	seen    map[string]bool
	named   map[string][]string // the codes of the whole catalogue, by the key of their short name
	found   []catalogue.Finding
}

func lintCards(name string, body []byte, t catalogue.Tables) []catalogue.Finding {
	var b summary.Body
	if err := catalogue.DecodeStrictly(body, &b); err != nil {
		return []catalogue.Finding{badAnnex("", err.Error())}
	}
	l := cardLint{annex: name, annexOf: summary.AnnexOf, seen: map[string]bool{}, named: codesByShortName(t)}
	newest := t.Newest()
	for i, e := range b.Cards {
		at := fmt.Sprintf("cards[%d]", i)
		l.check(at, e.Procedure, e.Summary, e.Validate())
		if _, ok := newest[e.Procedure]; !ok {
			l.add(catalogue.NotInCatalogue, at, e.Procedure, e.Procedure)
		}
	}
	clear(l.seen)
	for i, e := range b.Listed {
		at := fmt.Sprintf("listed[%d]", i)
		l.check(at, e.Code, e.Card, e.Validate())
		l.checkPlace(at, e.Code, e.Field, []directory.LevelID{e.Level}, t)
	}
	return l.found
}

// checkPlace checks that the field and the levels of a listed entry exist.
func (l *cardLint) checkPlace(at, code, field string, levels []directory.LevelID, t catalogue.Tables) {
	if !slices.ContainsFunc(t.Fields, func(f directory.Field) bool { return f.ID == field }) {
		l.add(catalogue.UnknownField, at, code, field)
	}
	for _, id := range levels {
		if !slices.ContainsFunc(t.Levels, func(v directory.Level) bool { return v.ID == id }) {
			l.add(catalogue.UnknownLevel, at, code, string(id))
		}
	}
}

func codesByShortName(t catalogue.Tables) map[string][]string {
	book, procedures, out := khanhhoa.Cards(t.Annexes, t.On), t.Current(t.On), map[string][]string{}
	add := func(code string, c summary.Summary) {
		if key := normalize.Key(c.Short.VI); key != "" {
			out[key] = append(out[key], code)
		}
	}
	for _, p := range procedures {
		add(p.Code, book.Of(p))
	}
	for _, l := range book.Listed(procedures) {
		add(cmp.Or(l.Former, l.Code), l.Card)
	}
	return out
}

func (l *cardLint) add(fault catalogue.Fault, at, code, arg string) {
	l.found = append(l.found, catalogue.Finding{Code: fault, Procedure: code, Path: at, Args: []string{arg}})
}

func (l *cardLint) check(at, code string, c summary.Summary, invalid error) {
	switch want := l.annexOf(code); {
	case invalid != nil:
		l.add(catalogue.BadAnnex, at, code, invalid.Error())
	case code == "" || l.seen[code]:
		l.add(catalogue.AnnexID, at, code, code)
	case want != l.annex:
		l.add(catalogue.BadAnnex, at, code, fmt.Sprintf(
			"%s belongs in the configuration table %s; move it there", code, want))
	}
	l.seen[code] = true
	same := l.named[normalize.Key(c.Short.VI)]
	if i := slices.IndexFunc(same, func(other string) bool { return other != code }); i >= 0 {
		l.add(catalogue.SameName, at+".short", code, same[i])
	}
}
