package apikey

import (
	"cmp"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/store/countersign"
)

// Step is what a signatory approves of a key: its terms, after some more details. Key names its words.
func (t Terms) Step(key string, known []directory.Field, more ...string) countersign.Step {
	l := i18n.VI
	var fields []string
	for _, f := range known {
		if slices.Contains(t.Fields, f.ID) {
			fields = append(fields, f.Name.VI)
		}
	}

	step := countersign.Setting(key, append(more,
		t.Name+" – "+t.Purpose,
		l.T("keys.fields")+": "+cmp.Or(strings.Join(fields, "; "), l.T("keys.all_fields")),
		l.T("keys.roles")+": "+t.RolesIn(l),
		l.T("keys.personal")+": "+t.Personal.In(l),
		l.T("keys.until")+": "+l.Day(t.Until),
	)...)
	step.Approves = t.isWithin
	step.ByItsAsker = true
	return step
}

// isWithin tells whether a signatory's grants have all fields and steps of the key, until its last day.
func (t Terms) isWithin(grants []directory.Grant) bool {
	left := slices.Clone(t.Fields)
	for _, g := range grants {
		if len(g.Steps) > 0 || !g.Valid.Contains(t.Until) {
			continue
		}
		if len(g.Fields) == 0 {
			return true
		}
		left = slices.DeleteFunc(left, func(field string) bool { return slices.Contains(g.Fields, field) })
	}
	return len(t.Fields) > 0 && len(left) == 0
}

// RolesIn says what the key may do.
func (t Terms) RolesIn(l i18n.Lang) string {
	switch len(t.Roles) {
	case 0:
		return l.T("keys.reads")
	case 1:
		return l.T("keys.as_" + string(t.Roles[0]))
	}
	return l.T("keys.as_both")
}

// In says what a key of this degree sees.
func (p Personal) In(l i18n.Lang) string { return l.T("keys.sees_" + string(p)) }
