package console

import (
	"cmp"
	"net/url"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/catalogue/wordimport"
	"motcua/node/catalogue/wordimport/resultdraft"
	"motcua/node/office/console"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

const (
	maxWordLabel = 1000 // bytes, as in a form
	typedSource  = "-"  // stands for resultdraft.Typed: the empty value of a list is no choice
)

// WordQuestions makes the controls of a check, and reads them. A control has the id of its question in its name,
// because the numbers change when a blank is added.
type WordQuestions struct {
	*console.WordCheck
	l       i18n.Lang
	sources []resultdraft.Source
	targets wordimport.Targets
}

// QuestionsOf returns the controls of a check of a Word file for a procedure.
func QuestionsOf(l i18n.Lang, check *console.WordCheck, p directory.Procedure) WordQuestions {
	w := WordQuestions{WordCheck: check, l: l}
	if check.Purpose == wordimport.Result {
		w.sources = resultdraft.Sources(p)
	} else {
		w.targets = check.Draft.Targets()
	}
	return w
}

func controlOf(setting string, q wordimport.Question) string {
	return setting + "-" + strings.ReplaceAll(q.ID, "@", "-")
}

func (w WordQuestions) counts() string {
	return w.l.T("word.counts", w.Count(wordimport.Taken), w.Count(wordimport.Doubtful), w.Count(wordimport.LeftOut))
}

// printedOnly tells whether the office fills a blank of an application without asking.
func (w WordQuestions) printedOnly(q wordimport.Question) bool {
	return w.Purpose == wordimport.Application && strings.HasPrefix(q.ID, "@")
}

// wordText is a text of a check that the editor can change.
type wordText struct {
	name, label string
	value       *string
}

func (t wordText) field() ui.Field {
	return ui.Field{Name: t.name, Label: t.label, Kind: ui.TextField, Value: *t.value, MaxBytes: maxWordLabel}
}

func (w WordQuestions) ownTexts() []wordText {
	out := []wordText{{"title", w.l.T("word.name"), &w.Draft.Title}}
	if w.Purpose == wordimport.Application {
		out = append(out, wordText{"source", w.l.T("builder.f.source"), &w.Draft.Source})
	}
	return out
}

// textsOf has the label first.
func (w WordQuestions) textsOf(q *wordimport.Question) []wordText {
	out := []wordText{{controlOf("label", *q), w.l.T("builder.f.question"), &q.Label}}
	for i, o := range q.Options {
		out = append(out, wordText{controlOf("option", *q) + "-" + o.ID, w.l.T("word.option", i+1), &q.Options[i].Label})
	}
	if w.Purpose == wordimport.Application {
		out = append(out, wordText{controlOf("section", *q), w.l.T("builder.f.section"), &q.Section})
	}
	return append(out, wordText{controlOf("hint", *q), w.l.T("builder.f.hint"), &q.Hint})
}

// kindsFor are the kinds that the blanks of a question can show: boxes take no text, and dots no tick.
func kindsFor(q wordimport.Question) []wordimport.Kind {
	switch q.Kind {
	case wordimport.Box:
		return []wordimport.Kind{wordimport.Box}
	case wordimport.Choice, wordimport.Ticks:
		return []wordimport.Kind{wordimport.Choice, wordimport.Ticks}
	}
	return []wordimport.Kind{
		wordimport.Line, wordimport.Lines, wordimport.Date, wordimport.Number, wordimport.Name, wordimport.Identity,
		wordimport.Address, wordimport.Phone, wordimport.Email,
	}
}

func (w WordQuestions) kindField(q wordimport.Question) ui.Field {
	kinds := site.Choices(w.l, "word.kind.", kindsFor(q)...)
	return wordList(controlOf("kind", q), w.l.T("builder.f.answer"), string(q.Kind), kinds...)
}

// sourceField has nothing chosen if the form has lost the answer that was.
func (w WordQuestions) sourceField(q wordimport.Question) ui.Field {
	options := []ui.Option{{Value: resultdraft.Typed, Label: w.l.T("word.typed")}}
	for _, s := range w.sources {
		if s.Suits(q) {
			options = append(options, ui.Option{Value: s.ID, Label: s.Label.In(string(w.l))})
		}
	}
	return wordList(controlOf("from", q), w.l.T("word.source"), w.Sources[q.ID], options...)
}

// Apply takes all that was typed into the check, and names the texts that are too long.
func (w WordQuestions) Apply(v url.Values) (problems []ui.Problem) {
	texts := append(w.ownTexts(), w.missedText(""))
	for i := range w.Draft.Questions {
		q := &w.Draft.Questions[i]
		w.applyChoices(q, v)
		texts = append(texts, w.textsOf(q)...)
	}
	for _, t := range texts {
		if v.Has(t.name) && v.Get(t.name) != *t.value {
			*t.value = site.Typed(v, t.name)
			problems = append(problems, ui.Overlong(w.l, t.field())...)
		}
	}

	w.applyWhole(v)
	return problems
}

func (w WordQuestions) missedText(typed string) wordText {
	return wordText{"missed", w.l.T("word.missed"), &typed}
}

func (w WordQuestions) applyChoices(q *wordimport.Question, v url.Values) {
	if m := wordimport.Mark(v.Get(controlOf("mark", *q))); m == wordimport.Taken || m == wordimport.LeftOut {
		q.Mark = m
	}
	w.applyTie(q, v)

	if !v.Has(controlOf("label", *q)) { // the page did not ask for more
		return
	}
	q.Required = v.Has(controlOf("must", *q))
	q.Statistics = v.Has(controlOf("statistics", *q))
	if k := wordimport.Kind(v.Get(controlOf("kind", *q))); slices.Contains(kindsFor(*q), k) {
		q.Kind = k
	}
	if source := v.Get(controlOf("from", *q)); source != "" {
		if w.Sources == nil {
			w.Sources = map[string]string{}
		}
		w.Sources[q.ID] = strings.TrimPrefix(source, typedSource)
	}
}

// unsettled is what keeps the check from being confirmed.
func (w WordQuestions) unsettled() (out []ui.Problem) {
	if w.Draft.Title == "" {
		out = append(out, ui.Problem{Field: "title", Text: w.l.T("centre.missing", w.l.T("word.name"))})
	}
	asked := false
	for i, q := range w.Draft.Questions {
		asked = asked || q.Mark != wordimport.LeftOut && !w.printedOnly(q)
		if setting := w.lacking(q); setting != "" {
			words := w.l.T("word.lacks."+setting, i+1, cmp.Or(q.Label, "…"))
			out = append(out, ui.Problem{Field: controlOf(setting, q), Text: words})
		}
	}
	if !asked {
		out = append(out, ui.Problem{Text: w.l.T("word.none_taken")})
	}
	return out
}

// lacking names the setting that a question still needs, "" for none.
func (w WordQuestions) lacking(q wordimport.Question) string {
	switch {
	case q.Mark == wordimport.Doubtful:
		return "mark"
	case q.Mark == wordimport.LeftOut || w.printedOnly(q) || w.kept(q) != nil:
	case q.Label == "" || slices.ContainsFunc(q.Options, func(o wordimport.Option) bool { return o.Label == "" }):
		return "label"
	case !slices.ContainsFunc(w.sourceField(q).Options, func(o ui.Option) bool { return o.Chosen }):
		return "from"
	}
	return ""
}
