package counter

import (
	"cmp"
	"slices"

	"motcua/node/base/codelist"
	"motcua/node/dossier/form"
	"motcua/node/dossier/form/meaning"
	"motcua/node/web/ui"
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
		f.serialInForm = f.serialInForm || meaning.Is(q.ID, meaning.Serial)
		if m, ok := meaning.Of(q.ID); ok && q.Within.VI != "" { // its own label needs that of its group
			field.Label = f.Call.In(m.Name)
		}
		if (f.another || f.scanned) && field.Value == "" {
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
}

// presetCommune answers where the plot lies with the office's own commune, once the procedure is chosen.
func presetCommune(f *visitForm, t *typedForm) {
	here, _ := f.offices.Office(f.Call.Here)
	for _, q := range t.identifying {
		if f.another && q.List == codelist.Communes {
			commune, _ := q.Entries().ByCode(here.Unit)
			t.Values[q.ID] = cmp.Or(t.Values[q.ID], commune.Name.VI)
		}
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

// askUsual shows the office and the person concerned as text.
func (f *visitForm) askUsual() {
	if len(f.seldom.words) > 0 {
		f.showFacts(f.seldom.words, f.seldom.fields)
	}
}
