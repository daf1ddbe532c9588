package console

import (
	"cmp"
	"net/url"
	"slices"
	"strconv"

	"motcua/node/catalogue/wordimport"
	"motcua/node/dossier/form"
	"motcua/node/web/ui"
)

// The values of the list that says how a grid is asked.
const gridTexts, gridChoices = "texts", "choices"

// wordList is a list with one option chosen. [typedSource] stands for the value "".
func wordList(name, label, chosen string, options ...ui.Option) ui.Field {
	for i, o := range options {
		options[i].Value, options[i].Chosen = cmp.Or(o.Value, typedSource), o.Value == chosen
	}
	return ui.Field{Name: name, Label: label, Kind: ui.SelectField, Options: options}
}

// wordChoice reads such a list. It is false unless one of its options was posted.
func wordChoice(f ui.Field, v url.Values) (string, bool) {
	value := v.Get(f.Name)
	offered := slices.ContainsFunc(f.Options, func(o ui.Option) bool { return o.Value == value })
	if value == typedSource {
		value = ""
	}
	return value, offered
}

func wordTick(name, label string, ticked bool) ui.Field {
	f := ui.Field{Name: name, Label: label, Kind: ui.CheckField}
	if ticked {
		f.Value = "true"
	}
	return f
}

// kept is the question of the replaced form that fills a blank, nil for none.
func (w WordQuestions) kept(q wordimport.Question) *wordimport.Target {
	if t := w.targets.Find(q.Target); t != nil && t.Meaning == "" {
		return t
	}
	return nil
}

// tieFields say what fills a blank of an application.
func (w WordQuestions) tieFields(q wordimport.Question) (out []ui.Field) {
	if f := w.targetField(q); len(f.Options) > 1 {
		out = append(out, f)
	}
	if q.Fillable(w.targets.Find(q.Target)) {
		out = append(out, w.aboutField(q))
	}

	first := slices.IndexFunc(w.Draft.Questions, func(x wordimport.Question) bool { return x.Cell.Grid == q.Cell.Grid })
	if q.Cell.Grid != 0 && w.Draft.Questions[first].ID == q.ID {
		out = append(out, w.gridField(q))
	}
	return out
}

func (w WordQuestions) targetField(q wordimport.Question) ui.Field {
	options := []ui.Option{{Label: w.l.T("word.added")}}
	for _, t := range w.targets {
		if !t.Suits(q) {
			continue
		}

		o := ui.Option{Value: t.ID, Label: t.Label.In(string(w.l))}
		if t.Meaning != "" {
			o.Label = w.l.T("word.meaning", o.Label)
		}
		options = append(options, o)
	}
	return wordList(controlOf("tie", q), w.l.T("word.source"), q.Target, options...)
}

func (w WordQuestions) aboutField(q wordimport.Question) ui.Field {
	var options []ui.Option
	for _, about := range []string{"", "filer", "subject", "woman", "man"} {
		options = append(options, ui.Option{Value: about, Label: w.l.T("word.about." + cmp.Or(about, "nobody"))})
	}
	return wordList(controlOf("about", q), w.l.T("word.prefilled"), q.About, options...)
}

func (w WordQuestions) gridField(q wordimport.Question) ui.Field {
	chosen := gridTexts
	if q.Cells != nil {
		chosen = gridChoices
	}
	return wordList("grid-"+strconv.Itoa(q.Cell.Grid), w.l.T("word.grid"), chosen,
		ui.Option{Value: gridTexts, Label: w.l.T("word.grid_texts")},
		ui.Option{Value: gridChoices, Label: w.l.T("word.grid_choices")})
}

// boxFields say for which option of a kept question each box is ticked.
func (w WordQuestions) boxFields(q wordimport.Question) (out []ui.Field) {
	t := w.kept(q)
	if t == nil || !q.HasBoxes() || t.IsBox() {
		return nil
	}

	for _, box := range q.Options {
		options := []ui.Option{{Label: w.l.T("word.added_option")}}
		for _, o := range t.Options {
			options = append(options, ui.Option{Value: o.Value, Label: o.Label.In(string(w.l))})
		}
		out = append(out, wordList(controlOf("box", q)+"-"+box.ID, "□ "+box.Label, box.Target, options...))
	}
	return out
}

// applyTie reads the lists of a question. Another target brings its own options and person, unless the editor has
// chosen another person too.
func (w WordQuestions) applyTie(q *wordimport.Question, v url.Values) {
	for i, f := range w.boxFields(*q) {
		if value, ok := wordChoice(f, v); ok {
			q.Options[i].Target = value
		}
	}

	shown := q.About
	if id, ok := wordChoice(w.targetField(*q), v); ok && id != q.Target {
		q.Tie(w.targets.Find(id))
	}
	if about, ok := wordChoice(w.aboutField(*q), v); ok && about != shown {
		q.About = about
	}
}

// applyWhole reads what concerns several questions: the grids, and the questions that stay without a blank.
func (w WordQuestions) applyWhole(v url.Values) {
	done := map[int]bool{0: true}
	for _, q := range w.Draft.Questions {
		if as, ok := wordChoice(w.gridField(q), v); ok && !done[q.Cell.Grid] {
			w.Draft.SetGrid(q.Cell.Grid, as == gridChoices)
		}
		done[q.Cell.Grid] = true
	}

	if v.Has("untied") {
		w.Draft.Stays = nil
		for _, q := range w.Draft.Untied() {
			if v.Has(stayControl(q)) {
				w.Draft.Stays = append(w.Draft.Stays, q.ID)
			}
		}
	}
}

func stayControl(q form.Field) string { return "stay-" + q.ID }

// stayFields offer to keep the questions that have no blank.
func (w WordQuestions) stayFields() (out []ui.Field) {
	for _, q := range w.Draft.Untied() {
		out = append(out, wordTick(stayControl(q), q.FullLabel().In(string(w.l)), slices.Contains(w.Draft.Stays, q.ID)))
	}
	return out
}
