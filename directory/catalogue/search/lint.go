package search

import (
	"fmt"
	"slices"

	"motcua/directory"
	"motcua/directory/catalogue"
	"motcua/directory/catalogue/summary"
)

// WordsOf returns the words that hold with the tables: the published ones if they can be read, or the built-in ones.
func WordsOf(t catalogue.Tables) Words {
	a, _ := directory.AnnexOn(t.Annexes, Annex, t.On)
	w, err := Read(a.Body)
	if err != nil {
		w, _ = Read(Builtin()) // a test reads them
	}
	return w
}

// SourceOf is the catalogue in force with some words and cards, without life events.
func SourceOf(t catalogue.Tables, words Words, cards summary.Book) Source {
	s := Source{Procedures: t.Current(t.On), Fields: t.Fields, Words: words, Cards: cards}
	s.Listed = s.Cards.Listed(s.Procedures)
	return s
}

// linter finds what leads astray by searching for it.
type linter struct {
	words Words
	index *Index
	found []catalogue.Finding
}

// Lint names the faults of the body of an annex, and the words that lead astray in the catalogue of the tables.
func Lint(body []byte, t catalogue.Tables) []catalogue.Finding {
	var l linter
	if err := catalogue.DecodeStrictly(body, &l.words); err != nil {
		return []catalogue.Finding{{Code: catalogue.BadAnnex, Args: []string{err.Error()}}}
	}
	l.index = New(SourceOf(t, l.words, summary.Read(t.Annexes, t.On, nil)))
	l.terms()
	l.matters()
	l.codes("common", l.words.Common...)
	for _, s := range l.words.Procedures {
		path := "procedures[" + s.Code + "]"
		if l.codes(path, s.Code) {
			l.sayings(path, s.Code, s.Said)
		}
	}
	l.probes()
	return l.found
}

// LintSynonyms names the synonyms of a file of procedures that would lead astray once it is published.
func LintSynonyms(c catalogue.Catalogue, t catalogue.Tables) []catalogue.Finding {
	if !slices.ContainsFunc(c.Entries, func(e catalogue.Entry) bool { return len(e.Synonyms) > 0 }) {
		return nil
	}
	s, inFile := Source{Fields: t.With(c).Fields, Words: WordsOf(t)}, map[string]bool{}
	for _, e := range c.Entries {
		s.Procedures, inFile[e.Code] = append(s.Procedures, e.Procedure), true
	}
	replaced := func(p directory.Procedure) bool { return inFile[p.Code] }
	s.Procedures = append(s.Procedures, slices.DeleteFunc(t.Current(t.On), replaced)...)
	l := linter{words: s.Words, index: New(s)}
	for _, e := range c.Entries {
		from := len(l.found)
		l.sayings("synonyms", e.Code, e.Synonyms)
		for i := from; i < len(l.found); i++ {
			l.found[i].Procedure, l.found[i].Place = e.Code, e.Place
		}
	}
	return l.found
}

func (l *linter) add(fault catalogue.Fault, path string, args ...string) {
	l.found = append(l.found, catalogue.Finding{Code: fault, Path: path, Args: args})
}

// codes tells whether the catalogue has all the codes.
func (l *linter) codes(path string, codes ...string) bool {
	before := len(l.found)
	for _, code := range codes {
		if l.entry(code).Code == "" {
			l.add(catalogue.NotInCatalogue, path, code)
		}
	}
	return len(l.found) == before
}

// entry returns the procedure, or the stand-in of the listed entry, to which a code leads. It is zero for none.
func (l *linter) entry(code string) directory.Procedure {
	if doc, ok := l.index.byCode[code]; ok {
		return l.index.procedures[doc]
	}
	return directory.Procedure{}
}

func (l *linter) terms() {
	l.phrases("fillers", l.words.Fillers)
	means := map[string]bool{}
	for _, t := range l.words.Terms {
		if means[t.Means] || t.Means == "" {
			l.add(catalogue.AnnexID, "terms", t.Means)
		}
		means[t.Means] = true
		l.term(t)
	}
	if l.index.lexicon.phrases >= maxPhrases {
		l.add(catalogue.TooManyPhrases, "terms", "terms", fmt.Sprint(maxPhrases))
	}
}

