package counter

import (
	"cmp"
	"slices"
	"strings"

	"motcua/node/dossier"
	"motcua/node/form"
	"motcua/node/internal/catalogue/meaning"
	"motcua/node/internal/ui"
	"motcua/node/text"
)

// askIdentifying asks whom a dossier on paper is about. The applicant is left to [visitForm.askUsual].
func askIdentifying(f *visitForm, t *typedForm) {
	if t == nil || len(t.identifying) == 0 {
		return
	}

	nest := &ui.Nest{Class: "abreast identifying", Search: f.Call.Base() + "/lists/"}
	for _, q := range t.identifying {
		field := t.Question(q)
		field.Hint = ""
		if m, ok := meaning.Of(q.ID); ok && q.Within.VI != "" { // its own label needs that of its group
			field.Label = f.Call.In(m.Name)
		}
		if f.scanned && field.Value == "" {
			f.rest = cmp.Or(f.rest, field.Name)
		}
		nest.Parts = append(nest.Parts, field)
	}
	all := ui.Field{Kind: ui.FormField, Nest: nest}

	typed := func(q form.Field) bool { return t.Values[q.ID] == "" || t.Values[q.ID] != t.filled[q.ID] }
	if m, _ := meaning.Of(t.identifying[0].ID); m.Role == meaning.Person && !slices.ContainsFunc(t.identifying, typed) {
		f.usually(f.Call.In(m.Role.Name())+": "+nest.Parts[0].Value, all)
		return
	}

	f.Begin("")
	f.Add(all)
	if f.accepts() {
		noteUnnamed(f, t)
	}
}

// noteUnnamed says below their fields which persons have no name yet. Typing, or a scan, begins at the first.
func noteUnnamed(f *visitForm, t *typedForm) {
	typed := dossier.Submission{Applicant: f.visit.Applicant, Answers: f.visit.Answers, Intake: &f.visit.Intake}
	for _, role := range f.terms.Unnamed(typed) {
		words := f.Lang.T("warning.unnamed", f.Call.In(role.Name()))

		for _, q := range t.identifying {
			if f.another && meaning.Is(q.ID, role.ID(meaning.Name)) {
				f.rest = cmp.Or(f.rest, t.Prefix+q.ID)
			}
			if meaning.Is(q.ID, role.ID(meaning.Identity)) {
				words += " " + f.Lang.T("counter.or_scan")
			}
		}
		f.Note(ui.Tag{Label: words, Tone: text.Wait})
	}
}

// usualAnswers are fields that seldom change, and what they say in words.
type usualAnswers struct {
	words  []string
	fields []ui.Field
}

func (f *visitForm) usually(words string, fields ...ui.Field) {
	f.seldom.words = append(f.seldom.words, words)
	f.seldom.fields = append(f.seldom.fields, fields...)
}

// askUsual puts the office, the person concerned and the questions that only select documents behind one line, which
// says what they hold.
func (f *visitForm) askUsual() {
	cases := f.caseFields(false)
	if len(cases) > 0 {
		f.seldom.words = append(f.seldom.words, f.Lang.T("counter.case"))
	}
	if len(f.seldom.words) == 0 {
		return
	}

	answered := slices.ContainsFunc(cases, func(q ui.Field) bool { return q.Value != "" })
	f.BeginQuiet(strings.Join(f.seldom.words, " · "), !answered)
	f.Add(slices.Concat(cases, f.seldom.fields)...)
}
