package dataset

import (
	"encoding/json"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"motcua/directory"
	"motcua/directory/lazy"
	"motcua/node/base/codelist"
	"motcua/node/dossier/form"
)

// filled are the answers of a dossier, or those of one row. The zero value has none.
type filled struct {
	fields []form.Field              // that are asked
	prefix string                    // of the ids of a row's cells
	typed  map[string]string         // see [form.Form.Values]
	said   map[string]directory.Text // see [form.Form.Say]
	lists  *codelist.Set
}

func (l formLayout) read(answers []byte, lists *codelist.Set) filled {
	if l.form == nil {
		return filled{}
	}
	return filled{fields: l.form.Fields(), typed: l.form.Values(answers), said: l.form.Say(answers), lists: lists}
}

func (a filled) field(id string) form.Field {
	for _, f := range a.fields {
		if f.ID == id {
			return f
		}
	}
	return form.Field{}
}

// rows are those of one table of the form.
func (a filled) rows(c childLayout) (out []filled) {
	table := a.field(c.field.ID)
	if !(question{field: c.field}).is(table) {
		return nil
	}
	for n := range table.RowsIn(a.typed) {
		row := a
		row.fields, row.prefix = table.Columns(), fmt.Sprint(table.ID, ".", n+1, ".")
		out = append(out, row)
	}
	return out
}

// put adds answers to a row.
func (c columns) put(e *entry, a filled) {
	for _, q := range c.questions {
		f := a.field(q.field.ID)
		v := filled{}.answer(q, q.field) // null, with the column's type
		if q.is(f) {
			v = a.answer(q, f)
		}
		if q.field.Sensitive {
			v = v.as(detail)
		}
		e.put(q.column, v, q.meaning.VI, q.meaning.EN)
	}
}

var (
	wholeForm   = lazy.Regexp(`^(0|-?[1-9][0-9]{0,14})$`)
	decimalForm = lazy.Regexp(`^-?(0|[1-9][0-9]{0,14})(\.[0-9]{1,2})?$`)
	yearForm    = lazy.Regexp(`^[1-9][0-9]{3}(-[0-9]{2}){0,2}$`)
)

// answer is null where an answer is not what its question asks for: free text never reaches another kind of column.
func (a filled) answer(q question, f form.Field) value {
	text := a.typed[a.prefix+f.ID]
	switch {
	case q.aspect == year:
		return value{text: text[:min(4, len(text))], kind: Integer}.when(yearForm().MatchString(text))
	case q.aspect == month:
		return monthOf(text)
	case q.aspect == rowCount:
		n := f.RowsIn(a.typed)
		return number(n).when(n > 0)
	case q.aspect == tick:
		offered := slices.ContainsFunc(f.Options, func(o form.Option) bool { return o.Value == q.option })
		return yesNo(slices.Contains(strings.Split(text, ","), q.option)).when(offered && text != "")
	case f.Kind == form.Listed:
		return a.listed(q.aspect, f)
	case f.Kind == form.Date:
		_, err := time.Parse(time.DateOnly, text)
		return value{text, Date, detail}.when(err == nil && yearForm().MatchString(text))
	case identifies(f):
		return value{text, Integer, detail}.when(wholeForm().MatchString(text))
	case f.Kind == form.Integer:
		return value{text: text, kind: Integer}.when(wholeForm().MatchString(text))
	case f.Kind == form.Number:
		text = strings.Replace(text, ",", ".", 1)
		return value{text: text, kind: Decimal}.when(decimalForm().MatchString(text))
	case f.Kind == form.Boolean:
		return yesNo(text == "true").when(text == "true" || text == "" && a.leftUnticked(f))
	case f.Kind == form.Choice:
		if i := slices.IndexFunc(f.Options, func(o form.Option) bool { return o.Value == text }); i >= 0 {
			return words(f.Options[i].Label.VI)
		}
		return words("")
	}
	return words(text).as(detail)
}

// leftUnticked tells whether an empty box says "no". One that nobody was asked, or that stayed on paper, says nothing.
func (a filled) leftUnticked(f form.Field) bool {
	hidden := slices.ContainsFunc(f.Shown, func(c form.Condition) bool {
		c.Field = a.prefix + c.Field
		return !c.Holds(a.typed)
	})
	return a.said[a.prefix+f.ID].VI != "" || a.prefix != "" && !inGroup(f) && !hidden
}

// listed gives the entry of a list as the form has stored it. A commune's province is the one that it lies in today.
func (a filled) listed(wanted aspect, f form.Field) value {
	name, code := a.typed[a.prefix+f.ID], a.said[a.prefix+f.ID+".code"].VI
	switch {
	case code == "":
		return words("")
	case wanted == whole:
		return words(name)
	case wanted == entryCode:
		return words(code)
	}
	province := a.lists.ProvinceOf(code, name)
	if wanted == provinceCode {
		return words(province.Code)
	}
	return words(province.Name.VI)
}

// monthOf is the number of a date's month, null where it has none.
func monthOf(date string) value {
	t, err := time.Parse("2006-01", date[:min(len(date), len("2006-01"))])
	return value{strconv.Itoa(int(t.Month())), Integer, detail}.when(err == nil && yearForm().MatchString(date))
}

// object has the answers that a purpose allows as one value, by the names of their columns. Rows are a list.
func (l formLayout) object(p Purpose, a filled) value {
	members := l.members(p, a)
	for _, c := range l.childrenFor(p) {
		var rows []map[string]any
		for _, row := range a.rows(c) {
			rows = append(rows, c.members(p, row))
		}
		if rows != nil {
			members[c.member] = rows
		}
	}
	text, _ := json.Marshal(members) // texts, and numbers that were read from JSON
	v := value{text: string(text), kind: JSON}
	if p.allows(detail) {
		v.privacy = detail
	}
	return v
}

func (c columns) members(p Purpose, a filled) map[string]any {
	e, members := newEntry(p, "", "", ""), map[string]any{}
	c.put(e, a)
	for i, column := range e.Columns {
		switch text := e.Rows[0][i]; {
		case text == "":
		case column.Type == Text || column.Type == Date:
			members[column.Name] = text
		default:
			members[column.Name] = json.RawMessage(text)
		}
	}
	return members
}
