package search

import (
	"cmp"
	"math"
	"slices"

	"motcua/directory"
	"motcua/directory/card"
)

// Source is what an index is made of.
type Source struct {
	// Procedures are those in force. Their order is the last resort of ranking.
	Procedures []directory.Procedure
	// Listed are found like procedures, and come after them where all else is equal. Those that only the province's
	// list has must match well.
	Listed []card.Listed
	Cards  card.Book
	Fields []directory.Field
	Words  Words
	Events []Event
}

// Event is a life event, as far as it is searched.
type Event struct {
	ID   string
	Said []string
}

// Index finds procedures, life events and the matters of others. It does not change and may be shared.
type Index struct {
	// Documents are numbered through these three lists.
	procedures []directory.Procedure // its end stands for the listed entries
	matters    []Matter
	events     []Event

	listed []*card.Listed
	// rare is the index of the entries that only the province's list has; see rare.go. It shares lexicon and speller.
	rare *Index

	lexicon  *lexicon
	spelling *speller
	literal  literalIndex
	topics   topicFinder
	names    nameWords
	byCode   map[string]int
	byName   map[string][]int
	common   []int
	mostUsed []int // those whose card has a rank
	lines    []line
	postings map[string]*posting
}

// line is one name or saying of a document.
type line struct {
	doc  int32
	mass float32 // the weight of its features together
}

// posting says where a feature occurs.
type posting struct {
	rarity float32
	docs   []occurrence // with how much it says of the document, up to 1
	lines  []occurrence // with its weight there
}

type occurrence struct {
	at     int32
	weight float32
}

// How much one line says of its document. Lines add up towards 1.
const (
	nameStrength    = 0.7
	sayingStrength  = 0.55
	hintStrength    = 0.66
	asideStrength   = 0.25 // field and result
	purposeStrength = 0.4
)

// How many words of a line, and of a field or result, are read.
const (
	maxWords      = 80
	maxAsideWords = 16
)

// builder fills an index.
type builder struct {
	*Index
	texts   splitter
	aliases map[string]string // see [card.Book.Aliases]
}

// New makes an index. It keeps the procedures, which must not change afterwards.
func New(s Source) *Index {
	var described, rare []*card.Listed
	for i := range s.Listed {
		if l := &s.Listed[i]; l.FromList {
			rare = append(rare, l)
		} else {
			described = append(described, l)
		}
	}

	b := builder{texts: splitter{}, aliases: s.Cards.Aliases(s.Procedures), Index: emptyIndex(s.Procedures, described)}
	b.events, b.spelling = s.Events, newSpeller()
	b.lexicon = newLexicon(s.Words, b.texts, b.spelling)
	b.topics = newTopicFinder(b.texts, b.spelling)
	b.names = newNameWords(b.texts)
	b.addProcedures(s)
	b.common = b.docsOf(s.Words.Common)
	for _, m := range s.Words.Matters {
		if len(b.docsOf(m.Unless)) == 0 {
			b.addLines(len(b.procedures)+len(b.matters), nameStrength, m.Said...)
			b.matters = append(b.matters, m)
		}
	}
	for i, e := range s.Events {
		b.addLines(len(b.procedures)+len(b.matters)+i, nameStrength, e.Said...)
	}
	b.weigh()
	b.literal.finish()
	b.rare = b.indexOfRare(s, rare)
	b.spelling.finish()
	return b.Index
}

func emptyIndex(procedures []directory.Procedure, listed []*card.Listed) *Index {
	return &Index{
		procedures: withListed(procedures, listed), listed: listed,
		byCode: map[string]int{}, byName: map[string][]int{}, postings: map[string]*posting{},
		literal: literalIndex{docs: map[string][]int32{}},
	}
}

// withListed returns the procedures, followed by a stand-in for each listed entry.
func withListed(procedures []directory.Procedure, listed []*card.Listed) []directory.Procedure {
	all := slices.Grow(slices.Clip(procedures), len(listed))
	for _, l := range listed {
		p := directory.Procedure{Code: l.Code, Name: l.Name, Field: l.Field, Level: l.Level}
		for _, paper := range l.Papers {
			p.Requirements = append(p.Requirements, directory.Requirement{Name: paper})
		}
		all = append(all, p)
	}
	return all
}

// listedAt returns the listed entry of a document, nil for a procedure.
func (ix *Index) listedAt(doc int) *card.Listed {
	if i := doc - (len(ix.procedures) - len(ix.listed)); i >= 0 {
		return ix.listed[i]
	}
	return nil
}

