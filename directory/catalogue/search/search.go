package search

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/directory/catalogue/summary"
	"motcua/directory/normalize"
)

// Result is what a question finds.
type Result struct {
	// Hits come best first, at most MaxFound for a question. There are none only if the field has none, or
	// beside a matter.
	Hits []Hit
	// Procedures are those of the hits that can be filed.
	Procedures []directory.Procedure
	// Near is set if nothing fits the question: Hits are then the nearest three. Beside a matter they are only
	// those that it names as related, or that match well.
	Near bool
	// Unsure is set if the hits fit only weakly. Near is not set then.
	Unsure bool
	// Clear is set if the first hit matches well and no other comes near it, so that a page may choose it.
	Clear   bool
	Matters []Matter
	Events  []string // ids
	// Topics are what the question asks about the portal itself, the likeliest first.
	Topics []Topic
}

// Hit is a procedure or a listed entry: one of the two is nil. Nobody may change them.
type Hit struct {
	Procedure *directory.Procedure
	Listed    *summary.Listed
}

// Code is that of the procedure or entry.
func (h Hit) Code() string {
	if h.Listed != nil {
		return h.Listed.Code
	}
	return h.Procedure.Code
}

// InVain tells whether the question has found nothing that fits.
func (r Result) InVain() bool { return r.Near && len(r.Matters)+len(r.Events)+len(r.Topics) == 0 }

// MaxFound bounds the procedures that a question finds.
const MaxFound = 200

// The measures of ranking.
const (
	nearest      = 3
	quotedWords  = 5 // so many words are seldom all in one procedure by chance
	commonBonus  = 1.08
	usedBonus    = 1.04 // for a rank among the most used
	lineShare    = 0.5  // what the best line adds
	generalOnly  = 0.7  // what is left of a score that rests on general terms alone
	rareShare    = 0.9  // what is left of the score of an entry that only the province's list has
	rareCount    = 0.3  // how much such an entry counts against the rarity of a feature
	saidShare    = 0.8  // of the best score, from which a saying ranks like a name
	clearShare   = 0.7  // of the first score, below which the second leaves no doubt
	listedShare  = 0.25 // of the best score, from which a procedure is listed
	asideShare   = 0.65 // of the best score, from which a matter or an event is shown
	asideCover   = 0.75 // how much of one of its lines the question must hold
	fitCover     = 0.95 // of one of its lines, with which a procedure fits in any case
	generalShare = 0.3  // how much a general term or an unknown pair counts towards fitShare
	fitShare     = 0.6  // of a question, which a procedure must match if it shares no subject with it
	leastCover   = 0.35 // of one of its lines, which the question must then hold
	sureEvidence = 2.55 // see [match.sure]
	keywords     = 2    // so few words name a subject, and ask for no one procedure
)

// match is how well one document answers a question.
type match struct {
	score float32
	share float32 // of the question
	line  float32 // the score of its best line
	cover float32 // the most that the question holds of one line
	// evidence adds up how much of the question it has, how much of a line the question has, and how rare that is.
	evidence float32
	naming   naming

	inRow   bool // a name holds the words of the question in a row
	subject bool // they share a subject
	paired  bool // they share two words in a row
	touched bool // they share more than general terms
	foreign bool // they share a subject that no procedure has
}

// naming is how closely a question names a document. It ranks before the score.
type naming int8

const (
	unnamed naming = iota
	inName         // a name holds its words in a row, or it is short and says just what a line says
	isName
)

func (m match) fits() bool {
	holdsLine := m.cover >= fitCover && m.touched
	quoted := m.share >= fitCover && m.paired
	return m.inRow || m.subject || holdsLine || quoted || m.share >= fitShare && m.cover >= leastCover
}

// named tells whether the question is mostly about the document, whatever else it asks.
func (m match) named() bool { return m.share >= fitShare && (m.subject || m.cover >= asideCover) }

// sure tells whether a document matches well. One shared subject is too little: a sailor's book is no land book.
func (m match) sure() bool { return m.inRow || m.whole() || m.evidence >= sureEvidence }

// whole tells whether the question and a line of the document say the same.
func (m match) whole() bool { return m.share >= fitCover && m.cover >= fitCover }

// hasKeywords tells whether a question of so many words only names a subject, and the document has it.
func (m match) hasKeywords(words int) bool { return words <= keywords && m.share >= fitCover }

