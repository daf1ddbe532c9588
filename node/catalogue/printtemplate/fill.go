package printtemplate

import (
	"cmp"
	"regexp"
	"strconv"
	"strings"
	"time"

	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/document/layout"
	"motcua/node/document/letterhead"
	"motcua/node/dossier/letter"
)

// Values are what a form's texts name, as they are printed.
type Values map[string]string

// Filled is a form with its values.
type Filled struct {
	layout.Sheet
	// Shown are the values that the sheet shows outside its table, and its bare "number".
	Shown Values
}

// Dots stand where a field has no value, to be filled in by hand.
const Dots = "……………………"

// maxDepth bounds how deeply phrases name phrases.
const maxDepth = 3

var (
	named    = regexp.MustCompile(`\{([^{}\[\]]*)\}`)
	optional = regexp.MustCompile(`\[[^\[\]]*\]`)
)

// Fill words the sheet that an office gives at a moment. Without a value "n", a form that counts by it has no number.
func (s Set) Fill(k letter.Kind, h letter.Head, at time.Time, v Values, rows []Values) Filled {
	return s.FillForm(s.Forms[k], h, at, v, rows)
}

// FillForm is [Set.Fill] for a form of another annex. Of the set it takes the basis and the phrases.
func (s Set) FillForm(f Form, h letter.Head, at time.Time, v Values, rows []Values) Filled {
	vi := i18n.VI
	y, m, d := at.In(directory.Zone).Date()
	own := Values{
		"office": h.Name, "office_phone": h.Phone, "office_address": h.Address, "given": Moment(at),
		"year": cmp.Or(v["year"], strconv.Itoa(y)), "count": strconv.Itoa(len(rows)),
	}
	if len(rows) > 0 {
		own["rows"] = own["count"]
	}
	w := filler{phrases: s.Phrases, values: v, own: own, shown: Values{}}
	out := layout.Sheet{
		Nation: vi.T("sheet.nation"), Motto: vi.T("sheet.motto"), Title: f.Title, Subtitle: w.say(f.Subtitle),
		Place: vi.T("sheet.place", i18n.Upper(h.Place), d, int(m), y), Wide: f.Wide,
	}
	if f.Form != "" {
		out.Form = f.Form + ", " + s.Basis
	}
	switch f.Head {
	case "":
		out.Above, out.Issuer = h.Name, w.say("{desk}")
		if strings.HasPrefix(h.Name, out.Issuer+" ") { // the desk is an office itself
			out.Above = h.Above
		}
	case "office":
		out.Above, out.Issuer = letterhead.Letterhead(h.Name, h.Above)
		out.Sealed = true
	}
	if f.Number != "" && w.hasAll(f.Number) {
		w.shown["number"] = w.say(f.Number)
		out.Number = vi.T("sheet.number", w.shown["number"])
	}
	w.body(&out, f, rows)
	return Filled{out, w.shown}
}

// Moment is a time as forms spell it, "" for none.
func Moment(t time.Time) string {
	if t.IsZero() {
		return ""
	}
	t = t.In(directory.Zone)
	return i18n.VI.T("slip.at", t.Format("15"), t.Format("04"), i18n.VI.Date(t))
}

// filler puts values into texts.
type filler struct {
	phrases            map[string]string
	values, own, shown Values
	blank              string // for an empty value
	depth              int
}

func (w filler) body(out *layout.Sheet, f Form, rows []Values) {
	for _, s := range f.Signs {
		out.Signs = append(out.Signs, layout.Sign{Role: w.say(s.Role), Hint: w.say(s.Hint), Name: w.say(s.Name)})
	}
	w.blank = Dots
	for _, n := range f.Notes {
		if n = w.say(n); n != "" {
			out.Notes = append(out.Notes, n)
		}
	}
	for _, l := range f.Lines {
		if name, not := strings.CutPrefix(l.If, "!"); name != "" && w.has(name) == not {
			continue
		}
		out.Blocks = append(out.Blocks, layout.Block{
			Label: w.say(l.Label), Text: w.say(l.Text), Bold: l.Bold, Centre: l.Centre, Beside: l.Beside,
			Table: table(l.Columns, rows),
		})
	}
}

func table(columns []Column, rows []Values) *layout.Table {
	if len(columns) == 0 {
		return nil
	}
	t := &layout.Table{Rows: make([][]string, len(rows))}
	for _, c := range columns {
		t.Columns = append(t.Columns, layout.Column{Head: c.Head, Width: c.Width, Align: c.Align})
	}
	for i, r := range rows {
		w := filler{values: r, own: Values{"row": strconv.Itoa(i + 1)}, shown: Values{}}
		for _, c := range columns {
			t.Rows[i] = append(t.Rows[i], strings.TrimSpace(w.say(c.Text)))
		}
	}
	return t
}

// Say words a text that names no phrase, as in the cell of a table. An empty value leaves no dots.
func Say(s string, v Values) string {
	return strings.TrimSpace(filler{values: v, shown: Values{}}.say(s))
}

func (w filler) value(name string) string { return cmp.Or(w.own[name], w.values[name]) }
func (w filler) has(name string) bool     { return w.value(name) != "" || w.phrases[name] != "" }

func (w filler) hasAll(s string) bool {
	for _, m := range named.FindAllStringSubmatch(s, -1) {
		if !w.has(m[1]) {
			return false
		}
	}
	return true
}

func inner(s string) string { return s[1 : len(s)-1] }

func (w filler) say(s string) string {
	s = optional.ReplaceAllStringFunc(s, func(part string) string {
		if !w.hasAll(part) {
			return ""
		}
		return inner(part)
	})
	if strings.HasPrefix(w.own["office"], w.phrases["desk"]+" ") { // the desk is an office itself, and is named once
		s = strings.ReplaceAll(s, "{desk}, {office}", "{office}")
	}
	w.depth++
	return named.ReplaceAllStringFunc(s, func(m string) string {
		name := inner(m)
		if phrase, ok := w.phrases[name]; ok && w.depth <= maxDepth {
			return w.say(phrase)
		}
		w.shown[name] = w.value(name)
		return cmp.Or(w.value(name), w.blank)
	})
}
