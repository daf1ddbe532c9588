package form

import (
	"cmp"
	"encoding/json"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"motcua/directory"
	"motcua/directory/lazy"
	"motcua/directory/normalize"
	"motcua/node/base/i18n"
)

// Row is one line of the page that shows answers: check-answers, slips, the desk.
type Row struct {
	ID      string
	Section directory.Text // heading before this row; empty: none
	Label   directory.Text
	Value   directory.Text // empty: not answered
}

// Show words the answers for people, in order: one row for each field that applies. A group with x-line is one row,
// and so is a table, with a line for each of its rows. Answers that cannot be read show as not answered; a malformed
// answer shows as it was typed.
func (f *Form) Show(answers []byte) []Row {
	s := shower{answers: f.members(answers)}
	s.add(f.parts, directory.Text{})
	return s.rows
}

type shower struct {
	answers members
	heading directory.Text // that waits for a row
	rows    []Row
}

// add shows parts. Prefix are the labels of their groups below the one that is the heading.
func (s *shower) add(parts []Field, prefix directory.Text) {
	for _, p := range parts {
		s.heading = cmp.Or(p.Section, s.heading)
		switch {
		case !p.appliesTo(s.answers):
		case p.heads() && len(p.groups) == 0:
			s.heading = p.Label
			s.add(p.Parts, prefix)
		case p.heads():
			s.add(p.Parts, joined(" – ", prefix, p.Label))
		default:
			value := p.say(s.answers)
			if words := p.words(s.answers[p.ID]); p.InWords && words != "" {
				value = phrase("%s (%s)", "%s (%s)", value, both(words))
			}
			s.rows = append(s.rows, Row{p.ID, s.heading, joined(" – ", prefix, p.Label), value})
			s.heading = directory.Text{}
		}
	}
}

// heads tells whether a field is a group whose parts are shown one by one.
func (f Field) heads() bool { return f.Kind == Group && f.line.VI == "" }

// OneLine tells whether a field is a group that people read as one line, such as a place.
func (f Field) OneLine() bool { return f.line.VI != "" }

// Say words every answer by its id, for papers that name them one by one. What is not answered is left out. A group
// with x-line and a table are there as [Form.Show] has them, and so are their parts and cells. Further ids follow that
// of a date (.day, .month, .year, .words), an integer (.words), a time (.hour, .minute), a choice, ticks or the entry
// of a list (.code), and a table (.count).
func (f *Form) Say(answers []byte) map[string]directory.Text {
	out := map[string]directory.Text{}
	sayAll(out, "", f.parts, f.members(answers))
	return out
}

func sayAll(out map[string]directory.Text, prefix string, parts []Field, answers members) {
	for _, p := range parts {
		id := prefix + p.ID
		if said := p.say(answers); said.VI != "" {
			out[id] = said
		}
		for name, detail := range p.details(answers[p.ID]) {
			if detail != "" {
				out[id+"."+name] = both(detail)
			}
		}
		if p.Kind == Group {
			sayAll(out, prefix, p.Parts, answers)
		}
		all, _ := answers[p.ID].(rows)
		for i, row := range all {
			sayAll(out, cellID(id, i+1, ""), p.Parts, row)
		}
	}
}

// details are the further ways to say an answer.
func (f Field) details(value any) map[string]string {
	switch v := value.(type) {
	case entry:
		return map[string]string{"code": v.Code}
	case ticks:
		return map[string]string{"code": strings.Join(v, ",")}
	case rows:
		return map[string]string{"count": strconv.Itoa(len(v))}
	case json.Number:
		return map[string]string{"words": f.words(v)}
	case string:
		switch parts := strings.Split(v+"--", "-"); {
		case f.Kind == Choice:
			return map[string]string{"code": v}
		case f.Kind == Time && keptTime().MatchString(v):
			return map[string]string{"hour": v[:2], "minute": v[3:]}
		case f.Kind == Date && f.words(v) != "":
			return map[string]string{"year": parts[0], "month": parts[1], "day": parts[2], "words": f.words(v)}
		}
	}
	return nil
}

// words spells a date or an amount; it is empty for anything else.
func (f Field) words(value any) string {
	if date, ok := value.(string); ok && f.Kind == Date && partlyCivil(date) {
		return i18n.SpellDate(date)
	}
	if n, ok := value.(json.Number); ok && f.InWords {
		if dong, err := strconv.ParseUint(n.String(), 10, 64); err == nil {
			return i18n.SpellAmount(dong)
		}
	}
	return ""
}

// say words the answer of a field, or of a group that is one line.
func (f Field) say(answers members) directory.Text {
	if f.OneLine() {
		return f.sayLine(answers)
	}
	if f.Kind == Boolean && len(f.groups) > 0 && answers[f.ID] == nil && f.appliesTo(answers) &&
		answers.begun(f.groups[len(f.groups)-1].id) {
		return f.show(false)
	}
	if place, ok := strings.CutSuffix(f.ID, ".street"); ok {
		street, typed := answers[f.ID].(string)
		if commune, chosen := answers[place+".commune"].(entry); typed && chosen {
			return f.show(streetAlone(street, commune.Name))
		}
	}
	return f.show(answers[f.ID])
}

