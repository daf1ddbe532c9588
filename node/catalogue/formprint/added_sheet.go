package formprint

import (
	"slices"
	"strconv"
	"strings"

	"motcua/node/document/wordform"
	"motcua/node/dossier/form"
)

// addedSheet lists the answers for which the original has no blank.
type addedSheet struct {
	answers
	implied []string
	tied    map[string][]wordform.Tie // by the id of their question; with those of added rows
}

func (s addedSheet) note(t wordform.Tie) {
	for _, id := range t.IDs() {
		q, detail := named(s.form, id)
		for _, part := range shownOfPlace[t.Part] {
			s.tied[id+part] = append(s.tied[id+part], wordform.Tie{})
		}
		own := t
		if detail != "" {
			own.Part = wordform.Part(detail)
		}
		s.tied[q.ID] = append(s.tied[q.ID], own)
	}
}

// lines has a line for each such answer among some parts. Within are the labels of their groups.
func (s addedSheet) lines(parts []form.Field, within string) (out []string) {
	for _, q := range parts {
		label := within + strings.TrimRight(q.Label.VI, ":. ")
		switch {
		case s.printed(q):
		case q.Kind == form.Rows:
			for i := range q.RowsIn(s.values) {
				out = append(out, s.lines(q.Row(i+1), label+" "+strconv.Itoa(i+1)+" – ")...)
			}
		case q.Kind == form.Group && (!q.OneLine() || slices.ContainsFunc(q.Parts, s.printed)):
			out = append(out, s.lines(q.Parts, label+" – ")...)
		case s.said[q.ID].VI != "" && (q.Kind != form.Boolean || s.values[q.ID] != ""):
			out = append(out, label+": "+tidy(s.said[q.ID].VI))
		}
	}
	return out
}

// printed tells whether the blanks show an answer.
func (s addedSheet) printed(q form.Field) bool {
	has := func(part wordform.Part, option string) bool {
		return slices.ContainsFunc(s.tied[q.ID], func(t wordform.Tie) bool { return t.Part == part && t.Option == option })
	}
	lacksBox := func(option string) bool { return !has(wordform.Tick, option) }
	switch {
	case slices.Contains(s.implied, q.ID), has("", ""), has(wordform.Capitals, ""), has(wordform.Letters, ""):
		return true
	case s.tied[q.ID] == nil:
		return false
	case q.Kind == form.Date: // a form may ask for less than the day
		return has(wordform.Year, "") && s.said[q.ID+".year"].VI != ""
	case q.Kind == form.Time:
		return has("hour", "") && has("minute", "")
	case q.Kind == form.Choice:
		return !lacksBox(s.values[q.ID])
	case q.Kind == form.Ticks:
		return !slices.ContainsFunc(strings.Split(s.values[q.ID], ","), lacksBox)
	}
	return q.Kind == form.Boolean
}
