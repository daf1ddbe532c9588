// Package resultdraft makes a result template from the draft of a Word file, and from the sources that the editor has
// chosen for its blanks. It is pure.
package resultdraft

import (
	"slices"
	"strings"

	"motcua/directory"
	"motcua/directory/normalize"
	"motcua/node/catalogue/formprint"
	"motcua/node/catalogue/resulttemplate"
	"motcua/node/catalogue/wordimport"
	"motcua/node/dossier/form"
)

// Typed is the source of a blank that the specialist types.
const Typed = ""

// Source is something that can fill a blank.
type Source struct {
	ID    string
	Label directory.Text

	short string // the label without those of its groups
	kind  form.Kind
}

// Sources are those of a procedure: the answers of its form, then the applicant, then what the office knows.
func Sources(p directory.Procedure) (all []Source) {
	if f, err := form.Compile(p.Form); err == nil { // else it has no answers
		_, fromWord := formprint.OriginalOf(p.Form)
		all = answers(f.Parts(), fromWord)
	}
	for _, v := range slices.Concat(resulttemplate.DossierValues(), resulttemplate.OfficeValues()) {
		all = append(all, Source{ID: v.ID, Label: v.Label, short: v.Label.VI})
	}
	return all
}

func answers(parts []form.Field, fromWord bool) (all []Source) {
	for _, f := range parts {
		if f.Kind != form.Group || f.OneLine() {
			s := Source{ID: f.ID, Label: f.FullLabel(), short: f.Label.VI, kind: f.Kind}
			// A Word file adds all its questions as sensitive, and without English.
			addedByWord := fromWord && f.Label.EN == ""
			if f.Sensitive && !addedByWord {
				s.short = "" // it is never suggested
			}
			all = append(all, s)
		}
		for _, s := range answers(f.Parts, fromWord) {
			if f.Kind == form.Rows {
				s.ID = f.ID + resulttemplate.AnyRow + s.ID
				s.Label = directory.Text{VI: f.Label.VI + ": " + s.Label.VI, EN: f.Label.In("en") + ": " + s.Label.In("en")}
			}
			all = append(all, s)
		}
	}
	return all
}

// Suits tells whether the source is on offer for a question. A column fills only a column, and only options set ticks.
func (s Source) Suits(q wordimport.Question) bool {
	switch {
	case isColumn(s.ID) && !q.Column, isOffice(s.ID) && q.Column:
		return false
	case q.Kind == wordimport.Box:
		return s.kind == form.Boolean
	case q.Kind == wordimport.Choice, q.Kind == wordimport.Ticks:
		return slices.Contains([]form.Kind{form.Boolean, form.Choice, form.Ticks, form.Listed}, s.kind)
	}
	return true
}

func isColumn(source string) bool { return strings.Contains(source, resulttemplate.AnyRow) }

func isOffice(source string) bool {
	return slices.ContainsFunc(resulttemplate.OfficeValues(), func(v resulttemplate.Value) bool { return v.ID == source })
}

// Suggest gives sources by the ids of questions. It ties what the draft knows as the office's, and a label that
// exactly one question and one source have.
func Suggest(d wordimport.Draft, sources []Source) map[string]string {
	asked := map[string]int{}
	for _, q := range d.Questions {
		asked[normalize.Key(q.Label)]++
	}
	offered := map[string][]Source{}
	for _, s := range sources {
		label := normalize.Key(s.short)
		offered[label] = append(offered[label], s)
	}
	chosen := map[string]string{}
	for _, q := range d.Questions {
		label := normalize.Key(q.Label)
		same := offered[label]
		switch {
		case isOffice(q.ID):
			chosen[q.ID] = q.ID
		case label == "" || asked[label] > 1 || len(same) != 1:
		case same[0].Suits(q) && isColumn(same[0].ID) == q.Column && !isOffice(same[0].ID):
			chosen[q.ID] = same[0].ID
		}
	}
	return chosen
}
