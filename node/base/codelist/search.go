package codelist

import (
	"cmp"
	"slices"
	"strings"

	"motcua/node/base/sorting"
)

// A Match is an entry that a search found.
type Match struct {
	Entry
	// Former is the former or other name by which the entry was found, or empty.
	Former string
}

// How well a name answers a query, best first.
const (
	rankCode   = 4 * iota
	rankWhole  // the query is the name
	rankBare   // but for the marks
	rankStart  // the name starts with the query
	rankInside // the name has all its words
	rankAround // the query has the name, and words of its areas
	rankAreas  // the name and its areas have all its words

	// Among equals the home province comes first, and then present names.
	rankAway   = 2
	rankFormer = 1
)

// Search returns at most most entries for what a person typed, the best first. The text needs no marks, may shorten
// kinds (P., TP) and may end inside a word. A commune that was split gives all its successors.
func (l *List) Search(text string, most int) []Match {
	q, ok := newQuery(text)
	if !ok {
		return nil
	}
	type hit struct {
		*name
		rank int
	}
	var hits []hit
	if e, ok := l.ByCode(strings.TrimSpace(text)); ok {
		hits = append(hits, hit{&name{codes: e.Code}, rankCode})
	}
	names, words := l.names(), q.words()
	for i := range names {
		rank, ok := q.rank(names[i], words)
		if !ok {
			continue
		}
		if names[i].former {
			rank += rankFormer
		}
		if !names[i].in.within(l.home) {
			rank += rankAway
		}
		hits = append(hits, hit{&names[i], rank})
	}
	sorting.SortStableFunc(hits, func(a, b hit) int { return cmp.Compare(a.rank, b.rank) })

	var found []Match
	seen := map[string]bool{}
	for _, h := range hits {
		for code := range strings.FieldsSeq(h.codes) {
			if len(found) >= most {
				return found
			}
			e, ok := l.ByCode(code)
			if ok && !seen[code] {
				seen[code] = true
				found = append(found, Match{e, h.asFormer()})
			}
		}
	}
	return found
}

// asFormer returns a former name with the district and province of its time.
func (n name) asFormer() string {
	if !n.former {
		return ""
	}
	parts := []string{capital(n.text().VI)}
	for a := n.in; a != nil && a.code == ""; a = a.in {
		if a.place != n.place { // an island district had no communes
			parts = append(parts, a.text().VI)
		}
	}
	return strings.Join(parts, ", ")
}

// words returns the words of the query, once each. All but the last end with a space: they must be found whole.
func (q query) words() []string {
	var words []string
	for w := range strings.SplitAfterSeq(strings.TrimSuffix(q.key, " "), " ") {
		if !slices.Contains(words, w) {
			words = append(words, w)
		}
	}
	return words
}

func (q query) rank(n name, words []string) (int, bool) {
	if f, ok := q.whole(n); ok {
		if f.exact || f.bare {
			return rankWhole, true
		}
		return rankBare, true
	}
	for _, at := range n.starts(q.key) {
		if at < len(q.key) && strings.HasPrefix(n.key, q.key[at:len(q.key)-1]) {
			return rankStart, true
		}
	}
	rank := rankInside
	for _, w := range words {
		if n.has(w) {
			continue
		}
		if !n.in.has(w) {
			return 0, false
		}
		rank = rankAreas
	}
	if rank > rankInside && strings.Contains(q.key, n.key) {
		return rankAround, true
	}
	return rank, true
}

// has reports whether a word of the name or of its kind starts with w.
func (k keyed) has(w string) bool {
	if hasWord(k.key, w) {
		return true
	}
	if k.kind == nil {
		return false
	}
	return hasWord(k.kind.after, w) || slices.ContainsFunc(k.kind.before, func(s string) bool { return hasWord(s, w) })
}

// has reports whether the area or one around it has the word.
func (a *area) has(w string) bool {
	for ; a != nil; a = a.in {
		if slices.ContainsFunc(a.spellings, func(s keyed) bool { return s.has(w) }) {
			return true
		}
	}
	return false
}

func hasWord(key, w string) bool {
	for ; key != ""; _, key, _ = strings.Cut(key, " ") {
		if strings.HasPrefix(key, w) {
			return true
		}
	}
	return false
}