// Search answers a question, or a code or its beginning, within a field or in all if that is empty. A question without
// words lists the field. Only the first normalize.MaxQuery bytes are read.
func (ix *Index) Search(query, field string) Result {
	query = strings.ToValidUTF8(query[:min(len(query), normalize.MaxQuery)], " ")
	words := splitter{}.split(query)
	if len(words) == 0 {
		return resultOf(ix.hitsIn(field, ix.all()))
	}

	if coded := ix.hitsIn(field, ix.coded(query)); len(coded) > 0 {
		r := resultOf(coded[:min(len(coded), MaxFound)])
		r.Clear = len(coded) == 1
		return r
	}
	return ix.answer(words, field)
}

// answer finds the words of a question.
func (ix *Index) answer(words []word, field string) (r Result) {
	repaired := ix.spelling.repair(shortened(words))
	outside := ix.outside(field)
	literal := slices.DeleteFunc(ix.literal.find(ix.lexicon.withMarks(words), len(ix.procedures)), outside)
	matches := ix.match(words, repaired, literal)
	docs := ranked(matches[:len(ix.procedures)], outside)
	fits, onlyTopics := match.fits, false
	if r.Topics, onlyTopics = ix.topicsOf(repaired); onlyTopics {
		fits = func(m match) bool { return m.named() && m.sure() }
	}
	fit := slices.ContainsFunc(docs[:min(len(docs), nearest)], func(doc int) bool { return fits(matches[doc]) })
	lead := behind
	if fit || !onlyTopics { // "mật khẩu" is one slip from "cắt khẩu"
		lead = ix.addAsides(&r, matches)
	}
	// A matter may have been written while the catalogue lacked what the province's list adds.
	if fit && (matches[docs[0]].naming == isName || matches[docs[0]].naming == inName && ix.isRare(docs[0])) {
		lead = behind
	}
	if lead != behind {
		r.Topics = slices.DeleteFunc(r.Topics, Topic.othersHave)
	}
	quoted := len(literal) > 0 && !ix.literal.byChance(words, literal)
	if len(r.Matters)+len(r.Topics) > 0 {
		quoted = quoted && len(words) >= quotedWords && !ix.justAMatter(matches)
	}
	switch {
	case fit && lead == behind:
		docs = followedBy(fitting(docs, matches), literal, matches)
	case quoted:
		docs = followedBy(nil, literal, matches)
	case len(r.Matters) == 0:
		r.Near, docs = true, firstThree(slices.Concat(docs, ix.common, ix.all()), outside)
	case fit && lead == ahead:
		docs = slices.DeleteFunc(docs, func(doc int) bool { return !matches[doc].named() && !matches[doc].sure() })
		r.Near, docs = true, firstThree(append(docs, ix.related(r.Matters)...), outside)
	default:
		r.Near, docs = true, firstThree(ix.related(r.Matters), outside)
	}
	r.Unsure = !r.Near && !slices.ContainsFunc(docs[:min(len(docs), nearest)], func(doc int) bool {
		return matches[doc].sure() || matches[doc].hasKeywords(len(words))
	})

	r.Clear = !r.Near && len(r.Matters) == 0 && isClear(docs, matches)

	r.Hits = ix.hitsIn(field, docs[:min(len(docs), MaxFound)])
	r.Procedures = proceduresOf(r.Hits)
	return r
}

// isClear tells whether the first of some ranked documents is surely the one that is sought.
func isClear(docs []int, matches []match) bool {
	first, second := matches[docs[0]], match{}
	if len(docs) > 1 {
		second = matches[docs[1]]
	}

	if first.inRow {
		return first.naming > second.naming || first.touched && first.whole() && !second.whole()
	}
	return first.sure() && second.naming == unnamed && second.score < first.score*clearShare
}

// outside returns the test of whether a document is left out of a search in a field.
func (ix *Index) outside(field string) func(doc int) bool {
	return func(doc int) bool { return field != "" && ix.procedures[doc].Field != field }
}

// shortened leaves out the middle of a long text. People say what they want at its beginning or at its end.
func shortened(words []word) []word {
	if len(words) <= maxWords {
		return words
	}
	return slices.Concat(words[:maxWords/2], words[len(words)-maxWords/2:])
}

// followedBy appends those of more documents that are not listed yet, best first.
func followedBy(docs, more []int, matches []match) []int {
	more = slices.DeleteFunc(more, func(doc int) bool { return slices.Contains(docs, doc) })
	sortByScore(more, matches)
	return append(docs, more...)
}

