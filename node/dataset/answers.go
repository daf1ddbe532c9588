package dataset

import (
	"encoding/json"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"motcua/directory"
	"motcua/node/form"
)

// formLayout is the table of a procedure, as far as one version of it needs it.
type formLayout struct {
	name      string
	title     directory.Text
	questions []question
	months    []question // of the dates that may be partial; their columns stand behind all others
	form      *form.Form // of that version; nil if this program cannot read it
}

// question is a column with answers. A date has a second one with its year.
type question struct {
	column string
	field  form.Field // as the first version has it that asks it
	year   bool
}

// layOut goes through the versions of a procedure, the first one first. So a later version only adds columns.
// A question that changes its kind gets a further one.
func layOut(fieldTable string, versions []directory.Procedure) formLayout {
	l, taken := formLayout{name: procedureTable(fieldTable, versions[0]), title: versions[0].Name}, names{}
	for _, p := range Purposes() {
		for _, c := range (&subject{purpose: p}).formRow().Columns {
			taken[c.Name] = true
		}
	}
	partial := map[string]bool{}
	for _, p := range versions {
		var err error
		if l.form, err = form.Compile(p.Form); err != nil {
			l.form = nil
			continue
		}
		for _, f := range l.form.Fields() {
			partial[f.ID] = partial[f.ID] || f.YearAlone
			alwaysTicked := f.Kind == form.Boolean && f.Required
			if alwaysTicked || slices.ContainsFunc(l.questions, func(q question) bool { return q.is(f) }) {
				continue
			}
			name := taken.claim(identifier(f.Label.VI, maxColumn))
			if l.questions = append(l.questions, question{name, f, false}); f.Kind == form.Date {
				year := taken.claim("nam_" + strings.TrimPrefix(name, "ngay_"))
				l.questions = append(l.questions, question{year, f, true})
			}
		}
	}
	for _, q := range l.questions {
		if partial[q.field.ID] && q.year {
			l.months = append(l.months, question{taken.claim("thang_" + strings.TrimPrefix(q.column, "nam_")), q.field, false})
		}
	}
	return l
}

func (q question) is(f form.Field) bool {
	free := func(f form.Field) bool { return f.Kind == form.Text || f.Kind == form.TextArea }
	return q.field.ID == f.ID && identifies(q.field) == identifies(f) &&
		(q.field.Kind == f.Kind || free(q.field) && free(f))
}

// identifies tells whether a whole number is neither an amount nor a year, like the number of a parcel or a card.
func identifies(f form.Field) bool { return f.Plain && (f.Minimum < 1000 || f.Maximum > 9999) }

// put adds the answers of a dossier to a row.
func (l formLayout) put(e *entry, answers []byte) {
	var members map[string]json.RawMessage
	_ = json.Unmarshal(answers, &members) // what is no object has no answers
	for _, q := range l.questions {
		v, label := answer(q.field, q.year, nil), q.field.Label
		if l.form != nil {
			if f, asked := l.form.Field(q.field.ID); asked && q.is(f) {
				v = answer(f, q.year, members[f.ID])
			}
		}
		if label.EN = label.In("en"); q.year {
			label.VI, label.EN = label.VI+" (năm)", label.EN+" (the year)"
		}
		e.put(q.column, v, label.VI, label.EN)
	}
	for _, q := range l.months {
		var date string
		if l.form != nil {
			if f, asked := l.form.Field(q.field.ID); asked && q.is(f) {
				_ = json.Unmarshal(members[f.ID], &date) // what is no text has no month
			}
		}
		e.put(q.column, monthOf(date), q.field.Label.VI+" (tháng)", q.field.Label.In("en")+" (the month)")
	}
}

// monthOf is the number of a date's month, null where it has none.
func monthOf(date string) value {
	t, err := time.Parse("2006-01", date[:min(len(date), len("2006-01"))])
	return value{strconv.Itoa(int(t.Month())), Integer, detail}.when(err == nil && yearForm.MatchString(date))
}

var (
	wholeForm   = regexp.MustCompile(`^-?[0-9]{1,15}$`)
	decimalForm = regexp.MustCompile(`^-?[0-9]{1,15}(\.[0-9]{1,2})?$`)
	yearForm    = regexp.MustCompile(`^[1-9][0-9]{3}(-[0-9]{2}){0,2}$`)
)

// answer is null where a member is not what its question asks for: free text never reaches another kind of column.
func answer(f form.Field, year bool, member json.RawMessage) value {
	raw, text := string(member), ""
	_ = json.Unmarshal(member, &text)
	switch {
	case year:
		return value{text: text[:min(4, len(text))], kind: Integer}.when(yearForm.MatchString(text))
	case f.Kind == form.Date:
		_, err := time.Parse(time.DateOnly, text)
		return value{text, Date, detail}.when(err == nil && yearForm.MatchString(text))
	case identifies(f):
		return value{raw, Integer, detail}.when(wholeForm.MatchString(raw))
	case f.Kind == form.Integer:
		return value{text: raw, kind: Integer}.when(wholeForm.MatchString(raw))
	case f.Kind == form.Number:
		return value{text: raw, kind: Decimal}.when(decimalForm.MatchString(raw))
	case f.Kind == form.Boolean:
		return value{text: raw, kind: Boolean}.when(raw == "true" || raw == "false")
	case f.Kind == form.Choice:
		if i := slices.IndexFunc(f.Options, func(o form.Option) bool { return o.Value == text }); i >= 0 {
			return words(f.Options[i].Label.VI)
		}
		return words("")
	}
	return words(text).as(detail)
}

// object has the answers that a purpose allows as one value, by the names of their columns.
func (l formLayout) object(p Purpose, answers []byte) value {
	e, members := newEntry(p, "", "", ""), map[string]any{}
	l.put(e, answers)
	for i, c := range e.Columns {
		switch text := e.Rows[0][i]; {
		case text == "":
		case c.Type == Text || c.Type == Date:
			members[c.Name] = text
		default:
			members[c.Name] = json.RawMessage(text)
		}
	}
	text, _ := json.Marshal(members) // texts, and numbers that were read from JSON
	v := value{text: string(text), kind: JSON}
	if p.allows(detail) {
		v.privacy = detail
	}
	return v
}
