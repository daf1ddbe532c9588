package codelist

import (
	"slices"
	"strings"

	"motcua/node/base/sorting"
)

// An index spares a query the comparison with every name.
type index struct {
	byWord map[string][]int // the places of the names, by their first word
	areas  []*area          // in which any name lies; nil stands for none
}

func indexOf(names []name) index {
	x, seen := index{byWord: map[string][]int{}}, map[*area]bool{}
	for i, n := range names {
		word, _, _ := strings.Cut(n.key, " ")
		x.byWord[word] = append(x.byWord[word], i)
		if !seen[n.in] {
			x.areas, seen[n.in] = append(x.areas, n.in), true
		}
	}
	return x
}

// kindWords is the most words that a kind has before a name: "thị trấn".
const kindWords = 2

// beginning returns the names that a query may begin with, in the order of the list.
func (l *List) beginning(q query) (out []name) {
	var places []int
	words := strings.Split(q.key, " ")
	for _, word := range words[:min(len(words), kindWords+1)] {
		places = append(places, l.index().byWord[word]...)
	}
	sorting.Sort(places)
	for _, i := range slices.Compact(places) {
		if n := l.names()[i]; strings.Contains(q.key, n.key) {
			out = append(out, n)
		}
	}
	return out
}