func (l *linter) phrases(path string, entries []string) {
	for _, entry := range entries {
		if variants(entry) == nil {
			l.add(catalogue.TooManyPhrases, path, entry, fmt.Sprint(maxVariants))
		}
	}
}

func (l *linter) matters() {
	ids := map[string]bool{}
	for _, m := range l.words.Matters {
		path := "matters[" + m.ID + "]"
		if ids[m.ID] || m.ID == "" {
			l.add(catalogue.AnnexID, path, m.ID)
		}
		ids[m.ID] = true
		if m.Name.VI == "" || m.Whose.VI == "" || len(m.Said) == 0 {
			l.add(catalogue.AnnexText, path)
		}
		l.codes(path, m.Related...)
	}
}

// term notes what is said for a term although it is the very name of a matter.
func (l *linter) term(t Term) {
	path := "terms[" + t.Means + "]"
	l.phrases(path, t.Said)
	for _, said := range t.Said {
		m, ok := l.matterWith(func(its string) bool { return its == said })
		isTerm := slices.ContainsFunc(l.words.Terms, func(u Term) bool { return u.Means == said })
		if ok && isTerm && !slices.Contains(m.Said, t.Means) {
			l.add(catalogue.OthersWord, path, said, m.Name.VI)
		}
	}
}

// matterWith returns the first matter that has such a saying.
func (l *linter) matterWith(is func(said string) bool) (Matter, bool) {
	for _, m := range l.index.matters {
		if slices.ContainsFunc(m.Said, is) {
			return m, true
		}
	}
	return Matter{}, false
}

// meaning returns the features that make up a text.
func (l *linter) meaning(text string) features {
	return slices.DeleteFunc(l.index.lexicon.readLine(splitter{}.split(text)), func(f feature) bool { return f.echo })
}

func (l *linter) has(text, term string) bool {
	return slices.ContainsFunc(l.meaning(text), func(f feature) bool { return f.key == term })
}

func (l *linter) sayings(path, code string, all []string) {
	p := l.entry(code)
	for _, said := range all {
		meaning := l.meaning(said)
		if len(meaning) == 0 || len(meaning) == 1 && meaning[0].general && !l.has(p.Name.VI, meaning[0].key) {
			l.add(catalogue.EmptyWord, path, said)
			continue
		}
		if len(meaning) == 1 && meaning[0].subject && l.foreign(path, p, said, meaning[0].key) {
			continue
		}
		found := l.index.Search(said, "").Hits
		if !holds(found[:min(len(found), 2*nearest)], p.Code) {
			l.add(catalogue.WordMisses, path, said, code, found[0].Code())
		}
	}
}

// foreign tells, and notes, whether a saying is just a term that is not the procedure's own, but a matter's or that
// of another field alone.
func (l *linter) foreign(path string, p directory.Procedure, said, term string) bool {
	has := func(text string) bool { return l.has(text, term) }
	if has(p.Name.VI) || has(p.Name.EN) {
		return false
	}
	if m, ok := l.matterWith(func(its string) bool { return has(its) && len(l.meaning(its)) == 1 }); ok {
		l.add(catalogue.OthersWord, path, said, m.Name.VI)
		return true
	}
	named := slices.DeleteFunc(l.index.Search(said, "").Procedures, func(q directory.Procedure) bool {
		return !has(q.Name.VI)
	})
	if len(named) == 0 || slices.ContainsFunc(named, func(q directory.Procedure) bool { return q.Field == p.Field }) {
		return false
	}
	l.add(catalogue.OtherFieldsWord, path, said, named[0].Code)
	return true
}

func (l *linter) probes() {
	for _, p := range l.words.Probes {
		path := "probes[" + p.Query + "]"
		found := l.index.Search(p.Query, "").Hits
		if p.Finds != "" && l.codes(path, p.Finds) && !holds(found[:min(len(found), nearest)], l.entry(p.Finds).Code) {
			l.add(catalogue.WordMisses, path, p.Query, p.Finds, found[0].Code())
		}
		for _, code := range p.Never {
			if holds(found, l.entry(code).Code) {
				l.add(catalogue.LeadsAstray, path, p.Query, code)
			}
		}
	}
}

func holds(all []Hit, code string) bool {
	return slices.ContainsFunc(all, func(h Hit) bool { return h.Code() == code })
}
