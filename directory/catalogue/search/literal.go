package search

import (
	"hash/crc32"
	"maps"
	"slices"
	"strings"
)

// maxLiteralWords is how many words of a question are looked up literally.
const maxLiteralWords = 16

// literalIndex finds the procedures that hold every word of a question somewhere, the names of their papers included.
type literalIndex struct {
	docs map[string][]int32 // by literalKey
	keys []string           // sorted
	// pairs are the pairKeys of all words that stand in a row, sorted.
	pairs []uint64
}

func literalKey(w word) string { return w.alike + " " + w.marks }

// pairKey stands for two words in a row in a document. The second may be unfinished, so only its beginning counts.
func pairKey(doc int, a, b word) uint64 {
	key := append(append(make([]byte, 0, 32), a.alike...), ' ')
	return uint64(doc)<<32 | uint64(crc32.ChecksumIEEE(append(key, b.alike[:min(len(b.alike), pairLetters)]...)))
}

const pairLetters = 2

func (x *literalIndex) add(doc int, words []word) {
	for i, w := range words {
		if i > 0 {
			x.pairs = append(x.pairs, pairKey(doc, words[i-1], w))
		}
		key := literalKey(w)
		if docs := x.docs[key]; len(docs) == 0 || docs[len(docs)-1] != int32(doc) {
			x.docs[key] = append(docs, int32(doc))
		}
	}
}

func (x *literalIndex) finish() {
	x.keys = slices.Sorted(maps.Keys(x.docs))
	slices.Sort(x.pairs)
	x.pairs = slices.Clone(slices.Compact(x.pairs))
}

// byChance tells whether documents hold the words of a question only by chance. A few syllables without marks are
// somewhere in many procedures, so one of the documents must have them in a row.
func (x *literalIndex) byChance(words []word, docs []int) bool {
	if len(words) >= quotedWords || slices.ContainsFunc(words, func(w word) bool { return w.marks != "" }) {
		return false
	}
	return !slices.ContainsFunc(docs, func(doc int) bool {
		for i := 1; i < len(words); i++ {
			_, held := slices.BinarySearch(x.pairs, pairKey(doc, words[i-1], words[i]))
			if !held && len(words[i].alike) >= pairLetters {
				return false
			}
		}
		return true
	})
}

// find returns those of so many documents that hold all words with the marks that were typed. The last word may be
// the beginning of another.
func (x *literalIndex) find(words []word, size int) (docs []int) {
	words = words[:min(len(words), maxLiteralWords)]
	held := make([]uint8, size)
	for i, w := range words {
		prefix := w.alike
		if i < len(words)-1 {
			prefix += " "
		}
		at, _ := slices.BinarySearch(x.keys, prefix)
		for ; at < len(x.keys) && strings.HasPrefix(x.keys[at], prefix); at++ {
			if !fewerMarks(w.marks, x.keys[at]) {
				continue
			}
			for _, doc := range x.docs[x.keys[at]] {
				if held[doc] == uint8(i) {
					held[doc]++
				}
			}
		}
	}
	for doc, n := range held {
		if int(n) == len(words) {
			docs = append(docs, doc)
		}
	}
	return docs
}

// withMarks gives a question that is just one known phrase the marks that it lacks: "so do" is not sought as "sơ đồ".
func (x *lexicon) withMarks(words []word) []word {
	at := &x.root
	for _, w := range words {
		if at = x.next[edge{at, w.bare}]; at == nil || w.marks != "" {
			return words
		}
	}
	if len(words) == 1 || len(at.phrases) == 0 {
		return words
	}
	words = slices.Clone(words)
	for i, marks := range at.phrases[0].marks {
		words[i].marks = marks
	}
	return words
}