func sortByScore(docs []int, matches []match) {
	slices.SortFunc(docs, func(a, b int) int {
		return cmp.Or(int(matches[b].naming-matches[a].naming), cmp.Compare(matches[b].score, matches[a].score), a-b)
	})
}

func (ix *Index) all() []int {
	docs := make([]int, len(ix.procedures))
	for i := range docs {
		docs[i] = i
	}
	return docs
}

// hitsIn returns the hits of those documents that are in a field, or of all if that is empty.
func (ix *Index) hitsIn(field string, docs []int) []Hit {
	docs = slices.DeleteFunc(docs, ix.outside(field))
	hits := make([]Hit, len(docs))
	for i, doc := range docs {
		if hits[i].Listed = ix.listedAt(doc); hits[i].Listed == nil {
			hits[i].Procedure = &ix.procedures[doc]
		}
	}
	return hits
}

func resultOf(hits []Hit) Result { return Result{Hits: hits, Procedures: proceduresOf(hits)} }

func proceduresOf(hits []Hit) []directory.Procedure {
	out := make([]directory.Procedure, 0, len(hits))
	for _, h := range hits {
		if h.Procedure != nil {
			out = append(out, *h.Procedure)
		}
	}
	return out
}

var (
	wholeCode = regexp.MustCompile(`\b([0-9])[., ]?([0-9]{6})\b((?:\.[0-9A-Z]+)*)`)
	codePart  = regexp.MustCompile(`^([0-9]\.[0-9]+|[0-9]{4,6})$`)
)

// coded returns the procedure whose code stands in a query, or those of whose codes the query is a part.
func (ix *Index) coded(query string) []int {
	part := strings.TrimSpace(query)
	if m := wholeCode.FindStringSubmatch(strings.ToUpper(query)); m != nil {
		part = m[1] + "." + m[2]
		if docs := ix.docsOf([]string{part + m[3], part}); len(docs) > 0 {
			return docs[:1]
		}
	}
	if !codePart.MatchString(part) {
		return nil
	}
	return slices.DeleteFunc(ix.all(), func(doc int) bool {
		l := ix.listedAt(doc)
		return !strings.Contains(ix.procedures[doc].Code, part) || l != nil && l.NationalCode() == ""
	})
}

// match scores every document.
func (ix *Index) match(words, repaired []word, literal []int) []match {
	asked := ix.readQuestion(repaired)
	matches := make([]match, ix.size())
	ix.matchFeatures(asked, matches)

	best := float32(0)
	for doc := range matches {
		m := &matches[doc]
		m.score += lineShare * m.line
		if !m.touched {
			m.score *= generalOnly
		}
		if ix.isRare(doc) {
			m.score *= rareShare
		}
		best = max(best, m.score)
	}
	for _, doc := range ix.mostUsed {
		matches[doc].score *= usedBonus
	}
	for _, doc := range ix.common {
		matches[doc].score *= commonBonus
	}

	ix.matchNames(words, literal, matches, best)

	rarest := ix.rarity(nil)
	for i := range matches {
		m := &matches[i]
		m.evidence = m.share + lineShare*m.cover + m.score/rarest
	}
	return matches
}

// matchNames marks the documents that a question names. best is the highest score.
func (ix *Index) matchNames(words []word, literal []int, matches []match, best float32) {
	name := title(words)
	for _, doc := range literal {
		switch m := &matches[doc]; {
		case strings.Contains(ix.titles[doc], name):
			m.naming, m.inRow, m.share, m.cover = isName, true, 1, 1
		case len(words) > 1 && strings.Contains(ix.titles[doc], strings.Trim(name, "|")):
			m.naming, m.inRow = inName, true
		}
	}

	// A few words are in many names. These must not push away the procedure for which people say just those words.
	for doc := range ix.procedures {
		if m := &matches[doc]; len(words) < quotedWords && m.whole() && m.score >= best*saidShare {
			m.naming = max(m.naming, inName)
		}
	}
}

