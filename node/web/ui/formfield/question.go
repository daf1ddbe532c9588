package formfield

import (
	"regexp"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/node/base/codelist"
	"motcua/node/base/i18n"
	"motcua/node/dossier/form"
	"motcua/node/web/ui"
)

var decimalComma = regexp.MustCompile(`^(-?\d+),(\d\d?)$`)

func (w Widget) in(t directory.Text) string { return t.In(string(w.Lang)) }

// Question is the field of a single question that stands apart from its form.
func (w Widget) Question(q form.Field) ui.Field {
	return (&builder{Widget: w, lists: map[string]*codelist.List{}}).question(q, place{top: true})
}

func (b *builder) question(q form.Field, at place) ui.Field {
	value := b.Values[q.ID]
	if at.hidden && q.Copies() {
		value = "" // it is another person's
	}
	f := ui.Field{
		Kind: ui.TextField, Name: b.Prefix + q.ID, Label: b.in(q.Label), Hint: b.hint(q), Value: q.Typed(value),
		Optional: !q.Required && q.When.VI == "" && !b.Partial, Mode: q.InputMode,
	}
	if !b.Dense {
		f.Auto = q.Autocomplete
	}
	switch q.Kind {
	case form.TextArea:
		f.Kind = ui.AreaField
	case form.Integer:
		f.Kind, f.Width = ui.NumberField, "s"
		if q.Maximum >= 1e8 {
			f.Width = "m"
		}
	case form.Number:
		f.Width = "s"
		if b.Lang == i18n.EN {
			f.Value = decimalComma.ReplaceAllString(value, "$1.$2")
		}
	case form.Date:
		f.Kind, f.Width = ui.DateField, "s"
	case form.Time:
		f.Width = "s"
	case form.Boolean:
		f.Kind, f.Meets = ui.CheckField, at.conditions.metBy(q.ID, "")
	case form.Choice, form.Ticks:
		b.options(&f, q, at)
	case form.Listed:
		b.listed(&f, q)
	}
	return f
}

// options makes a choice or ticks. Nobody can take back the choice of a radio button, so a group has them only where
// an answer is needed.
func (b *builder) options(f *ui.Field, q form.Field, at place) {
	chosen := []string{f.Value}
	switch {
	case q.Kind == form.Ticks:
		f.Kind, chosen = ui.TicksField, strings.Split(f.Value, ",")
	case q.Radio && (at.top || q.Required && !at.optional && !b.Dense):
		f.Kind = ui.RadioField
	default:
		f.Kind = ui.SelectField
	}
	for _, o := range q.Options {
		f.Options = append(f.Options, ui.Option{
			Value: o.Value, Label: b.in(o.Label), Chosen: slices.Contains(chosen, o.Value),
			Meets: at.conditions.metBy(q.ID, o.Value),
		})
	}
}

// maxCandidates bounds the entries that a page offers for a name.
const maxCandidates = 8

// listed makes the question of a list. For a text that does not name one entry, it offers those that it may mean.
func (b *builder) listed(f *ui.Field, q form.Field) {
	list := q.Entries()
	if f.List = q.List; q.List != codelist.Communes {
		f.Datalist, f.Width, b.lists[q.List] = b.datalistID(q.List), "m", list
	}
	if f.Value == "" {
		return
	}
	if _, ok := list.Resolve(f.Value); ok {
		return
	}
	for _, m := range list.Search(f.Value, maxCandidates) {
		o := ui.Option{Value: m.Code, Label: b.in(m.Name)}
		if m.Former != "" {
			o.Hint = b.Lang.T("form.former") + " " + m.Former
		}
		f.Options = append(f.Options, o)
	}
}

// hint is the line under a question: a note, the form's own hint, how to write the answer, and when to answer. An
// officer is not told how to write.
func (b *builder) hint(q form.Field) string {
	parts := []string{b.Notes[q.ID], b.in(q.Hint)}
	switch {
	case b.Dense && q.HintsAtFormat():
		parts = parts[:1]
	case b.Dense:
	case q.Kind == form.Date && q.YearAlone:
		parts = append(parts, b.Lang.T("date.hint"), b.Lang.T("date.year_alone"))
	case q.Kind == form.Date:
		parts = append(parts, b.Lang.T("date.hint"))
	case q.List == codelist.Communes && q.Hint.VI == "":
		parts = append(parts, b.Lang.T("form.commune_hint"))
	}
	if slices.Contains(b.Recalled, q.ID) {
		parts = []string{b.Lang.T("form.recalled"), b.in(q.Hint)}
	}
	parts = slices.DeleteFunc(append(parts, b.in(q.When)), func(s string) bool { return s == "" })
	for i := range len(parts) - 1 {
		parts[i] = strings.TrimSuffix(parts[i], ".")
	}
	return strings.Join(parts, ". ")
}
