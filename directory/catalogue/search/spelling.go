package search

import (
	"maps"
	"slices"
	"strings"

	"motcua/directory/normalize"
)

// Bounds of the work that one question may cause.
const (
	maxRepairs = 12 // words for which other spellings are tried
	maxLetters = 24 // of such a word
)

// speller repairs words by the texts that it has learnt.
type speller struct {
	counts map[string]int     // by bare word
	bare   map[string]string  // by word as it is typed
	ids    map[string]int32   // of the bare words, from 1
	pairs  map[[2]int32]int32 // how often one follows another
	sorted []string           // the keys of bare
}

func newSpeller() *speller {
	return &speller{
		counts: map[string]int{}, bare: map[string]string{}, ids: map[string]int32{}, pairs: map[[2]int32]int32{},
	}
}

// follows counts how often the second bare word was seen after the first.
func (s *speller) follows(first, second string) int {
	return int(s.pairs[[2]int32{s.ids[first], s.ids[second]}])
}

func (s *speller) learn(words []word) {
	for i, w := range words {
		if s.ids[w.bare] == 0 {
			s.ids[w.bare] = int32(len(s.ids) + 1)
		}
		s.counts[w.bare]++
		s.bare[w.typed] = w.bare
		if i > 0 {
			s.pairs[[2]int32{s.ids[words[i-1].bare], s.ids[w.bare]}]++
		}
	}
}

func (s *speller) finish() { s.sorted = slices.Sorted(maps.Keys(s.bare)) }

// company counts how often a word was seen beside the neighbours of a place. To fit both counts most.
func (s *speller) company(words []word, i int, bare string) int {
	before, after := 0, 0
	if i > 0 {
		before = s.follows(words[i-1].bare, bare)
	}
	if i+1 < len(words) {
		after = s.follows(bare, words[i+1].bare)
	}
	return before + after + 10*before*after
}

func guess(bare string) word { return word{typed: bare, bare: bare, loose: true} }

// repair puts known words in the place of unknown ones, where there is a likely one.
func (s *speller) repair(words []word) []word {
	words = slices.Clone(words)
	for i, w := range words {
		if s.counts[w.bare] > 0 || len(words) == 1 && len(s.completions(w.typed)) > 0 {
			continue
		}
		if plain := normalize.Alike(withoutKeys(w.typed)); s.counts[plain] > 0 && syllable.MatchString(plain) {
			words[i].bare, words[i].marks, words[i].loose = plain, "", true
		}
	}
	for i, tried := 0, 0; i < len(words) && tried < maxRepairs; i++ {
		w := words[i]
		if len(w.typed) > maxLetters || w.typed[0] <= '9' || s.company(words, i, w.bare) > 0 {
			continue
		}
		if _, known := s.bare[w.typed]; !known {
			tried++
			words = slices.Replace(words, i, i+1, s.likeliest(words, i)...)
		}
	}
	return words
}

// likeliest returns what an unknown word stands for.
func (s *speller) likeliest(words []word, i int) []word {
	w := words[i]
	if syllable.MatchString(w.typed) { // it may be right, and only unknown here
		return []word{w}
	}
	others := s.similar(w.typed)
	var longer []string
	if i == len(words)-1 {
		longer = s.completions(w.typed)
	}
	others = append(others, longer...)
	if bare := most(others, func(b string) int { return s.company(words, i, b) }); bare != "" {
		return []word{guess(bare)}
	}
	if s.counts[w.bare] > 0 {
		return []word{w}
	}
	if parts := s.unglue("", w.typed); parts != nil {
		return parts
	}
	if len(w.typed) <= 5 && len(words) > 2 || len(longer) > 0 { // a short word is one letter from too many others
		others = longer
	}
	if len(words) > 3 { // a sentence has many right words that are unknown here: "eating" is not "rating"
		others = slices.DeleteFunc(others, func(b string) bool { return b[0] != w.typed[0] })
	}
	if bare := most(others, func(b string) int { return s.counts[b] }); bare != "" && len(w.typed) > 3 {
		return []word{guess(bare)}
	}
	return []word{w}
}

// most returns the word with the highest count above zero.
func most(words []string, count func(string) int) (best string) {
	top := 0
	for _, w := range words {
		if n := count(w); n > top {
			best, top = w, n
		}
	}
	return best
}

// withoutKeys removes the keys that Telex and VNI turn into marks: "ddawng" and "d9a8ng" are "dang".
func withoutKeys(typed string) string {
	var out []byte
	vowel := false
	for i, c := range []byte(typed) {
		switch {
		case c == 'w' && !vowel:
			out, vowel = append(out, 'u'), true
		case i > 0 && c <= '9', vowel && strings.IndexByte("sfrxjwz", c) >= 0:
		case strings.IndexByte("aeod", c) >= 0 && slices.Contains(out, c):
		default:
			out, vowel = append(out, c), vowel || strings.IndexByte("aeiouy", c) >= 0
		}
	}
	return string(out)
}

// sameSounds are beginnings that sound alike in some region or in chat, and differ by more than a letter.
var sameSounds = [][2]string{
	{"ch", "tr"}, {"d", "gi"}, {"r", "gi"}, {"v", "gi"}, {"z", "gi"}, {"f", "ph"}, {"w", "qu"},
}

// similar returns the known words that differ by one letter, by a swap of two, or by a sound.
func (s *speller) similar(typed string) (out []string) {
	var buf []byte
	try := func(a, b, c string) {
		buf = append(append(append(buf[:0], a...), b...), c...)
		if bare, ok := s.bare[string(buf)]; ok && string(buf) != typed && !slices.Contains(out, bare) {
			out = append(out, bare)
		}
	}
	for _, sounds := range sameSounds {
		for i, sound := range sounds {
			if rest, ok := strings.CutPrefix(typed, sound); ok {
				try(sounds[1-i], rest, "")
			}
		}
	}
	const letters = "abcdefghijklmnopqrstuvwxyz"
	for i := range len(typed) + 1 {
		head, tail := typed[:i], typed[min(i+1, len(typed)):]
		try(head, "", tail)
		if tail != "" {
			try(head, tail[:1]+typed[i:i+1], tail[1:])
		}
		for l := range len(letters) {
			try(head, letters[l:l+1], tail)
			try(head, letters[l:l+1], typed[i:])
		}
	}
	return out
}

// completions returns known words that begin with what was typed so far.
func (s *speller) completions(typed string) (out []string) {
	from, _ := slices.BinarySearch(s.sorted, typed)
	for _, w := range s.sorted[from:min(from+100, len(s.sorted))] {
		if strings.HasPrefix(w, typed) {
			out = append(out, s.bare[w])
		}
	}
	return out
}

// unglue cuts "khaisinh" into words of which each is known to follow the one before; nil if there are none.
func (s *speller) unglue(before, typed string) []word {
	for n := len(typed); n >= 2; n-- {
		bare, ok := s.bare[typed[:n]]
		if !ok || before != "" && s.follows(before, bare) == 0 {
			continue
		}
		if rest := s.unglue(bare, typed[n:]); rest != nil || n == len(typed) {
			return append([]word{guess(bare)}, rest...)
		}
	}
	return nil
}
