package catalogue

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"motcua/crypto/digest"
	"motcua/directory/input"
	"motcua/directory/normalize"
)

// Meanings are what a person has said of headings and words that an importer does not know. While a file is read,
// they gather the questions about it. A nil *Meanings knows nothing and asks nothing.
type Meanings struct {
	Answers map[string]string // by [Question.Key]
	Asked   []Question        // the answered ones too, so that an answer can be changed

	listed         map[Question]bool // those of Asked, in lower case and without their answers
	open, answered map[string]int    // how many of Asked are about each column
}

// Question asks what a heading means, or a word in a column.
type Question struct {
	Column string `json:"column,omitempty"` // "" for a heading
	Text   string `json:"text"`
	Answer string `json:"answer,omitempty"`
}

// Ignored is the answer for a column that is not to be read.
const Ignored = "ignore"

// Choices are the answers that a kind of table takes: for the words of each column, and under "" for headings.
type Choices map[string][]string

// Parse reads answers in the form TEXT=MEANING, for [Meanings]. Case and accents do not count.
func (c Choices) Parse(pairs []string) (map[string]string, error) {
	offered := map[string]Question{Ignored: {Answer: Ignored}}
	for _, column := range slices.Sorted(maps.Keys(c)) {
		for _, answer := range c[column] {
			offered[normalize.Fold(answer)] = Question{Column: column, Answer: answer}
		}
	}

	out := map[string]string{}
	for _, pair := range pairs {
		i := strings.LastIndex(pair, "=")
		q, known := offered[normalize.Fold(pair[i+1:])]
		if i < 1 || !known {
			return nil, fmt.Errorf("%q is no answer", pair)
		}
		q.Text = pair[:i]
		out[q.Key()] = q.Answer
	}
	return out, nil
}

// Bounds of the questions that one reading lists about the headings, and about the words of each column. Further open
// ones are listed once these are answered. Further answers are used all the same.
const (
	maxOpen     = 60
	maxAnswered = 240
)

// Key is the same for all spellings of a text.
func (q Question) Key() string { return q.Column + "." + spellingHash(askable(q.Text)) }

func spellingHash(text string) string {
	return digest.Of([]byte(cmp.Or(normalize.Fold(text), text))).String()[:16]
}

// askable shortens a long text. A hash stands for the rest, so that one answer never holds for two texts.
func askable(text string) string {
	if len(text) <= maxHeadingText {
		return text
	}
	return fmt.Sprintf("%.200s… %s", text, spellingHash(text))
}

// Ask returns the answer for a word in a column, or for a heading if the column is "". It is "" while there is none.
func (m *Meanings) Ask(column, text string) string {
	if m == nil || text == "" {
		return ""
	}

	q := Question{Column: column, Text: askable(input.Line(text))}
	q.Answer = m.Answers[q.Key()]
	m.list(q)
	return q.Answer
}

// list adds a question to Asked, once, if there is room.
func (m *Meanings) list(q Question) {
	if m.listed == nil || len(m.Asked) == 0 {
		m.listed = map[Question]bool{}
		m.open = map[string]int{}
		m.answered = map[string]int{}
	}

	count, most := m.open, maxOpen
	if q.Answer != "" {
		count, most = m.answered, maxAnswered
	}
	id := Question{Column: q.Column, Text: strings.ToLower(q.Text)}
	if m.listed[id] || count[q.Column] == most {
		return
	}

	m.listed[id] = true
	count[q.Column]++
	m.Asked = append(m.Asked, q)
}

// Heading returns the answer for a heading, and asks nothing.
func (m *Meanings) Heading(heading string) string {
	if m == nil || len(m.Answers) == 0 {
		return ""
	}
	return m.Answers[Question{Text: input.Line(heading)}.Key()]
}

// FindAsking is [Find] with the answers about headings, and it asks about those that it does not read. Named returns
// the column of a layout that an answer names, and the zero C for any other answer. If it is nil, an answer is
// a heading that the layout knows.
func FindAsking[C comparable](
	m *Meanings, s Sheet, named func(layout, answer string) C, layouts ...Layout[C],
) ([]*Table[C], Omissions) {
	if m == nil {
		return Find(s, layouts...)
	}

	layouts = slices.Clone(layouts)
	for i, l := range layouts {
		layouts[i].answered = func(heading string) (C, bool) {
			answer := m.Heading(heading)
			if named == nil {
				return l.Column(answer), answer != ""
			}
			return named(l.Name, answer), answer != ""
		}
	}
	tables, left := Find(s, layouts...)
	if s.Hidden.Sheet {
		return tables, left
	}

	asked := tables
	if len(tables) == 0 {
		asked = finder[C]{s, mergesOf(s), layouts}.likely()
	}
	for _, t := range asked {
		for j, heading := range t.Headings {
			if !t.reads(j) && !positions[normalize.Fold(heading)] || m.Heading(heading) != "" {
				m.Ask("", heading)
			}
		}
	}
	return tables, left
}

// likelyHeadings is the first of the widest rows without a value, among those that may head a table.
func likelyHeadings(s Sheet) (widest []string) {
	for _, cells := range s.Rows[:min(len(s.Rows), maxTitle)] {
		if countFilled(cells) > max(1, countFilled(widest)) && !slices.ContainsFunc(cells, isValue) {
			widest = cells
		}
	}
	return widest
}

// likely returns at most one table, for a sheet with too few known headings. It is headed by [likelyHeadings], and by
// the rows that are stacked with these.
func (f finder[C]) likely() []*Table[C] {
	widest := likelyHeadings(f.sheet)
	if widest == nil {
		return nil
	}

	top := slices.IndexFunc(f.sheet.Rows, func(cells []string) bool { return slices.Equal(cells, widest) })
	for top > 0 && f.isStacked(top-1) {
		top--
	}
	return []*Table[C]{f.headings(&f.layouts[0], top)}
}
