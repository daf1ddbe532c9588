package resultdraft

import (
	"cmp"
	"crypto/sha256"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/directory/normalize"
	"motcua/node/catalogue/resulttemplate"
	"motcua/node/catalogue/wordimport"
	"motcua/node/document/wordform"
)

// FromDraft makes the template of all questions that are not left out. Chosen has the ids of their sources, by their
// own. A question that it lacks is [Typed], unless its id is one of the office's values.
func FromDraft(d wordimport.Draft, chosen map[string]string) resulttemplate.Template {
	m := maker{tables: map[string]int{},
		Title: clip(d.Title, resulttemplate.MaxTitle)}
	m.Original.File = d.File
	for _, q := range d.Questions {
		source, ok := chosen[q.ID]
		if !ok && isOffice(q.ID) {
			source = q.ID
		}
		switch {
		case q.Mark == wordimport.LeftOut:
			m.LeftOut = append(m.LeftOut, labelOf(q))
		case isOffice(source):
			for _, t := range q.Ties {
				t.ID = source
				m.Original.Ties = append(m.Original.Ties, t)
			}
		default:
			m.addQuestion(q, source)
		}
	}
	return m.Template
}

type maker struct {
	resulttemplate.Template
	tables map[string]int // places in Blanks, by the ids of the draft
}

// addQuestion adds one blank, or one for each box of several ticks, or for each part of an address or the like.
func (m *maker) addQuestion(q wordimport.Question, source string) {
	var order []string
	groups := map[string][]wordform.Tie{}
	for _, t := range q.Ties {
		_, _, key := resulttemplate.CellOf(t.ID)
		if q.Kind == wordimport.Ticks {
			key = t.Option
		}
		if groups[key] == nil {
			order = append(order, key)
		}
		groups[key] = append(groups[key], t)
	}
	for i, key := range order {
		b := resulttemplate.Blank{Label: labelOf(q), Hint: clip(q.Hint, maxHint), From: source, Required: q.Required}
		ties := groups[key]
		if len(order) > 1 && q.Kind != wordimport.Ticks {
			b.Label += fmt.Sprintf(" (%d/%d)", i+1, len(order))
			b.From = partOf(source, key)
		}
		b.Kind = kindOf(q, source, ties)
		if b.Kind == resulttemplate.Choice {
			setOptions(&b, q, ties)
		}
		b.ID = cmp.Or(m.knownID(q, b), idOf(b.Label, q.ID, key, source))
		b.Like = likeOf(q, b)
		m.addBlank(b, ties)
	}
}

// partOf is the part of a source that has the name of a part of a question. A list of parts is typed.
func partOf(source, part string) string {
	if source == Typed || strings.Contains(part, ",") {
		return Typed
	}
	return source + "." + part[strings.LastIndex(part, ".")+1:]
}

func (m *maker) addBlank(b resulttemplate.Blank, ties []wordform.Tie) {
	for _, t := range ties {
		table, row, _ := resulttemplate.CellOf(t.ID)
		t.ID = b.ID
		if row > resulttemplate.MaxRows {
			continue
		}
		if row > 0 {
			b.Table = m.tableOf(table, b)
			t.ID = fmt.Sprintf("%s.%d.%s", b.Table, row, b.ID)
		}
		if !b.Has(t) {
			t.Part = ""
		}
		m.Original.Ties = append(m.Original.Ties, t)
	}
	m.Blanks = append(m.Blanks, b)
}

// tableOf returns the id of the blank that counts the rows of a column's table, and adds it for the first column.
func (m *maker) tableOf(name string, column resulttemplate.Blank) string {
	if _, ok := m.tables[name]; !ok {
		m.tables[name] = len(m.Blanks)
		m.Blanks = append(m.Blanks, resulttemplate.Blank{
			ID: idOf("bảng", name, column.Label), Label: "Số dòng của bảng có cột “" + column.Label + "”",
			Kind: resulttemplate.Rows,
		})
	}
	table := &m.Blanks[m.tables[name]]
	if from, _, ok := strings.Cut(column.From, resulttemplate.AnyRow); ok && table.From == "" {
		table.From = from + ".count"
	}
	return table.ID
}

