package resultdraft

import (
	"cmp"
	"slices"
	"strings"

	"motcua/node/catalogue/resulttemplate"
	"motcua/node/catalogue/wordimport"
	"motcua/node/document/docx"
	"motcua/node/document/wordform"
)

// Reopen puts the choices of a template into a fresh draft of its file, and returns the sources as [FromDraft] takes
// them. Blanks are matched by their places. Those that the editor had added come last.
func Reopen(d *wordimport.Draft, t resulttemplate.Template) map[string]string {
	r := reopener{map[docx.Spot]wordform.Tie{}, map[string]resulttemplate.Blank{}}
	for _, v := range resulttemplate.OfficeValues() {
		r.blanks[v.ID] = resulttemplate.Blank{ID: v.ID, Label: v.Label.VI, From: v.ID}
	}
	for _, b := range t.Blanks {
		r.blanks[b.ID] = b
	}
	for _, tie := range t.Original.Ties {
		r.ties[firstSpot(tie)] = tie
	}
	d.Title = t.Title
	d.Questions = append(d.Questions, addedQuestions(*d, t)...)
	sources := map[string]string{}
	for i, q := range d.Questions {
		sources[q.ID] = r.restore(&d.Questions[i])
	}
	return sources
}

type reopener struct {
	ties   map[docx.Spot]wordform.Tie
	blanks map[string]resulttemplate.Blank
}

func firstSpot(t wordform.Tie) docx.Spot {
	if len(t.At) == 0 {
		return docx.Spot{Paragraph: -1}
	}
	return t.At[0]
}

// addedQuestions have the ties of a template that no question of the draft has.
func addedQuestions(d wordimport.Draft, t resulttemplate.Template) (added []wordimport.Question) {
	found := map[docx.Spot]bool{}
	for _, q := range d.Questions {
		for _, tie := range q.Ties {
			found[firstSpot(tie)] = true
		}
	}
	for _, tie := range t.Original.Ties {
		if found[firstSpot(tie)] {
			continue
		}
		_, row, blank := resulttemplate.CellOf(tie.ID)
		id := idOf(blank)
		i := slices.IndexFunc(added, func(q wordimport.Question) bool { return q.ID == id })
		if i < 0 {
			i = len(added)
			added = append(added, wordimport.Question{ID: id, Kind: wordimport.Line, Column: row > 0})
		}
		added[i].Ties = append(added[i].Ties, tie)
	}
	return added
}

// blanksOf are those that were made of a question.
func (r reopener) blanksOf(q wordimport.Question) (all []resulttemplate.Blank) {
	for _, own := range q.Ties {
		tie, ok := r.ties[firstSpot(own)]
		_, _, id := resulttemplate.CellOf(tie.ID)
		if ok && !slices.ContainsFunc(all, func(b resulttemplate.Blank) bool { return b.ID == id }) {
			all = append(all, r.blanks[id])
		}
	}
	return all
}

var questionKinds = map[resulttemplate.Kind]wordimport.Kind{resulttemplate.Lines: wordimport.Lines,
	resulttemplate.Date: wordimport.Date}

// restore gives a question the settings of its blanks, and returns its source.
func (r reopener) restore(q *wordimport.Question) (source string) {
	blanks := r.blanksOf(*q)
	if len(blanks) == 0 {
		q.Mark = wordimport.LeftOut
		return Typed
	}
	b := blanks[0]
	q.Mark = wordimport.Taken
	q.Hint = b.Hint
	q.Required = b.Required
	switch {
	case q.Kind == wordimport.Ticks, b.Kind == resulttemplate.Choice && len(blanks) > 1:
		q.Mark = wordimport.Doubtful // a blank joins the labels of question and box, so the editor reads them again
	case len(blanks) > 1:
		q.Label, _, _ = strings.Cut(b.Label, " (1/")
		return wholeOf(blanks)
	default:
		q.Label = b.Label
		q.Kind = cmp.Or(questionKinds[b.Kind], q.Kind)
		if len(b.Options) == len(q.Options) {
			for i, o := range b.Options {
				q.Options[i].Label = o.Label.VI
			}
		}
	}
	return b.From
}

// wholeOf is the reverse of partOf.
func wholeOf(parts []resulttemplate.Blank) string {
	for _, b := range parts {
		if i := strings.LastIndex(b.From, "."); i >= 0 {
			return b.From[:i]
		}
	}
	return Typed
}
