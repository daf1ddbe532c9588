package result

import (
	"slices"
	"strings"

	"motcua/node/catalogue/resulttemplate"
	"motcua/node/web/ui"
)

// reveals lets the style sheet show the fields of a draft as soon as an option calls for them. Each such field has a
// condition of its own, which all its options meet.
type reveals struct {
	called  []string               // the ids of those fields; an index is the number of the condition
	callers map[string][]string    // the ids of the choices, by field
	meets   map[[2]string][]string // the classes, by choice and option
}

func revealsOf(entries []resulttemplate.Entry) *reveals {
	r := &reveals{callers: map[string][]string{}, meets: map[[2]string][]string{}}
	for _, e := range entries {
		r.add(e)
	}
	return r
}

func (r *reveals) add(choice resulttemplate.Entry) {
	for _, o := range choice.Options {
		option := [2]string{choice.ID, o.ID}
		for _, e := range choice.Calls[o.ID] {
			r.called = appendOnce(r.called, e.ID)
			r.callers[e.ID] = appendOnce(r.callers[e.ID], choice.ID)
			r.meets[option] = appendOnce(r.meets[option], ui.Meets(slices.Index(r.called, e.ID)))
			r.add(e)
		}
	}
}

func appendOnce(all []string, s string) []string {
	if slices.Contains(all, s) {
		return all
	}
	return append(all, s)
}

// arrange lists the entries, each choice followed by all that its options call for.
func (r *reveals) arrange(entries []resulttemplate.Entry) (all []resulttemplate.Entry) {
	var add func(resulttemplate.Entry)
	add = func(e resulttemplate.Entry) {
		if !hasEntry(all, e.ID) {
			all = append(all, e)
		}
		for _, o := range e.Options {
			for _, called := range e.Calls[o.ID] {
				add(called)
			}
		}
	}

	for _, e := range entries {
		if r.callers[e.ID] == nil {
			add(e)
		}
	}
	return all
}

func hasEntry(all []resulttemplate.Entry, id string) bool {
	return slices.ContainsFunc(all, func(e resulttemplate.Entry) bool { return e.ID == id })
}

// tie gives the options of a field their classes, and hides the field while no option calls for it.
func (r *reveals) tie(id string, f ui.Field) ui.Field {
	for i, o := range f.Options {
		f.Options[i].Meets = strings.Join(r.meets[[2]string{id, o.Value}], " ")
	}

	classes := r.classes(id)
	if classes == "" {
		return f
	}
	return ui.Field{Kind: ui.WhenField, Nest: &ui.Nest{Parts: []ui.Field{f}, Class: classes}}
}

// classes also hide a field while its only choice is hidden.
func (r *reveals) classes(id string) string {
	n := slices.Index(r.called, id)
	if n < 0 || n >= ui.FormConditions {
		return ""
	}

	if callers := r.callers[id]; len(callers) == 1 {
		return ui.ShownBy(n) + " " + r.classes(callers[0])
	}
	return ui.ShownBy(n)
}
