package formprint

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"motcua/node/dossier/form"
)

// Lint is [form.Lint], and checks the layout too.
func Lint(schema []byte) error {
	if err := form.Lint(schema); err != nil {
		return err
	}
	f, err := form.Compile(schema)
	if err != nil || f.Print() == nil {
		return err
	}
	var l formLayout
	if err = strict(f.Print(), &l); err == nil {
		err = lintLines(f, l.all())
	}
	if err == nil && l.Original != nil {
		err = lintOriginal(f, *l.Original)
	}
	for _, id := range l.Implied {
		if err == nil && !mayBeImplied(f, id) {
			err = fmt.Errorf("implied names %.60q, which is no declaration and no box that opens a part", id)
		}
	}
	if err != nil {
		return fmt.Errorf("form: x-print: %w", err)
	}
	return nil
}

// Fit is the layout of a form whose questions were changed, without the lines and ties that name what is gone. It is
// nil for a form without a layout that can be read.
func Fit(f *form.Form) json.RawMessage {
	l, ok := ownLayout(f)
	if !ok && l.Original == nil {
		return nil
	}
	b, _ := json.Marshal(l) // it holds only texts and numbers
	return b
}

// ownLayout is as much of x-print as fits the form. It is false without lines.
func ownLayout(f *form.Form) (l formLayout, ok bool) {
	if strict(f.Print(), &l) != nil {
		return formLayout{}, false
	}
	for _, lines := range []*[]line{&l.Lines, &l.Beside, &l.After, &l.Annex} {
		*lines = fitting(f, *lines)
	}
	l.Implied = slices.DeleteFunc(l.Implied, func(id string) bool { return !mayBeImplied(f, id) })
	if l.Original != nil {
		l.Original.Ties = fittingTies(f, l.Original.Ties)
	}
	return l, len(l.Lines) > 0
}

func fitting(f *form.Form, lines []line) (out []line) {
	for _, l := range lines {
		if len(l.Lines) > 0 && l.Rows == "" {
			if l.Lines = fitting(f, l.Lines); len(l.Lines) == 0 {
				continue
			}
		}
		if lintLines(f, []line{l}) == nil {
			out = append(out, l)
		}
	}
	return out
}

func lintLines(f *form.Form, lines []line) error {
	if err := lintRows(f, lines, ""); err != nil {
		return err
	}
	for _, p := range places(lines, "") {
		q, detail := named(f, p.ids[0])
		switch {
		case q.ID == "" || q.Kind == form.Group && !q.OneLine():
			return fmt.Errorf("%.60q is no question of the form", p.ids[0])
		case !p.box:
		case detail != "" || p.option == "" && q.Kind != form.Boolean:
			return fmt.Errorf("%q is no box", p.ids[0])
		case p.option != "" && !hasOption(q, p.option) && (p.option != allOptions || len(q.Options) == 0):
			return fmt.Errorf("%q has no option %.40q", q.ID, p.option)
		}
	}
	return nil
}

func lintRows(f *form.Form, lines []line, prefix string) error {
	for _, l := range lines {
		within := prefix
		if l.Rows != "" {
			if table, _ := f.Field(prefix + l.Rows); table.Kind != form.Rows {
				return fmt.Errorf("rows names %.60q, which is no table of the form", l.Rows)
			}
			within = l.Rows + ".1."
		}
		if err := lintRows(f, l.Lines, within); err != nil {
			return err
		}
	}
	return nil
}

// details are the further ways in which [form.Form.Say] words an answer.
var details = map[form.Kind][]string{
	form.Date: {"day", "month", "year", "words"}, form.Time: {"hour", "minute"}, form.Integer: {"words"},
	form.Listed: {"code"}, form.Rows: {"count"},
}

// named is the question that an id names, or names a detail of. It is zero if there is none.
func named(f *form.Form, id string) (q form.Field, detail string) {
	if q, ok := f.Field(id); ok {
		return q, ""
	}
	i := strings.LastIndex(id, ".")
	if q, _ = f.Field(id[:max(i, 0)]); slices.Contains(details[q.Kind], id[i+1:]) {
		return q, id[i+1:]
	}
	return form.Field{}, ""
}

func mayBeImplied(f *form.Form, id string) bool {
	q, _ := f.Field(id)
	opens := slices.ContainsFunc(f.Fields(), func(other form.Field) bool { return other.DependsOn(id) })
	return q.Kind == form.Boolean && (q.Required || opens)
}

// withoutBlank are the lines that a filled form can have.
func withoutBlank(lines []line) (out []line) {
	for _, l := range lines {
		if l.Lines = withoutBlank(l.Lines); l.Only != ifBlank {
			out = append(out, l)
		}
	}
	return out
}

// placed tells of each question whether a layout has a place for all of its answers.
func (l formLayout) placed(f *form.Form) func(form.Field) bool {
	ids, options := slices.Clone(l.Implied), map[string]bool{}
	for _, p := range places(withoutBlank(l.all()), "") {
		switch q, detail := named(f, p.ids[0]); {
		case p.option != "" && p.option != allOptions:
			options[q.ID+"="+p.option] = true
		case detail != "":
			options[q.ID+"."+detail] = true
		default:
			ids = append(ids, q.ID)
		}
	}
	var placed func(form.Field) bool
	placed = func(q form.Field) bool {
		parts := q.Parts
		if q.Kind == form.Rows {
			parts = q.Row(1)
		}
		switch {
		case slices.ContainsFunc(ids, q.Under):
			return true
		case len(parts) > 0:
			return !slices.ContainsFunc(parts, func(p form.Field) bool { return !placed(p) })
		case len(q.Options) > 0:
			return !slices.ContainsFunc(q.Options, func(o form.Option) bool { return !options[q.ID+"="+o.Value] })
		}
		has := func(detail string) bool { return options[q.ID+"."+detail] }
		return has("hour") && has("minute") || has("day") && has("month") && has("year")
	}
	return placed
}
