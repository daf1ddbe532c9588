package refresh

import (
	"encoding/base64"
	"slices"
	"strings"

	"motcua/crypto/digest"
	"motcua/directory/normalize"
	"motcua/node/base/sorting"
)

// item is what is compared as one: a document, a legal act, or all of any other part.
type item struct {
	id          string   // of a document or an act
	place       int      // among the items of its part, -1 for none
	name, words []string // sorted: the first words of the name, and all of name and note
	fingerprint string
}

// absent stands for an item that a procedure does not have.
var absent = item{place: -1, fingerprint: "-"}

// newItem ignores case, accents, punctuation and order. Fingerprints are stored, so their recipe must not change.
func newItem(name, note string) item {
	const leading = 12 // words; the rest of a long name may speak of other documents
	first, words := wordsOf(name), sorting.Sorted(wordsOf(name+" "+note))
	first = sorting.Sorted(first[:min(leading, len(first))])
	return item{name: first, words: words, fingerprint: digestOf(strings.Join(words, " "))}
}

func digestOf(text string) string {
	sum := digest.Of([]byte(text))
	return base64.RawURLEncoding.EncodeToString(sum[:])[:5]
}

// key tells an item from the others of its part, also after it has changed.
func (it item) key() string { return digestOf(it.id) }

func itemOf(all []item, key string) item {
	if i := slices.IndexFunc(all, func(it item) bool { return it.key() == key }); i >= 0 {
		return all[i]
	}
	return absent
}

func wordsOf(text string) []string {
	words := normalize.AlikeWords(text)
	for i, w := range words {
		words[i] = strings.TrimLeft(w, "0")
	}
	return words
}

// share is how much of some words is among others, from 0 to 1.
func share(words, others []string) float64 {
	found := 0
	for _, w := range words {
		if _, ok := slices.BinarySearch(others, w); ok {
			found++
		}
	}
	return float64(found) / float64(max(1, len(words)))
}

// closest returns the item with which this one has most words in common.
func (it item) closest(all []item) item {
	found, best := absent, -1.0
	for _, other := range all {
		score := share(it.name, other.name) + share(it.words, other.words) + share(other.words, it.words)
		if score > best {
			found, best = other, score
		}
	}
	return found
}

// rewords tells whether two items are the same document.
func (it item) rewords(other item) bool {
	const most = 0.6
	return max(share(it.name, other.name), share(other.name, it.name)) >= most
}
