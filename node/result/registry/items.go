package registry

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"motcua/directory"
	"motcua/node/base/codelist"
	"motcua/node/base/i18n"
	"motcua/node/base/sorting"
	"motcua/node/dossier/form"
	"motcua/node/dossier/resultkind"
)

// Item is one value to copy into a register.
type Item struct {
	ID             string
	Section, Label directory.Text
	Value          string // in Vietnamese, as the register wants it; "" where it is not answered
}

// Items sets answers out for a register: in its order, and what that leaves out in the order of the form. A place or
// a paper comes as one line and then in its parts, and a table cell by cell. Pledges are left out.
func Items(f *form.Form, answers []byte, r resultkind.Result) []Item {
	l := lister{said: f.Say(answers), values: f.Values(answers), system: r.System}
	for _, row := range f.Show(answers) {
		l.section = cmp.Or(row.Section, l.section)
		switch q, _ := f.Field(row.ID); {
		case q.Kind == form.Boolean && q.Required:
		case q.Kind == form.Rows:
			l.addTable(q)
		case q.Kind == form.Group || q.ID == "":
			l.addLine(f.Fields(), row)
		default:
			l.addAnswer(q, row.Label)
		}
	}
	rank := func(it Item) int {
		if i := slices.IndexFunc(r.Order, form.Field{ID: it.ID}.Under); i >= 0 {
			return i
		}
		return len(r.Order)
	}
	sorting.SortStableFunc(l.items, func(a, b Item) int { return rank(a) - rank(b) })
	return l.items
}

type lister struct {
	said    map[string]directory.Text
	values  map[string]string
	system  resultkind.System
	section directory.Text
	items   []Item
}

func (l *lister) add(id string, label directory.Text, value string) {
	l.items = append(l.items, Item{id, l.section, label, value})
}

// addLine adds a group that is shown as one line, and its answered parts.
func (l *lister) addLine(all []form.Field, group form.Row) {
	parts := slices.DeleteFunc(slices.Clone(all), func(q form.Field) bool { return !q.Under(group.ID) })
	style := ""
	if slices.ContainsFunc(parts, isCommune) && group.Value.VI != "" {
		style = l.system.Places
	}
	if style != "parts" {
		l.add(group.ID, group.Label, group.Value.VI)
	}
	for _, q := range parts {
		said := l.said[q.ID].VI
		switch commune, province, both := strings.Cut(said, ", "); {
		case style == "line", l.values[q.ID] == "":
		case isCommune(q) && both:
			l.add(q.ID, below(group.Label, i18n.Both("entry.commune")), commune)
			l.add(q.ID+".province", below(group.Label, i18n.Both("entry.province")), province)
		default:
			l.addAnswer(q, below(group.Label, q.Label))
		}
	}
}

func isCommune(q form.Field) bool { return q.List == codelist.Communes }

func (l *lister) addTable(table form.Field) {
	outer, count := l.section, table.RowsIn(l.values)
	if count == 0 {
		l.add(table.ID, table.Label, "")
	}
	for n := 1; n <= count; n++ {
		l.section = directory.Text{
			VI: i18n.VI.T("entry.row", table.Label.VI, n), EN: i18n.EN.T("entry.row", table.Label.In("en"), n),
		}
		for _, q := range table.Columns() {
			if q.ID = fmt.Sprintf("%s.%d.%s", table.ID, n, q.ID); l.said[q.ID].VI != "" {
				l.addAnswer(q, q.FullLabel())
			}
		}
	}
	l.section = outer
}

func (l *lister) addAnswer(q form.Field, label directory.Text) {
	value, kept := l.said[q.ID].VI, l.values[q.ID]
	if day, err := time.Parse(time.DateOnly, kept); q.Kind == form.Date && err == nil {
		styles := resultkind.DateStyles()
		value = day.Format(cmp.Or(styles[l.system.Dates], styles[""]))
	}
	if q.Kind == form.Text { // no page shows that a blank is doubled, and the register would keep it
		value = strings.Join(strings.Fields(value), " ")
	}
	if q.Kind == form.Integer || q.Kind == form.Number {
		value = strings.Replace(kept, ",", cmp.Or(l.system.Decimal, ","), 1)
	}
	l.add(q.ID, label, value)
	if spelt := l.said[q.ID+".words"].VI; q.InWords && spelt != "" {
		l.add(q.ID+".words", below(label, i18n.Both("entry.in_words")), spelt)
	}
}

func below(outer, inner directory.Text) directory.Text {
	return directory.Text{VI: outer.VI + " – " + inner.VI, EN: outer.In("en") + " – " + inner.In("en")}
}
