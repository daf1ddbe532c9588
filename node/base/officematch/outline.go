package officematch

import (
	"slices"
	"strings"

	"motcua/directory/catalogue"
	"motcua/directory/input"
)

// Table is one whose column of offices, if it has any, is named [Column].
type Table = catalogue.Table[string]

// maxTitles bounds the names of offices that are kept of one title.
const maxTitles = 20

// outline follows the titles and group rows of a sheet, from the top.
type outline struct {
	chart *Chart

	titles   []reading
	group    reading
	style    int       // how groups that are offices are numbered
	province reading   // the last line that names a province, if that is unknown
	pending  []reading // since the last record: a title if headings follow, else group rows
}

// line reads a row that is no record.
func (o *outline) line(cells []string) {
	whole := input.Line(strings.Join(cells, " "))
	style := numberingOf(whole)
	labelled := isLabelled(whole)

	for _, text := range wordsOf(cells) {
		folded := normal(text)
		isAside := aside().MatchString(folded) && !exporter().MatchString(folded)
		if isAside && strings.HasSuffix(text, ":") {
			return
		}
		if isAside || dateline().MatchString(text) {
			continue
		}

		r := o.chart.read(text, true)
		if r.offices == nil && subject().MatchString(folded) {
			continue
		}
		if someProvince().MatchString(folded) && r.named {
			o.province = reading{text: text, named: r.foreign}
		}
		isSibling := style != 0 && style == o.style && !room().MatchString(folded) // "II." after the office "I."
		if r.named || isSibling || labelled {
			labelled = false
			r.named = true
			o.pending = append(o.pending[max(0, len(o.pending)-maxTitles+1):], r)
			o.style = style
			style = 0
		}
	}
}

// learnStyle looks ahead for the first numbered group that is an office: those before it are offices too.
func (o *outline) learnStyle(rows [][]string) {
	for _, cells := range rows {
		if slices.ContainsFunc(cells, isDate) {
			continue
		}
		style := numberingOf(input.Line(strings.Join(cells, " ")))
		if words := wordsOf(cells); style != 0 && len(words) == 1 && o.chart.read(words[0], true).leading {
			o.style = style
			return
		}
	}
}

// headings ends a title. One that each page repeats does not end the group.
func (o *outline) headings() {
	isFresh := func(r reading) bool {
		return !slices.ContainsFunc(o.titles, func(title reading) bool { return title.text == r.text })
	}
	if slices.ContainsFunc(o.pending, isFresh) {
		o.titles = o.pending
		o.group = reading{}
	}
	o.pending = nil
}

// record ends a run of group rows. The last one holds: those before it are above it, or have no rows.
func (o *outline) record() {
	if len(o.pending) > 0 {
		o.group = o.pending[len(o.pending)-1]
	}
	o.pending = nil
}

// takesGroup reads what the table holds for a record, and tells whether it is only the name of a group.
func (o *outline) takesGroup(t *Table, row int) bool {
	cells := t.Rows[row]
	if slices.ContainsFunc(cells, isDate) {
		return false
	}
	words := wordsOf(cells)
	if len(words) == 0 {
		return false
	}

	isPlain := func(text string) bool { return !o.chart.read(text, true).named }
	lacks := func(column string) bool { return t.Value(row, column) == "" }
	incomplete := slices.ContainsFunc(t.Layout.Required, lacks)
	headed := incomplete && lacks(Column) && o.chart.read(words[0], true).leading
	isGroup := !slices.ContainsFunc(words, isPlain)
	if isGroup || headed || len(words) == 1 && incomplete {
		o.line(cells)
	}
	return isGroup
}

func isDate(cell string) bool { return someDate().MatchString(cell) }

// wordsOf returns the cells of a row without numbering, counts and labels.
func wordsOf(cells []string) (out []string) {
	for _, cell := range cells {
		if cell != "" && !filler().MatchString(normal(cell)) {
			out = append(out, input.Line(cell))
		}
	}
	return slices.Compact(out)
}

// isLabelled tells whether a line says that it names an office: "Đơn vị: …". That word also means a unit of measure.
func isLabelled(line string) bool {
	label, name, _ := strings.Cut(line, ":")
	name = normal(name)
	return officeHeading().MatchString(normal(label)) && !noName().MatchString(name) && !room().MatchString(name)
}

// numberingOf is the same for rows that are numbered alike, and 0 for one without a number.
func numberingOf(line string) int {
	m := numbering().FindStringSubmatch(line)
	if m == nil {
		return 0
	}
	return 1 + slices.IndexFunc(m[1:], func(s string) bool { return s != "" })
}
