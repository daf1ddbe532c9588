package centre

import (
	"fmt"
	"slices"

	"motcua/directory"
	"motcua/directory/card"
	"motcua/directory/catalogue"
	"motcua/directory/fold"
	"motcua/directory/khanhhoa"
)

func cardKinds() (kinds []AnnexKind) {
	for _, name := range card.AnnexNames() {
		lint := func(body []byte, t catalogue.Tables) []catalogue.Finding { return lintCards(name, body, t) }
		kinds = append(kinds, AnnexKind{Name: name, lint: lint})
	}
	return kinds
}

// builtinCards is the body of an annex of cards that is not published.
func builtinCards(name string, t catalogue.Tables, on directory.Date) []byte {
	return khanhhoa.Cards(nil, on).Body(t.Current(on)).Part(name).JSON()
}

// cardLint checks one annex of cards.
type cardLint struct {
	annex string
	seen  map[string]bool
	named map[string][]string // the codes of the whole catalogue, by the key of their short name
	found []catalogue.Finding
}

func lintCards(name string, body []byte, t catalogue.Tables) []catalogue.Finding {
	var b card.Body
	if err := catalogue.DecodeStrictly(body, &b); err != nil {
		return []catalogue.Finding{{Code: catalogue.BadAnnex, Args: []string{err.Error()}}}
	}
	l := cardLint{annex: name, seen: map[string]bool{}, named: codesByShortName(t)}
	newest := t.Newest()
	for i, e := range b.Cards {
		at := fmt.Sprintf("cards[%d]", i)
		l.check(at, e.Procedure, e.Card, e.Validate())
		if _, ok := newest[e.Procedure]; !ok {
			l.add(catalogue.NotInCatalogue, at, e.Procedure, e.Procedure)
		}
	}
	clear(l.seen)
	for i, e := range b.Listed {
		at := fmt.Sprintf("listed[%d]", i)
		l.check(at, e.Code, e.Card, e.Validate())
		if !slices.ContainsFunc(t.Fields, func(f directory.Field) bool { return f.ID == e.Field }) {
			l.add(catalogue.UnknownField, at, e.Code, e.Field)
		}
		if !slices.ContainsFunc(t.Levels, func(v directory.Level) bool { return v.ID == e.Level }) {
			l.add(catalogue.UnknownLevel, at, e.Code, string(e.Level))
		}
	}
	return l.found
}

func codesByShortName(t catalogue.Tables) map[string][]string {
	book, procedures, out := khanhhoa.Cards(t.Annexes, t.On), t.Current(t.On), map[string][]string{}
	add := func(code string, c card.Card) {
		if key := fold.Key(c.Short.VI); key != "" {
			out[key] = append(out[key], code)
		}
	}
	for _, p := range procedures {
		add(p.Code, book.Of(p))
	}
	for _, l := range book.Listed(procedures) {
		add(l.Code, l.Card)
	}
	return out
}

func (l *cardLint) add(fault catalogue.Fault, at, code, arg string) {
	l.found = append(l.found, catalogue.Finding{Code: fault, Procedure: code, Path: at, Args: []string{arg}})
}

func (l *cardLint) check(at, code string, c card.Card, invalid error) {
	switch want := card.AnnexOf(code); {
	case invalid != nil:
		l.add(catalogue.BadAnnex, at, code, invalid.Error())
	case code == "" || l.seen[code]:
		l.add(catalogue.AnnexID, at, code, code)
	case want != l.annex:
		l.add(catalogue.BadAnnex, at, code, fmt.Sprintf(
			"%s belongs in the configuration table %s; move it there", code, want))
	}
	l.seen[code] = true
	same := l.named[fold.Key(c.Short.VI)]
	if i := slices.IndexFunc(same, func(other string) bool { return other != code }); i >= 0 {
		l.add(catalogue.SameName, at+".short", code, same[i])
	}
}
