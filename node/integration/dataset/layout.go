package dataset

import (
	"slices"
	"strings"

	"motcua/directory"
	"motcua/node/base/codelist"
	"motcua/node/dossier/form"
)

// formLayout is the table of a procedure, as far as one version of it needs it.
type formLayout struct {
	columns
	name     string
	title    directory.Text
	children []childLayout
	form     *form.Form // of that version; nil if this program cannot read it
}

// childLayout is the table for rows that repeat in a form.
type childLayout struct {
	columns
	name   string
	member string     // its name in the JSON of all answers
	field  form.Field // as the first version has it that asks it
}

// columns are those of a table that hold answers.
type columns struct {
	questions []question
	taken     names
	ofRows    bool // the table is a child
}

// question is a column with answers.
type question struct {
	column  string
	field   form.Field // as the first version has it that asks it
	aspect  aspect
	option  string // of a tick
	meaning directory.Text
}

// aspect is what a column holds of an answer.
type aspect uint8

const (
	whole aspect = iota
	year
	month
	entryCode
	provinceName
	provinceCode
	tick
	rowCount
)

// aspects have the endings of the names and meanings of their columns.
var aspects = map[aspect]struct{ suffix, vi, en string }{
	year:         {"", " (năm)", " (the year)"},
	month:        {"", " (tháng)", " (the month)"},
	entryCode:    {"_ma", " (mã)", " (the code)"},
	provinceName: {"_tinh", " (tỉnh, thành phố)", " (the province)"},
	provinceCode: {"_ma_tinh", " (mã tỉnh, thành phố)", " (the code of the province)"},
	rowCount:     {"_so_dong", " (số dòng)", " (the number of rows)"},
}

// newColumns keeps the names free that a table has before its answers, whatever the purpose.
func newColumns(table func(*subject) Table) columns {
	c := columns{taken: names{}}
	for _, p := range Purposes() {
		for _, column := range table(&subject{purpose: p}).Columns {
			c.taken[column.Name] = true
		}
	}
	return c
}

// layOut goes through the versions of a procedure, the first one first. So a later version only adds columns, at the
// end. A question that changes its kind gets a further one.
func layOut(fieldTable string, versions []directory.Procedure) formLayout {
	l := formLayout{
		columns: newColumns((*subject).formRow), name: procedureTable(fieldTable, versions[0]), title: versions[0].Name,
	}
	tables := names{}
	for _, p := range versions {
		var err error
		if l.form, err = form.Compile(p.Form); err != nil {
			l.form = nil
			continue
		}
		l.add(l.form.Parts())
		for _, f := range l.form.Fields() {
			if f.Kind != form.Rows {
				continue
			}
			i := slices.IndexFunc(l.children, func(c childLayout) bool { return question{field: c.field}.is(f) })
			if i < 0 {
				count, _ := l.find(f, rowCount, "")
				i, l.children = len(l.children), append(l.children, childLayout{
					columns: newColumns(func(s *subject) Table { return s.childTable(childLayout{}) }),
					name:    tables.claim(childName(fieldTable, p, f.Label.VI)), field: f,
					member: l.taken.claim(strings.TrimSuffix(count.column, aspects[rowCount].suffix)),
				})
			}
			l.children[i].ofRows = true
			l.children[i].add(f.Parts)
		}
	}
	return l
}

// childrenFor are the tables whose rows a purpose may have. Of a sensitive one, even their number tells too much.
func (l formLayout) childrenFor(p Purpose) []childLayout {
	return slices.DeleteFunc(slices.Clone(l.children), func(c childLayout) bool {
		return c.field.Sensitive && !p.allows(detail)
	})
}

// add gives columns to those questions of a version that have none. The months stand behind the others.
func (c *columns) add(parts []form.Field) {
	eachQuestion(parts, nil, func(f form.Field, labels []string) {
		if alwaysTicked := f.Kind == form.Boolean && f.Required && len(labels) == 1 && len(f.Shown) == 0; !alwaysTicked {
			c.addQuestion(f, labels)
		}
	})
	eachQuestion(parts, nil, func(f form.Field, labels []string) {
		if _, has := c.find(f, month, ""); has || !f.YearAlone {
			return
		}
		years, _ := c.find(f, year, "")
		name := "thang_" + strings.TrimPrefix(years.column, "nam_")
		if inGroup(f) {
			name = c.dateName(f, labels, "tháng")
		}
		c.claim(name, years.field, month)
	})
}

