package search

import (
	"slices"
	"strings"
)

// Bounds of the phrases that alternatives make: of one entry, and of all.
const (
	maxVariants = 400
	maxPhrases  = 100_000
)

// filler is the term of a phrase that means nothing.
const filler = -1

// lexicon finds the phrases of the Words in a text.
type lexicon struct {
	root    branch
	next    map[edge]*branch // one map for the whole tree: most branches have a single edge
	phrases int
	terms   []term
	owners  map[string][]int // by word: the first few terms that have it in a phrase
}

type term struct {
	feature string
	general bool
	words   []word
	within  []int // the terms that its own words hold: a land certificate is about land
}

// branch is a node of the tree of phrases, by bare words.
type branch struct {
	phrases []phrase
}

type edge struct {
	from *branch
	bare string
}

type phrase struct {
	marks []string // of each word; the way through the tree gives its letters
	term  int
}

// span is a stretch of a text, and the terms that it may stand for.
type span struct {
	from, to int
	terms    []int
	sure     float32 // 1 if it is written exactly like the phrase
}

func (s *span) add(term int, sure float32) {
	if !slices.Contains(s.terms, term) {
		s.terms = append(s.terms, term)
	}
	s.sure = max(s.sure, sure)
}

func newLexicon(w Words, texts splitter, spelling *speller) *lexicon {
	x := &lexicon{next: map[edge]*branch{}, owners: map[string][]int{}}
	add := func(entries []string, term int) {
		for _, entry := range entries {
			for _, text := range variants(entry) {
				if words := texts.split(text); len(words) > 0 && x.phrases < maxPhrases {
					x.add(words, term)
					spelling.learn(words)
				}
			}
		}
	}
	add(w.Fillers, filler)
	for i, t := range w.Terms {
		x.terms = append(x.terms, term{feature: "=" + t.Means, general: t.General, words: texts.split(t.Means)})
		add(append([]string{t.Means}, t.Said...), i)
	}
	for i := range x.terms {
		x.terms[i].within = x.within(i)
	}
	return x
}

// variants spells out the alternatives of an entry; nil if they are more than maxVariants.
func variants(entry string) []string {
	out := []string{""}
	for place := range strings.FieldsSeq(entry) {
		var longer []string
		for choice := range strings.SplitSeq(place, "/") {
			for _, start := range out {
				longer = append(longer, strings.TrimSpace(start+" "+choice))
			}
			if len(longer) > maxVariants {
				return nil
			}
		}
		out = longer
	}
	return out
}

func (x *lexicon) add(words []word, term int) {
	x.own(words, term)
	p := phrase{make([]string, len(words)), term}
	at := &x.root
	for i, w := range words {
		p.marks[i] = w.marks
		e := edge{at, w.bare}
		if x.next[e] == nil {
			x.next[e] = &branch{}
		}
		at = x.next[e]
	}
	at.phrases = append(at.phrases, p)
	x.phrases++
}

func (x *lexicon) within(term int) (out []int) {
	words := x.terms[term].words
	if len(words) < 3 {
		return nil
	}
	for _, s := range append(x.spans(words[1:], 1), x.spans(words[:len(words)-1], 1)...) {
		if t := s.terms[0]; s.to-s.from > 1 && t != filler && t != term {
			out = append(out, t)
		}
	}
	return out
}

// spans returns the phrases of a text that lie in no longer one, and are at least so sure. They may overlap.
func (x *lexicon) spans(words []word, least float32) (out []span) {
	end := 0
	for i := range words {
		s := x.longest(words, i, least)
		if s.sure == wrongMark && (i < end || x.longest(words, s.to-1, noMarks).to > s.to) {
			s = x.longest(words, i, guessedMarks) // its words are right as they stand, in other phrases
		}
		if s.to > end {
			out, end = append(out, s), s.to
		}
	}
	return out
}

// inner returns the terms with which longer phrases end: "mua đất" is about land too. Within a general phrase, such as
// "mất cccd", that is the very subject.
func (x *lexicon) inner(words []word, outer []span) (out []span) {
	for _, o := range outer {
		for i := o.from + 1; i < o.to && o.terms[0] != filler; i++ {
			if s := x.longest(words, i, noMarks); s.to == o.to && len(s.terms) == 1 {
				if !x.terms[o.terms[0]].general {
					s.sure = withinShare
				}
				out = append(out, s)
				break
			}
		}
	}
	return out
}

// longest returns the longest phrase that begins at a word, the zero span if none does.
func (x *lexicon) longest(words []word, from int, least float32) (found span) {
	at := &x.root
	for to := from + 1; to <= len(words); to++ {
		if at = x.next[edge{at, words[to-1].bare}]; at == nil {
			break
		}
		for _, p := range at.phrases {
			switch sure := agreement(words[from:to], p.marks); {
			case sure < least:
			case to == from+1 && to == found.to && words[from].loose: // "phai" is no likelier "phai" than "phải"
				found.add(p.term, sure)
			case to > found.to || sure > found.sure:
				found = span{from, to, []int{p.term}, sure}
			case sure == found.sure:
				found.add(p.term, sure)
			}
		}
	}
	return found
}

// How sure a phrase is that was not written exactly.
const (
	noMarks      = 0.95 // several words, with marks left out
	guessedMarks = 0.7  // one word without marks: "cuoi" may be "cưới" or "cuối"
	wrongMark    = 0.6  // several words, one with another mark
	wrongLetter  = 0.5  // several words, one with another letter
)

// agreement compares the marks of words that have the same letters.
func agreement(typed []word, want []string) float32 {
	missing, wrong, forgotten := 0, 0, 0
	for i, w := range typed {
		switch {
		case w.marks == want[i]:
		case w.loose, w.marks == "" && !syllable.MatchString(w.bare):
			missing++
		case fewerMarks(w.marks, want[i]): // one slip, however many words
			forgotten = 1
		default:
			wrong++
		}
	}
	wrong += forgotten
	switch one := len(typed) == 1; {
	case wrong > 1, wrong == 1 && one:
		return 0
	case wrong == 1:
		return wrongMark
	case missing == 0:
		return 1
	case one && syllable.MatchString(typed[0].bare):
		return guessedMarks
	}
	return noMarks
}

// fewerMarks tells whether a word has only marks that another has too.
func fewerMarks(typed, want string) bool {
	return !strings.ContainsFunc(typed, func(r rune) bool { return r > 'z' && !strings.ContainsRune(want, r) })
}

// A story seldom holds a phrase just as the Words have it, but often one of its words.
const (
	storyWords = 5 // from so many words a question is read as a story
	maxOwners  = 3 // terms that may share a word which still points to them
	traceSure  = 0.3
)

// own notes the words of a phrase as parts of its term.
func (x *lexicon) own(words []word, term int) {
	for _, w := range words {
		for _, key := range []string{w.bare, exactKey(w)} {
			if terms := x.owners[key]; len(terms) <= maxOwners && !slices.Contains(terms, term) {
				x.owners[key] = append(terms, term)
			}
		}
	}
}

// traces returns the terms to which the left-over words of a story point: few terms have "khoan" in a phrase.
func (x *lexicon) traces(words []word, roles []role) (out []span) {
	if len(words) < storyWords {
		return nil
	}
	for i, w := range words {
		key := exactKey(w)
		if w.loose {
			key = w.bare
		}
		if terms := x.owners[key]; roles[i] == free && len(terms) > 0 && len(terms) <= maxOwners {
			out = append(out, span{i, i + 1, terms, traceSure})
		}
	}
	return out
}
