package codelist

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"motcua/directory/normalize"
)

// maxText bounds what is looked up, in bytes. The longest name with its district and province has room in it.
const maxText = 400

// A name is one way to call an entry.
type name struct {
	keyed
	in     *area
	codes  string // of the entry, or of all successors of a commune that was split, with spaces between them
	former bool
	// unsure is set where the commune may have more successors than codes has.
	unsure bool
	// became is the [Unit.Key] of its commune on 30 June 2025. Only an earlier name has one.
	became string
}

func namesOf(items []item) []name {
	names := make([]name, 0, len(items))
	for _, it := range items {
		add := func(p place, former bool) {
			names = append(names, name{keyed: keyed{p, keyOf(p.name)}, in: it.in, codes: it.Code, former: former})
		}
		add(it.own, false)
		if it.own.kind == nil && it.Name.EN != it.Name.VI {
			add(place{name: it.Name.EN}, false)
		}
		for _, p := range it.others {
			add(place{cmp.Or(p.kind, it.own.kind), p.name}, true)
		}
	}
	return names
}

// A query is a text that somebody typed.
type query struct {
	key    string
	marked []string // the words of key with their marks
}

// numbered finds "P1", "Q.01" and "phường 05".
var numbered = regexp.MustCompile(`(?i)(^|[\s,])(p|f|q|phường|phuong|quận|quan)[.\s]*0*([1-9])`)

func newQuery(text string) (query, bool) {
	if len(text) > maxText {
		return query{}, false
	}
	text = numbered.ReplaceAllString(text, "$1$2 $3")
	q := query{keyOf(text), markedWords(text)}
	return q, len(q.marked) > 0 && len(q.marked) == strings.Count(q.key, " ")
}

func markedWords(text string) []string {
	return strings.Fields(strings.ReplaceAll(normalize.Key(normalize.Respell(text)), "y", "i"))
}

// A fit says how a query agrees with a name.
type fit struct {
	full  bool // the query has the kind and the province, where the name has them
	exact bool // it has the marks of the name
	bare  bool // it has no marks in the name
}

// whole reports whether the query is the name, with or without its kind and areas. Marks are not compared.
func (q query) whole(n name) (fit, bool) {
	rest, at, withKind, ok := n.cut(q.key)
	if !ok || !n.in.named(rest) {
		return fit{}, false
	}
	typed := q.marked[strings.Count(q.key[:at], " "):][:strings.Count(n.key, " ")]
	words := strings.Join(typed, " ")
	return fit{
		full:  n.in == nil || withKind && !(*area)(nil).named(rest),
		exact: slices.Equal(typed, markedWords(n.name)),
		bare:  normalize.Fold(words) == words,
	}, true
}

// Resolve returns the entry that the text means. The text is a code or a whole name: in either language, present,
// former or other, with or without its kind and province, with its marks or with none.
//
// A present name in full means its entry. Any other text must lead to one entry, whichever name it is read as. So a
// name that two communes have or had means none, and neither does a commune that was split, or may have been.
func (l *List) Resolve(text string) (Entry, bool) {
	text = strings.TrimSpace(text)
	if e, ok := l.ByCode(text); ok {
		return e, true
	}
	q, ok := newQuery(text)
	if !ok {
		return Entry{}, false
	}
	var exact, full, spelled, all []name
	marks := strings.Join(q.marked, " ") != normalize.Fold(strings.Join(q.marked, " "))
	for _, n := range l.beginning(q) {
		f, ok := q.whole(n)
		if !ok || !f.exact && !f.bare || livesOn(n, all) {
			continue
		}
		all = append(all, n)
		if f.exact && marks { // who writes marks means "Nga Thanh", not "Nga Thạnh"
			spelled = append(spelled, n)
		}
		if f.full && !n.former {
			full = append(full, n)
			if f.exact {
				exact = append(exact, n)
			}
		}
	}
	for _, found := range [][]name{exact, full, spelled, all} {
		if len(found) == 0 {
			continue
		}
		if slices.ContainsFunc(found, func(n name) bool { return n.codes != found[0].codes }) {
			return Entry{}, false
		}
		if !slices.ContainsFunc(found, func(n name) bool { return !n.unsure }) {
			return Entry{}, false
		}
		return l.ByCode(found[0].codes)
	}
	return l.ByCode(strings.ToUpper(text)) // after the names: "Nga" is Russia, and NGA is the code of Nigeria
}

// Complete is [List.Resolve] for a text that is being typed: it may break off in the district or province.
func (l *List) Complete(text string) (Entry, bool) {
	if e, ok := l.Resolve(text); ok {
		return e, true
	}
	found := l.Search(text, 2)
	if len(found) != 1 || len(l.Units(text)) > 0 { // a whole name that does not resolve is asked about
		return Entry{}, false
	}
	const longestArea = 4 // words
	words := strings.Fields(text)
	for n := len(words) - 1; n > 0 && n >= len(words)-longestArea; n-- {
		if e, _ := l.Resolve(strings.Join(words[:n], " ")); e == found[0].Entry {
			return e, true
		}
	}
	return Entry{}, false
}

// livesOn reports whether n is a former name that one of its successors among found still has.
func livesOn(n name, found []name) bool {
	return n.former && slices.ContainsFunc(found, func(p name) bool {
		return !p.former && p.place == n.place && slices.Contains(strings.Fields(n.codes), p.codes)
	})
}

// Agree reports whether a code and a name can be those of one entry. Other systems number some lists differently, so a
// name that means another entry does not agree.
func (l *List) Agree(code, text string) bool {
	want, known := l.ByCode(code)
	if e, ok := l.Resolve(text); ok || !known {
		return known && e == want
	}
	q, ok := newQuery(text)
	return ok && slices.ContainsFunc(l.beginning(q), func(n name) bool {
		_, whole := q.whole(n)
		return whole && slices.Contains(strings.Fields(n.codes), code)
	})
}