// kindOf follows the parts that are printed. A number is text: a result may give it with a unit or a sign.
func kindOf(q wordimport.Question, source string, ties []wordform.Tie) resulttemplate.Kind {
	has := func(p wordform.Part) bool {
		return slices.ContainsFunc(ties, func(t wordform.Tie) bool { return t.Part == p })
	}
	isDay := has(wordform.Day) || q.Kind == wordimport.Date && !has(wordform.Month) && !has(wordform.Year)
	isDate := isDay || has(wordform.Month) || has(wordform.Year)
	switch {
	case has(wordform.Tick):
		return resulttemplate.Choice
	case isDate && birth.MatchString(normalize.Fold(q.Label)):
		return resulttemplate.Past
	case isDay, isDate && source != Typed:
		return resulttemplate.Date
	case has(wordform.Month):
		return resulttemplate.Month
	case has(wordform.InWords), source == resulttemplate.AllowanceRate:
		return resulttemplate.Money
	case q.Kind == wordimport.Lines:
		return resulttemplate.Lines
	}
	return ""
}

var birth = regexp.MustCompile(`\b(ngay|nam) sinh\b|^sinh (ngay|nam)\b`)

// setOptions gives a blank its options, and each tie the id of its own. A single box is a choice of yes and no, so
// that none stays empty by oversight.
func setOptions(b *resulttemplate.Blank, q wordimport.Question, ties []wordform.Tie) {
	labels := map[string]string{}
	for _, o := range q.Options {
		labels[o.ID] = clip(o.Label, maxLabel)
	}
	if q.Kind != wordimport.Ticks && ties[0].Option != "" {
		for i, t := range ties {
			label := cmp.Or(labels[t.Option], t.Option)
			o := resulttemplate.Option{ID: idOf(label, t.Option), Label: directory.Text{VI: label}}
			ties[i].Option = o.ID
			if !b.Has(ties[i]) {
				b.Options = append(b.Options, o)
			}
		}
		return
	}
	yes := resulttemplate.Option{ID: "yes", Label: directory.Text{VI: "Có", EN: "Yes"}}
	if label := labels[ties[0].Option]; label != "" {
		b.Label += ": " + label
		yes.When = []string{label}
	}
	b.Options = []resulttemplate.Option{yes, {ID: "no", Label: directory.Text{VI: "Không", EN: "No"}}}
	b.Required = true
	for i := range ties {
		ties[i].Option = yes.ID
	}
}

// knownID is the id by which warnings know a blank, if no earlier one has it; else "".
func (m *maker) knownID(q wordimport.Question, b resulttemplate.Blank) (id string) {
	switch {
	case q.Column || b.From == Typed:
	case b.From == resulttemplate.AllowanceRate && b.Kind == resulttemplate.Money:
		id = resulttemplate.AmountField
	case b.Kind == resulttemplate.Past && groupOf(b.From) == groupOf(m.sourceOf("name")):
		id = "born"
	case b.Kind != "":
	case q.Kind == wordimport.Name || b.From == resulttemplate.ApplicantName:
		id = "name"
	case groupOf(b.From) != groupOf(m.sourceOf("name")): // of another person
	case q.Kind == wordimport.Identity || b.From == resulttemplate.ApplicantIdentity:
		id = "identity"
	}
	if m.sourceOf(id) != Typed {
		return ""
	}
	return id
}

func (m *maker) sourceOf(blank string) string {
	for _, b := range m.Blanks {
		if b.ID == blank {
			return b.From
		}
	}
	return Typed
}

// groupOf is the outermost group of an answer, "" for none.
func groupOf(source string) string { return source[:max(0, strings.Index(source, "."))] }

var notInID = regexp.MustCompile(`[^a-z]+`)

// idOf is the same for the same question only. So what was typed for one template reaches no other blank of the next.
func idOf(label string, more ...string) string {
	words := notInID.ReplaceAllString(normalize.Fold(label), "_")
	words = strings.Trim(words[:min(len(words), 12)], "_")
	sum := sha256.Sum256(fmt.Appendf(nil, "%q %q", label, more))
	return fmt.Sprintf("%s_%x", cmp.Or(words, "o"), sum[:3])
}

// In characters.
const (
	maxLabel = 120
	maxHint  = 300
)

func labelOf(q wordimport.Question) string { return cmp.Or(clip(q.Label, maxLabel), "…") }

// clip makes a text one line without braces, and cuts it behind a word.
func clip(s string, most int) string {
	s = strings.Join(strings.Fields(strings.NewReplacer("{", "(", "}", ")").Replace(s)), " ")
	if len([]rune(s)) <= most {
		return s
	}
	s = string([]rune(s)[:most-1])
	if i := strings.LastIndex(s, " "); i > 0 {
		s = s[:i]
	}
	return s + "…"
}
