package search

import (
	"slices"

	"motcua/directory/card"
)

// The measures by which an entry that only the province's list has joins a result.
const (
	rareShare    = 0.6  // of the question, which it must match to fit
	rareCover    = 0.3  // of one of its lines, which the question must then hold
	rareEvidence = 2.05 // see [match]
	answerCover  = 0.5  // of one of its lines, from which the result does not warn that nothing may fit
	rareLead     = 0.25 // the evidence by which it must beat the best procedure to stand before it
	nearShare    = 0.85 // of the question, with which it is among the nearest
	rareAhead    = 2    // so many stand before the procedures, so that one of these is among the first three
)

// indexOfRare indexes the entries that only the province's list has. It reads them with the general terms alone. The
// other terms are wide, so that few procedures are found in many ways. Among many names they would hit by chance.
func (b builder) indexOfRare(s Source, entries []*card.Listed) *Index {
	var general Words
	if len(entries) > 0 {
		general.Fillers = s.Words.Fillers
		general.Terms = slices.DeleteFunc(slices.Clone(s.Words.Terms), func(t Term) bool { return !t.General })
	}

	rare := builder{texts: b.texts, aliases: b.aliases, Index: emptyIndex(nil, entries)}
	rare.spelling = b.spelling
	rare.lexicon = newLexicon(general, b.texts, newSpeller())
	rare.addProcedures(s)
	rare.weigh()
	rare.literal.finish()
	return rare.Index
}

// addRare adds the entries of this index to a result, whose first hits match as well as best.
func (ix *Index) addRare(r Result, best match, words, repaired []word, field string) Result {
	if len(ix.procedures) == 0 {
		return r
	}

	literal := ix.literal.find(ix.lexicon.withMarks(words), len(ix.procedures))
	matches, outside := ix.match(words, repaired, literal), ix.outside(field)
	skip := func(doc int) bool {
		m := matches[doc]
		aboutPortal := len(r.Topics) > 0 && m.cover < asideCover
		return outside(doc) || aboutPortal || !m.touched && !m.whole()
	}

	var whole, fitting, near []int
	for _, doc := range ranked(matches, skip) {
		switch m := matches[doc]; {
		case m.whole():
			whole = append(whole, doc)
		case m.fitsAsRare(len(words)):
			fitting = append(fitting, doc)
		case m.share >= nearShare:
			near = append(near, doc)
		}
	}

	fitting = append(whole, fitting...)
	hits := ix.hitsIn(field, slices.Concat(fitting, near))
	if len(hits) == 0 {
		return r
	}

	first := matches[slices.Concat(fitting, near)[0]]
	isAnswer := len(fitting) > 0 && (first.cover >= answerCover || first.hasKeywords(len(words)))
	ahead := min(max(1, len(fitting)), rareAhead)
	switch {
	case r.Near && isAnswer:
		r.Near, r.Hits = false, hits
	case r.Near && (len(fitting) > 0 || r.InVain() && first.share >= best.share):
		r.Hits = slices.Concat(hits[:ahead], r.Hits[:min(len(r.Hits), nearest-ahead)])
	case r.Near:
	case len(fitting) > 0 && first.beats(best):
		r.Unsure = r.Unsure && !isAnswer
		r.Hits = slices.Concat(hits[:ahead], r.Hits, hits[ahead:])
	case first.cover >= fitCover && first.share >= nearShare: // a procedure matches as well
		at := min(len(r.Hits), nearest-1)
		r.Hits = slices.Concat(r.Hits[:at], hits[:1], r.Hits[at:], hits[1:])
	default:
		r.Hits = append(r.Hits, hits...)
	}
	return r
}

// fitsAsRare tells whether an entry of the list fits a question of so many words.
func (m match) fitsAsRare(words int) bool {
	holdsLine := m.cover >= fitCover && m.share >= generalShare
	overlaps := m.share >= rareShare && m.cover >= rareCover
	return m.hasKeywords(words) || (holdsLine || overlaps) && m.evidence >= rareEvidence
}

// beats tells whether an entry of the list stands before the best procedure.
func (m match) beats(best match) bool {
	if m.whole() {
		return !best.whole()
	}
	return m.share > best.share && m.evidence > best.evidence+rareLead
}