// streetAlone leaves out the end of a whole address that was typed as its street: the province, and before that the
// commune. The name of the commune says both, each behind its kind: "Xã Diên Khánh, tỉnh Khánh Hòa".
func streetAlone(street, commune string) string {
	parts := strings.Split(street, ",")
	for _, name := range slices.Backward(strings.Split(commune, ",")) {
		whole, last := normalize.Fold(name), normalize.Fold(parts[len(parts)-1])
		if len(parts) == 1 || last != whole && last != placeKind().ReplaceAllString(whole, "") {
			break
		}
		parts = parts[:len(parts)-1]
	}
	return strings.Join(parts, ",")
}

var placeKind = lazy.Regexp(`^(xa|phuong|dac khu|tinh|thanh pho) `)

// The parts of an x-line: an id in braces, and words in brackets that are left out if an answer among them is empty.
var (
	lineField    = lazy.Regexp(`\{([^{}]*)\}`)
	lineOptional = lazy.Regexp(`\[[^][]*\]|[^][]+`)
)

func (f Field) sayLine(answers members) directory.Text {
	if !answers.begun(f.ID) {
		return directory.Text{}
	}
	in := func(lang string) string {
		line := lineOptional().ReplaceAllStringFunc(f.line.In(lang), func(piece string) string {
			whole, some := true, false
			out := lineField().ReplaceAllStringFunc(strings.Trim(piece, "[]"), func(name string) string {
				part, _ := f.find(f.ID + "." + strings.Trim(name, "{}"))
				said := part.say(answers).In(lang)
				whole = whole && said != ""
				some = some || said != ""
				return said
			})
			if !whole && (piece[0] == '[' || !some) { // a paper form may leave even required answers out
				return ""
			}
			return out
		})
		return strings.Trim(line, " ,;")
	}
	return directory.Text{VI: in("vi"), EN: in("en")}
}

func (f Field) show(value any) directory.Text {
	switch v := value.(type) {
	case bool:
		if v {
			return directory.Text{VI: "Có", EN: "Yes"}
		}
		return directory.Text{VI: "Không", EN: "No"}
	case json.Number:
		return f.digits(v.String())
	case string:
		return f.showText(v)
	case entry:
		if e, ok := f.Entries().ByCode(v.Code); ok && e.Name.VI == v.Name {
			return directory.Text{VI: v.Name, EN: e.Name.In("en")}
		}
		return both(v.Name)
	case ticks:
		var all []directory.Text
		for _, tick := range v {
			all = append(all, f.showText(tick))
		}
		return joined("; ", all...)
	case rows:
		return f.showRows(v)
	}
	return directory.Text{}
}

// showRows gives each row a numbered line, with the answers that it has.
func (f Field) showRows(all rows) directory.Text {
	var lines []directory.Text
	for i, row := range all {
		s := shower{answers: row}
		s.add(f.Parts, directory.Text{})
		var cells []directory.Text
		for _, r := range s.rows {
			if row.begun(r.ID) {
				cells = append(cells, phrase("%s: %s", "%s: %s", r.Label, r.Value))
			}
		}
		lines = append(lines, joined(" ", both(fmt.Sprintf("%d.", i+1)), joined("; ", cells...)))
	}
	return joined("\n", lines...)
}

func both(s string) directory.Text { return directory.Text{VI: s, EN: s} }

// joined leaves out the empty texts.
func joined(sep string, texts ...directory.Text) directory.Text {
	texts = slices.DeleteFunc(slices.Clone(texts), func(t directory.Text) bool { return t.VI == "" })
	if len(texts) == 1 {
		return texts[0]
	}
	var vi, en []string
	for _, t := range texts {
		vi, en = append(vi, t.VI), append(en, t.In("en"))
	}
	return directory.Text{VI: strings.Join(vi, sep), EN: strings.Join(en, sep)}
}

// digits writes a canonical number for people: 1.250,5 and 1,250.5; a plain one stays as it is.
func (f Field) digits(n string) directory.Text {
	if f.Plain {
		return both(n)
	}
	units, decimals, ok := strings.Cut(n, ".")
	out := directory.Text{VI: grouped(units, "."), EN: grouped(units, ",")}
	if ok {
		out.VI, out.EN = out.VI+","+decimals, out.EN+"."+decimals
	}
	return out
}

// Typed is a value of [Form.Values] as people type it: a date begins with its day or month.
func (f Field) Typed(value string) string {
	if f.Kind != Date {
		return value
	}
	return f.showText(value).VI
}

func (f Field) showText(v string) directory.Text {
	if f.Kind == Date {
		if t, err := time.Parse(time.DateOnly, v); err == nil {
			return both(t.Format("02/01/2006"))
		}
		if t, err := time.Parse("2006-01", v); err == nil {
			return both(t.Format("01/2006"))
		}
	}
	for _, o := range f.Options {
		if o.Value == v {
			return o.Label
		}
	}
	return both(v)
}

// grouped sets a separator before every third digit from the right: 1.250.000.
func grouped(digits, sep string) string {
	sign := ""
	if strings.HasPrefix(digits, "-") {
		sign, digits = "-", digits[1:]
	}
	for i := len(digits) - 3; i > 0; i -= 3 {
		digits = digits[:i] + sep + digits[i:]
	}
	return sign + digits
}
