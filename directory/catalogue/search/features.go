package search

import (
	"hash/crc32"
	"math"
	"slices"
)

// What a feature weighs, before its rarity counts.
const (
	subjectWeight  = 1.0
	generalWeight  = 0.7
	pairWeight     = 0.45
	syllableWeight = 0.36
	// echoWeight is for what a term has counted already. It lets the very words win over their synonyms.
	echoWeight = 0.1
	// pairEchoWeight is the same for two words in a row. One term may stand for things that such a pair tells apart.
	pairEchoWeight = 0.2
	// withinShare is how much a term counts that lies within another.
	withinShare = 0.4
)

// feature is something that two texts can share: a term, a pair of syllables, or a syllable.
type feature struct {
	key    string
	weight float32
	// echo is set for a feature that repeats another. A text is covered without it.
	echo bool
	// subject is set for a term that is not general, and that was surely meant.
	subject bool
	general bool
	pair    bool
	// doubt is above 0 for a term that is little more than a guess. It covers a line so much less.
	doubt float32
}

// id stands for the key in the index. Of a province's features, a handful share their id with another.
func (f feature) id() uint32 { return crc32.ChecksumIEEE([]byte(f.key)) }

// features is a set; of two with one key the heavier stays.
type features []feature

func (fs *features) add(f feature) {
	switch i := slices.IndexFunc(*fs, func(g feature) bool { return g.key == f.key }); {
	case i < 0:
		*fs = append(*fs, f)
	case f.weight > (*fs)[i].weight:
		(*fs)[i] = f
	}
}

// role is what a word is in its text.
type role uint8

const (
	free     role = iota
	empty         // a filler
	alone         // a term by itself
	inPhrase      // part of a longer term
)

func rolesOf(words []word, spans []span) []role {
	roles := make([]role, len(words))
	for _, s := range spans {
		r := inPhrase
		switch {
		case s.sure <= wrongMark:
			continue
		case s.terms[0] == filler:
			r = empty
		case s.to-s.from == 1:
			r = alone
		}
		for i := s.from; i < s.to; i++ {
			roles[i] = max(roles[i], r)
		}
	}
	return roles
}

// features returns the terms and the pairs of a text.
func (x *lexicon) features(words []word, spans []span, roles []role) (out features) {
	for _, s := range spans {
		share := s.sure / float32(math.Sqrt(float64(len(s.terms))))
		if s.terms[0] == filler { // "de" is far more often "để" than "đẻ"
			share /= 3
		}
		for _, t := range s.terms {
			if t != filler {
				x.addTerm(&out, x.terms[t], share)
			}
		}
	}
	for i := 1; i < len(words); i++ {
		f := feature{key: pair(words[i-1], words[i]), weight: pairEchoWeight, echo: true, pair: true}
		switch a, b := min(roles[i-1], roles[i]), max(roles[i-1], roles[i]); {
		case a == empty && b == empty:
			continue
		case a == free && (b == free || b == alone):
			f.weight, f.echo = pairWeight, false
		}
		out.add(f)
	}
	return out
}

func (x *lexicon) addTerm(out *features, t term, share float32) {
	out.add(feature{
		key: t.feature, weight: share * t.weight(), general: t.general, subject: !t.general && share > guessedMarks,
		doubt: max(0, wrongLetter-share),
	})
	for _, i := range t.within {
		out.add(feature{key: x.terms[i].feature, weight: share * withinShare * x.terms[i].weight(), echo: true})
	}
}

func (t term) weight() float32 {
	if t.general {
		return generalWeight
	}
	return subjectWeight
}

// exactKey is the feature of a syllable with its very marks, or with none.
func exactKey(w word) string { return w.bare + ":" + w.marks }

// readLine returns the features of a name or a saying.
func (x *lexicon) readLine(words []word) features {
	spans := x.spans(words, noMarks)
	roles := rolesOf(words, spans)
	out := x.features(words, spans, roles)
	for i, w := range words {
		if roles[i] != empty {
			out.add(feature{key: w.bare, weight: syllableWeight, echo: roles[i] != free})
			out.add(feature{key: exactKey(w), weight: syllableWeight, echo: true})
		}
	}
	return out
}

// readQuestion returns the features of what somebody asks. The syllables of a phrase are only an echo, so that
// "ly hôn" has next to nothing in common with "kết hôn".
func (ix *Index) readQuestion(words []word) features {
	spans := ix.lexicon.spans(words, wrongMark)
	roles := rolesOf(words, spans)
	spans = slices.Concat(spans, ix.lexicon.inner(words, spans), ix.misspelt(words, roles),
		ix.lexicon.traces(words, roles))
	out := ix.lexicon.features(words, spans, roles)
	for i, w := range words {
		switch {
		case roles[i] == alone, roles[i] == inPhrase:
			out.add(feature{key: w.bare, weight: echoWeight, echo: true})
		case roles[i] != free:
		case len(w.typed) > 3 && !syllable.MatchString(w.typed): // an English word says as much as two syllables
			out.add(feature{key: w.bare, weight: pairWeight + syllableWeight})
		case w.loose:
			out.add(feature{key: w.bare, weight: syllableWeight})
		default:
			out.add(feature{key: w.bare, weight: echoWeight})
			out.add(feature{key: exactKey(w), weight: syllableWeight - echoWeight})
		}
	}
	return out
}

// misspelt finds the phrases in which a slip has made another real word: "kết hôm", "di trúc", "khai si".
func (ix *Index) misspelt(words []word, roles []role) (out []span) {
	tried := 0
	for i, w := range words {
		short := len(words) <= 4
		if roles[i] == inPhrase || roles[i] != free && !short || len(w.typed) > maxLetters || tried == maxRepairs {
			continue
		}
		if ix.spelling.company(words, i, w.bare) > 0 && (roles[i] != free || !short) {
			continue
		}
		tried++
		others := ix.spelling.similar(w.typed)
		if i == len(words)-1 {
			others = append(others, ix.spelling.completions(w.typed)...)
		}
		best := most(others, func(bare string) int {
			if n := ix.spelling.company(words, i, bare); n > 0 && ix.phraseWith(words, roles, i, bare).to > 0 {
				return n
			}
			return 0
		})
		if best != "" {
			out = append(out, ix.phraseWith(words, roles, i, best))
		}
	}
	return out
}

// phraseWith returns the phrase that comes about with another word in one place. A phrase of two needs a second word
// that is in no other phrase, and in a sentence no filler.
func (ix *Index) phraseWith(words []word, roles []role, i int, bare string) span {
	words = slices.Clone(words)
	words[i] = guess(bare)
	for from := max(0, i-3); from <= i; from++ {
		s := ix.lexicon.longest(words, from, noMarks)
		if s.to <= i || s.to-from < 2 || s.terms[0] == filler {
			continue
		}
		other := roles[from+s.to-1-i]
		if s.to-from > 2 || other == free || roles[i] == free && (other == alone || other == empty && len(words) == 2) {
			s.sure = wrongLetter
			return s
		}
	}
	return span{}
}
