package wordimport

import (
	"cmp"
	"slices"
	"strings"

	"motcua/node/base/sorting"
	"motcua/node/dossier/form"
)

// alike is the likeness from which two labels are taken to ask the same.
const alike = 0.7

// wordSet has the words of a label that tell it from others, sorted.
type wordSet []string

func wordsOf(label string) wordSet {
	words := strings.Fields(synonyms.Replace(key(label)))
	sorting.Sort(words)
	return slices.DeleteFunc(slices.Compact(words), fillers.are)
}

// likeness is 1 for the same words, and 0 for none in common. It is higher where one label only says more.
func (a wordSet) likeness(b wordSet) float64 {
	common := 0.0
	for _, word := range a {
		if _, has := slices.BinarySearch(b, word); has {
			common++
		}
	}
	if common == 0 || slices.Contains(a, "không") != slices.Contains(b, "không") {
		return 0
	}

	dice := 2 * common / float64(len(a)+len(b))
	if common == 1 {
		return dice
	}
	return (dice + common/float64(min(len(a), len(b)))) / 2
}

// hasHeadOf tells whether it has the first word that counts in a label. In Vietnamese that word says what is asked.
func (a wordSet) hasHeadOf(label string) bool {
	words := slices.DeleteFunc(strings.Fields(synonyms.Replace(key(label))), fillers.are)
	return len(words) > 0 && slices.Contains(a, words[0])
}

// matchOptions finds for each box of a paper the option that says the same, "" for none. The best pairs go first.
func matchOptions(boxes []Option, options []form.Option) []string {
	type pair struct {
		box      int
		value    string
		likeness float64
	}
	var labels []wordSet
	for _, o := range options {
		labels = append(labels, wordsOf(o.Label.VI))
	}

	var pairs []pair
	for i, box := range boxes {
		words := wordsOf(box.Label)
		for j, o := range options {
			if likeness := words.likeness(labels[j]); likeness >= alike {
				pairs = append(pairs, pair{i, o.Value, likeness})
			}
		}
	}
	sorting.SortStableFunc(pairs, func(a, b pair) int { return cmp.Compare(b.likeness, a.likeness) })

	values := make([]string, len(boxes))
	for _, p := range pairs {
		if values[p.box] == "" && !slices.Contains(values, p.value) {
			values[p.box] = p.value
		}
	}
	return values
}

// roleIn is the role that a text names first, "" for none.
func roleIn(text string) (role string) {
	text = key(text)
	first := len(text)
	for _, words := range roles {
		for _, phrase := range words {
			if at := strings.Index(text, phrase); at >= 0 && at < first {
				role, first = words[0], at
			}
		}
	}
	return role
}
