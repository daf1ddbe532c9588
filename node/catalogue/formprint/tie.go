package formprint

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"motcua/node/document/wordform"
	"motcua/node/dossier/form"
)

func lintOriginal(f *form.Form, o wordform.Original) error {
	if o.File.IsZero() {
		return errors.New("the original names no file")
	}
	for _, t := range o.Ties {
		for _, id := range t.IDs() {
			if err := lintTie(f, t, id); err != nil {
				return err
			}
		}
	}
	return o.Validate()
}

// unasked are the kinds of what the office knows without asking.
var unasked = map[string]form.Kind{wordform.Addressee: form.Text, wordform.Place: form.Text, wordform.Today: form.Date}

// lintTie checks one of the ids of a tie.
func lintTie(f *form.Form, t wordform.Tie, id string) error {
	q, detail := named(f, id)
	if kind, ok := unasked[id]; ok {
		q = form.Field{ID: id, Kind: kind}
	}
	switch {
	case q.ID == "" || q.Kind == form.Group && !q.OneLine():
		return fmt.Errorf("%.60q is no question of the form", id)
	case t.Part.OfPlace() && !isPlace(f, id),
		isDetail(t.Part) && (detail != "" || !slices.Contains(details[q.Kind], string(t.Part))):
		return fmt.Errorf("%q has no part %q", id, t.Part)
	case t.Part != wordform.Tick, saysNo(t, q):
	case detail != "" || t.Option == "" && q.Kind != form.Boolean:
		return fmt.Errorf("%q is no box", id)
	case t.Option != "" && !hasOption(q, t.Option):
		return fmt.Errorf("%q has no option %.40q", id, t.Option)
	}
	return nil
}

func hasOption(q form.Field, value string) bool {
	return slices.ContainsFunc(q.Options, func(o form.Option) bool { return o.Value == value })
}

// saysNo tells whether a tie is the paper's "no" beside a question that is one box.
func saysNo(t wordform.Tie, q form.Field) bool {
	return q.Kind == form.Boolean && t.Option == wordform.Unticked
}

// isDetail tells whether a part is one of the [details].
func isDetail(p wordform.Part) bool { return slices.Contains(details[form.Date], string(p)) }

// fittingTies leaves out the ids that do not fit the form, and the ties that have no other.
func fittingTies(f *form.Form, ties []wordform.Tie) []wordform.Tie {
	out := []wordform.Tie{}
	for _, t := range ties {
		ids := slices.DeleteFunc(t.IDs(), func(id string) bool { return lintTie(f, t, id) != nil })
		if len(ids) > 0 {
			t.ID = strings.Join(ids, ",")
			out = append(out, t)
		}
	}
	return out
}