// matchFeatures notes what each document, and the best of its lines, shares with a question.
func (ix *Index) matchFeatures(asked features, matches []match) {
	var whole float32
	shared := make([]struct{ asked, held float32 }, len(ix.lines))
	for _, f := range asked {
		docs := ix.inDocs.of(f.id())
		rarity := ix.rarity(docs)
		weight := f.weight * rarity
		part := weight
		switch {
		case f.echo:
			part = 0
		case f.general, len(docs) == 0 && strings.Contains(f.key, " "): // most pairs of a sentence are chance
			part *= generalShare
		}
		whole += part

		for _, o := range docs {
			m := &matches[o.at]
			m.score += weight * o.weight
			m.share += part
			m.touched = m.touched || !f.general && !f.echo
			m.paired = m.paired || f.pair && !f.echo
			m.subject = m.subject || f.subject && o.weight >= nameStrength
			m.foreign = m.foreign || f.subject && int(docs[0].at) >= len(ix.procedures)
		}
		for _, o := range ix.inLines.of(f.id()) {
			shared[o.at].asked += weight
			shared[o.at].held += o.weight * rarity * (1 - f.doubt)
		}
	}

	for i := range matches {
		matches[i].share /= cmp.Or(whole, 1)
	}
	for i, s := range shared {
		if s.held > 0 {
			m, cover := &matches[ix.lines[i].doc], s.held/ix.lines[i].mass
			m.line, m.cover = max(m.line, s.asked*cover), max(m.cover, cover)
		}
	}
}

// ranked returns the documents that come near the best one, best first.
func ranked(matches []match, skip func(doc int) bool) (docs []int) {
	best := float32(0)
	for doc, m := range matches {
		if m.score > best && !skip(doc) {
			best = m.score
		}
	}
	for doc, m := range matches {
		if (m.score > best*listedShare || m.naming > unnamed) && !skip(doc) {
			docs = append(docs, doc)
		}
	}
	sortByScore(docs, matches)
	return docs
}

// fitting keeps the first three and those that fit. A shared "đăng ký" or "cấp lại" is no reason to be listed.
func fitting(docs []int, matches []match) []int {
	first := min(len(docs), nearest)
	rest := slices.DeleteFunc(docs[first:], func(doc int) bool { return !matches[doc].fits() })
	return docs[:first+len(rest)]
}

// lead is how the best matter stands to the best procedure.
type lead uint8

const (
	behind   lead = iota
	ahead         // the procedures are only the nearest
	farAhead      // the matter's related procedures are nearer than they
)

// addAsides adds the matters and events that the question names.
func (ix *Index) addAsides(r *Result, matches []match) (l lead) {
	var best match
	for _, m := range matches[:len(ix.procedures)] {
		if m.score > best.score {
			best = m
		}
	}
	asides := matches[len(ix.procedures):]
	weak := func(i int) bool {
		return asides[i].cover < asideCover || asides[i].score < best.score*asideShare || !asides[i].fits()
	}
	found := ranked(asides, weak)
	for _, i := range found[:min(len(found), 2)] {
		if i >= len(ix.matters) {
			r.Events = append(r.Events, ix.events[i-len(ix.matters)].ID)
			continue
		}
		r.Matters = append(r.Matters, ix.matters[i])
		switch {
		case best.score < asides[i].score*asideShare && !ix.namedAlike(matches, asides[i]):
			l = farAhead
		case best.score < asides[i].score, asides[i].outweighs(best):
			l = max(l, ahead)
		}
	}
	return l
}

// outweighs tells whether a matter leads in spite of a lower score: the question is more about its subject, which no
// procedure has, and holds no whole line of the best procedure.
func (m match) outweighs(best match) bool {
	return m.foreign && m.share > best.share && best.cover < fitCover
}

// justAMatter tells whether the question says what a matter says, and little else.
func (ix *Index) justAMatter(matches []match) bool {
	return slices.ContainsFunc(matches[len(ix.procedures):][:len(ix.matters)], func(m match) bool {
		return m.share >= asideCover && m.cover >= fitCover
	})
}

// namedAlike tells whether a procedure has the subject of the question, and matches as much of it as a matter does.
func (ix *Index) namedAlike(matches []match, matter match) bool {
	return slices.ContainsFunc(matches[:len(ix.procedures)], func(m match) bool {
		return m.subject && m.share >= matter.share
	})
}

// related returns the procedures that some matters name.
func (ix *Index) related(matters []Matter) (docs []int) {
	for _, m := range matters {
		docs = append(docs, ix.docsOf(m.Related)...)
	}
	return docs
}

// firstThree picks the procedures to offer where none fits.
func firstThree(candidates []int, skip func(doc int) bool) (docs []int) {
	for _, doc := range candidates {
		if len(docs) < nearest && !skip(doc) && !slices.Contains(docs, doc) {
			docs = append(docs, doc)
		}
	}
	return docs
}
