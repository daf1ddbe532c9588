package formfield

import (
	"slices"

	"motcua/node/dossier/form"
	"motcua/node/dossier/form/prefill"
	"motcua/node/web/ui"
)

// numberShortcuts adds a condition for each shortcut that is ticked, or whose first question is still to be answered.
// An officer who types from a document gets none, and neither does a supplement.
func (b *builder) numberShortcuts(n numbered) numbered {
	if b.Dense || b.Notes != nil {
		return n
	}
	for _, s := range b.Form.Shortcuts() {
		offered := slices.Contains(b.Ticks, s.ID) || len(prefill.Within(b.Values, s.Fills[0])) == 0
		if offered && len(n.all) < ui.FormConditions {
			n.all = append(n.all, form.Condition{Field: s.ID})
		}
	}
	return n
}

// withShortcut lets the box of a shortcut hide the field of a part. It puts the box before the first such field.
func (b *builder) withShortcut(q form.Field, at place, f ui.Field) []ui.Field {
	for _, s := range b.Form.Shortcuts() {
		n, offered := at.conditions.of(form.Condition{Field: s.ID})
		if !offered || !slices.Contains(s.Fills, q.ID) {
			continue
		}

		ticked := slices.Contains(b.Ticks, s.ID)
		if first, _ := b.Form.Field(s.Fills[0]); ticked && b.skips(first) { // the box is on an earlier page
			f.Hint = b.Lang.T("form.follows", b.in(s.Label))
		}

		hidden := ui.Field{Kind: ui.WhenField, Nest: &ui.Nest{Parts: []ui.Field{f}, Class: ui.HiddenBy(n), Followed: true}}
		q.Shown = s.Shown
		if q.ID != s.Fills[0] || !b.stands(q, at) {
			return []ui.Field{hidden}
		}
		box := ui.Field{Kind: ui.CheckField, Name: b.Prefix + s.ID, Label: b.in(s.Label), Meets: ui.Meets(n)}
		if ticked {
			box.Value = "true"
		}
		return []ui.Field{b.when(s.Shown, q, at, box), hidden}
	}
	return []ui.Field{f}
}