// eachQuestion visits the questions inside groups, each with the labels of its groups and its own.
func eachQuestion(parts []form.Field, outer []string, visit func(form.Field, []string)) {
	for _, f := range parts {
		labels := append(slices.Clip(outer), f.Label.VI)
		if f.Kind == form.Group {
			eachQuestion(f.Parts, labels, visit)
		} else {
			visit(f, labels)
		}
	}
}

func inGroup(f form.Field) bool { return strings.Contains(f.ID, ".") }

func (c *columns) addQuestion(f form.Field, labels []string) {
	_, known := c.find(f, whole, "")
	_, counted := c.find(f, rowCount, "")
	switch {
	case f.Kind == form.Ticks:
		c.addTicks(f, labels)
	case known || counted:
	case f.Kind == form.Rows:
		c.claim(c.nameFor(f.ID, labels)+aspects[rowCount].suffix, f, rowCount)
	case f.Kind == form.Date && (inGroup(f) || c.ofRows):
		c.claim(c.dateName(f, labels, "ngày"), f, whole)
		c.claim(c.dateName(f, labels, "năm"), f, year)
	case f.Kind == form.Date:
		name := c.claim(c.nameFor(f.ID, labels), f, whole)
		c.claim("nam_"+strings.TrimPrefix(name, "ngay_"), f, year)
	case f.Kind == form.Listed:
		c.addListed(f, labels)
	default:
		c.claim(c.nameFor(f.ID, labels), f, whole)
	}
}

func (c *columns) dateName(f form.Field, labels []string, word string) string {
	return c.nameFor(f.ID+" "+word, withLabel(labels, dateLabel(f.Label.VI, word)))
}

// withLabel replaces the question's own label.
func withLabel(labels []string, own string) []string {
	return append(slices.Clone(labels[:len(labels)-1]), own)
}

// addListed gives the entry of a list its name and its code. A commune has those of its province too.
func (c *columns) addListed(f form.Field, labels []string) {
	if f.Block == "commune" && inGroup(f) {
		for i, own := range []string{"xã phường", "mã xã", "tỉnh", "mã tỉnh"} {
			a := []aspect{whole, entryCode, provinceName, provinceCode}[i]
			c.claim(c.nameFor(f.ID+aspects[a].suffix, withLabel(labels, own)), f, a)
		}
		return
	}
	name := c.claim(c.nameFor(f.ID, labels), f, whole)
	c.claim(name+aspects[entryCode].suffix, f, entryCode)
	if f.List == codelist.Communes {
		c.claim(name+aspects[provinceName].suffix, f, provinceName)
		c.claim(name+aspects[provinceCode].suffix, f, provinceCode)
	}
}

// addTicks gives each option a column.
func (c *columns) addTicks(f form.Field, labels []string) {
	for _, o := range f.Options {
		if _, has := c.find(f, tick, o.Value); has {
			continue
		}
		c.claim(c.nameFor(f.ID+"."+o.Value, append(slices.Clip(labels), o.Label.VI)), f, tick)
		q := &c.questions[len(c.questions)-1]
		q.option, q.meaning.VI, q.meaning.EN = o.Value, q.meaning.VI+": "+o.Label.VI, q.meaning.EN+": "+o.Label.In("en")
	}
}

// nameFor names a question by its labels. Where those of a group are too alike for that, its id names it.
func (c *columns) nameFor(id string, labels []string) string {
	if len(labels) == 1 {
		return identifier(labels[0], maxColumn)
	}
	if name := pathName(labels); !c.taken[name] {
		return name
	}
	return identifier(id, maxColumn)
}

// claim adds a column, and returns the name that it has got.
func (c *columns) claim(name string, f form.Field, a aspect) string {
	label := f.FullLabel()
	meaning := directory.Text{VI: label.VI + aspects[a].vi, EN: label.In("en") + aspects[a].en}
	name = c.taken.claim(name)
	c.questions = append(c.questions, question{column: name, field: f, aspect: a, meaning: meaning})
	return name
}

func (c *columns) find(f form.Field, a aspect, option string) (question, bool) {
	for _, q := range c.questions {
		if q.aspect == a && q.option == option && q.is(f) {
			return q, true
		}
	}
	return question{}, false
}

func (q question) is(f form.Field) bool {
	free := func(f form.Field) bool { return f.Kind == form.Text || f.Kind == form.TextArea }
	return q.field.ID == f.ID && identifies(q.field) == identifies(f) && q.field.List == f.List &&
		q.field.Sensitive == f.Sensitive && (q.field.Kind == f.Kind || free(q.field) && free(f))
}

// identifies tells whether a whole number is neither an amount nor a year, like the number of a parcel or a card.
func identifies(f form.Field) bool { return f.Plain && (f.Minimum < 1000 || f.Maximum > 9999) }
