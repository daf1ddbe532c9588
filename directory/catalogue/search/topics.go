package search

import (
	_ "embed"
	"encoding/json"
	"slices"
)

// Topic is something that people ask about the portal itself, such as "password". The program knows its own pages, so
// topics are built in and no part of the [Words].
type Topic string

// othersHave tells whether a bank or a hospital has such a topic too. In a question about them it is not the portal's.
func (t Topic) othersHave() bool {
	return slices.Contains([]Topic{"account", "hours", "password", "queue", "register"}, t)
}

const (
	maxTopics = 2 // of one question
	// maxBeside is how many words beside a weak cue may mean something.
	maxBeside = 2
)

// cue is one way to ask about a topic. The question must have a phrase of Said, and one of With if there are any.
type cue struct {
	Topic Topic    `json:"topic"`
	Said  []string `json:"said"`
	With  []string `json:"with"`
	// Weak is set for words that procedures have too, such as "thanh toán". They count only where no other cue does,
	// and the question has little else.
	Weak bool `json:"weak"`
}

// builtinCues has the weak cues last.
//
//go:embed topics.json
var builtinCues []byte

func readCues() (cues []cue) {
	_ = json.Unmarshal(builtinCues, &cues) // tests read them
	return cues
}

// Topics are all topics that a [Result] may have.
func Topics() (all []Topic) {
	for _, c := range readCues() {
		all = append(all, c.Topic)
	}
	slices.Sort(all)
	return slices.Compact(all)
}

// topicFinder has a lexicon of its own, because the words of topics are fillers to the catalogue: "hồ sơ", "nộp".
type topicFinder struct {
	cues    []cue
	phrases *lexicon // cue i has the terms 2i (Said) and 2i+1 (With)
}

func newTopicFinder(texts splitter, spelling *speller) topicFinder {
	cues := readCues()
	var w Words
	for _, c := range cues {
		w.Terms = append(w.Terms, Term{Said: c.Said}, Term{Said: c.With})
	}
	return topicFinder{cues, newLexicon(w, texts, spelling)}
}

// topicsOf returns the topics of a question, in the order of the cues. It tells whether the question has no subject of
// the catalogue beside one of them.
func (ix *Index) topicsOf(words []word) (topics []Topic, only bool) {
	found := ix.topics.phrases.allSpans(words)
	for i, c := range ix.topics.cues {
		said, hasSaid := found[2*i]
		with, hasWith := found[2*i+1]
		if !hasSaid || !hasWith && len(c.With) > 0 || slices.Contains(topics, c.Topic) {
			continue
		}
		if hasWith {
			said.from, said.to = min(said.from, with.from), max(said.to, with.to)
		}
		subject, others := ix.beside(words, said)
		if !c.Weak || len(topics) == 0 && !subject && others <= maxBeside {
			topics, only = append(topics, c.Topic), only || !subject
		}
	}
	return topics[:min(len(topics), maxTopics)], only
}

// beside tells whether a question has a subject outside a span, and counts the words there that are in no phrase.
func (ix *Index) beside(words []word, cue span) (subject bool, others int) {
	spans := ix.lexicon.spans(words, guessedMarks)
	roles := rolesOf(words, spans)
	spans = slices.DeleteFunc(spans, func(s span) bool { return s.from >= cue.from && s.to <= cue.to })
	subject = slices.ContainsFunc(ix.lexicon.features(words, spans, roles), func(f feature) bool { return f.subject })
	for i, r := range roles {
		if r == free && (i < cue.from || i >= cue.to) {
			others++
		}
	}
	return subject, others
}

// allSpans returns the longest phrase of each term that a text has, also if it lies in one of another term.
func (x *lexicon) allSpans(words []word) map[int]span {
	found := map[int]span{}
	for from := range words {
		at := &x.root
		for to := from + 1; to <= len(words); to++ {
			if at = x.next[edge{at, words[to-1].bare}]; at == nil {
				break
			}
			for _, p := range at.phrases {
				sure := agreement(words[from:to], p.marks)
				if old := found[p.term]; sure >= guessedMarks && to-from > old.to-old.from {
					found[p.term] = span{from, to, []int{p.term}, sure}
				}
			}
		}
	}
	return found
}