// addNames adds the legal name of a document, its short name and its other names, each once.
func (b builder) addNames(doc int, p directory.Procedure, c card.Card) {
	var seen []string
	for _, name := range append([]string{p.Name.VI, p.Name.EN, c.Short.VI, c.Short.EN}, c.AlsoNamed...) {
		words := b.texts.split(name)
		key := joined(words)
		if key == "" || slices.Contains(seen, key) {
			continue
		}
		seen, b.byName[key] = append(seen, key), append(b.byName[key], doc)
		b.addLines(doc, nameStrength, name)
		b.literal.add(doc, words)
	}
}

func (b builder) addProcedures(s Source) {
	fields, said, hints := map[string]directory.Text{}, map[string][]string{}, map[string][]string{}
	for _, f := range s.Fields {
		fields[f.ID] = f.Name
	}
	for _, p := range s.Words.Procedures {
		code := cmp.Or(b.aliases[p.Code], p.Code)
		said[code] = append(said[code], p.Said...)
		hints[code] = append(hints[code], p.Hints...)
	}
	for doc, p := range b.procedures {
		b.byCode[p.Code] = doc
		c := s.Cards.Of(p)
		if l := b.listedAt(doc); l != nil {
			c = l.Card
		}
		if c.Rank > 0 {
			b.mostUsed = append(b.mostUsed, doc)
		}
		b.addNames(doc, p, c)
		b.addText(doc, purposeStrength, c.Purpose.VI, maxWords)
		b.addText(doc, purposeStrength, c.Purpose.EN, maxWords)
		sayings := slices.Concat(p.Synonyms, said[p.Code])
		slices.Sort(sayings)
		b.addLines(doc, sayingStrength, slices.Compact(sayings)...)
		for _, text := range hints[p.Code] {
			b.addText(doc, hintStrength, text, maxAsideWords)
		}
		asides := []string{fields[p.Field].VI, fields[p.Field].EN, p.Result.VI, p.Result.EN}
		for _, text := range asides {
			b.addText(doc, asideStrength, text, maxAsideWords)
		}
		for _, text := range slices.Concat(asides, p.Synonyms, []string{p.Code}) {
			b.literal.add(doc, b.texts.split(text))
		}
		for _, r := range p.Requirements {
			b.literal.add(doc, b.texts.split(r.Name.VI+" "+r.Name.EN))
		}
	}

	for alias, code := range b.aliases {
		if doc, ok := b.byCode[code]; ok {
			b.byCode[alias] = doc
		}
	}
}

func (b builder) addLines(doc int, strength float32, texts ...string) {
	for _, text := range texts {
		if text == "" {
			continue
		}
		for _, f := range b.addText(doc, strength, text, maxWords) {
			if p := b.postings[f.key]; !f.echo {
				p.lines = append(p.lines, occurrence{int32(len(b.lines)), f.weight})
			}
		}
		b.lines = append(b.lines, line{doc: int32(doc)})
	}
}

func (b builder) addText(doc int, strength float32, text string, most int) features {
	words := b.texts.split(text)
	words = words[:min(len(words), most)]
	b.spelling.learn(words)
	all := b.lexicon.readLine(words)
	for _, f := range all {
		p := b.postings[f.key]
		if p == nil {
			p = &posting{}
			b.postings[f.key] = p
		}
		if n := len(p.docs); n == 0 || p.docs[n-1].at != int32(doc) {
			p.docs = append(p.docs, occurrence{at: int32(doc)})
		}
		last := &p.docs[len(p.docs)-1]
		last.weight += (1 - last.weight) * strength
	}
	return all
}

// weigh gives features their rarity and lines their mass.
func (b builder) weigh() {
	masses := make([]float64, len(b.lines)) // wide enough that the order of the map does not show in the sums
	for _, p := range b.postings {
		var docs float32
		for _, o := range p.docs {
			docs += o.weight
		}
		p.rarity = b.rarity(docs)
		for _, o := range p.lines {
			masses[o.at] += float64(o.weight * p.rarity)
		}
	}
	for i, m := range masses {
		b.lines[i].mass = float32(m)
	}
}

func (ix *Index) size() int { return len(ix.procedures) + len(ix.matters) + len(ix.events) }

// rarity is the inverse document frequency of a feature that so many documents have. It is flattened at the rare end,
// where a chance word of one name would outweigh the subject of five.
func (ix *Index) rarity(docs float32) float32 {
	return float32(math.Log(1 + float64(ix.size())/float64(docs+3)))
}

// docsOf returns the documents of those codes that the catalogue has.
func (ix *Index) docsOf(codes []string) (docs []int) {
	for _, code := range codes {
		if doc, ok := ix.byCode[code]; ok {
			docs = append(docs, doc)
		}
	}
	return docs
}
