// Package match compares what a clerk has typed with names and dossier codes.
//
// Indexes find a name without its marks, so "Thúy" also finds Thủy and Thụy. This package puts the name as it was
// typed first. Composed and decomposed letters are the same to it, and so are "Thuý" and "Thúy".
package match

import (
	"slices"
	"strings"

	"motcua/directory/normalize"
	"motcua/node/base/sorting"
	"motcua/node/store"
)

// Rank says how well a name fits what was typed. The best is the least.
type Rank int

// The ranks.
const (
	Whole      Rank = iota // it is the name
	Words                  // the name has each word as it was typed
	Compatible             // it has the words that were typed with marks; the last may be a beginning
	OtherMarks
)

// Name is what was typed for a name.
type Name struct {
	words, marked []string // as normalize.Key writes them
}

// Typed reads a name, or some of its words.
func Typed(s string) Name {
	n := Name{words: keyWords(s)}
	for _, word := range n.words {
		if normalize.Fold(word) != word {
			n.marked = append(n.marked, word)
		}
	}
	return n
}

func keyWords(s string) []string { return strings.Fields(normalize.Key(normalize.Respell(s))) }

// HasMarks tells whether any letter was typed with a mark.
func (n Name) HasMarks() bool { return len(n.marked) > 0 }

// Rank ranks a name that a search without marks has found.
func (n Name) Rank(name string) Rank {
	words := keyWords(name)
	lacks := func(typed string) bool { return !slices.Contains(words, typed) }
	contradicts := func(typed string) bool {
		unfinished := typed == n.words[len(n.words)-1]
		return lacks(typed) && !(unfinished && beginsOneOf(words, typed))
	}

	switch {
	case slices.Equal(words, n.words):
		return Whole
	case !slices.ContainsFunc(n.words, lacks):
		return Words
	case !slices.ContainsFunc(n.marked, contradicts):
		return Compatible
	}
	return OtherMarks
}

// tones are the marks that normalize.Key moves to the end of a word.
const tones = "\u0300\u0301\u0303\u0309\u0323"

func beginsOneOf(words []string, typed string) bool {
	letters := strings.TrimRight(typed, tones)
	return slices.ContainsFunc(words, func(word string) bool {
		return strings.HasPrefix(word, letters) && strings.HasSuffix(word, typed[len(letters):])
	})
}

// How many of the newest rows are ranked. Few names have no mark, so a search without any reads less.
const (
	rankedWithMarks = 1000
	rankedWithout   = 100
)

// Rows returns the newest rows that a search finds, those that fit best first. Older ones follow at the cursor.
func Rows(t *store.Tx, s store.Search) ([]store.Row, store.Cursor, error) {
	typed, most := Typed(s.Name), rankedWithout
	if typed.HasMarks() {
		most = rankedWithMarks
	}
	rows, older, err := t.Rows().Found(s, "", most)

	ranks := map[string]Rank{}
	for i := range rows {
		if _, known := ranks[rows[i].Applicant]; !known {
			ranks[rows[i].Applicant] = typed.Rank(rows[i].Applicant)
		}
	}
	sorting.SortStableFunc(rows, func(a, b store.Row) int { return int(ranks[a.Applicant] - ranks[b.Applicant]) })
	return rows, older, err
}
