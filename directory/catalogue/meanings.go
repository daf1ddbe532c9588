package catalogue

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"motcua/crypto/digest"
	"motcua/directory/fold"
	"motcua/directory/input"
)

// Meanings are what a person has said of headings and words that an importer does not know. While a file is read,
// they gather the questions about it. A nil *Meanings knows nothing and asks nothing.
type Meanings struct {
	Answers map[string]string // by [Question.Key]
	Asked   []Question        // the answered ones too, so that an answer can be changed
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
			offered[fold.Fold(answer)] = Question{Column: column, Answer: answer}
		}
	}

	out := map[string]string{}
	for _, pair := range pairs {
		i := strings.LastIndex(pair, "=")
		q, known := offered[fold.Fold(pair[i+1:])]
		if i < 1 || !known {
			return nil, fmt.Errorf("%q is no answer", pair)
		}
		q.Text = pair[:i]
		out[q.Key()] = q.Answer
	}
	return out, nil
}

// maxQuestions bounds the questions about the headings of a file, and those about the words of each column.
const maxQuestions = 60

// Key is the same for all spellings of a text.
func (q Question) Key() string {
	return q.Column + "." + digest.Of([]byte(cmp.Or(fold.Fold(q.Text), q.Text))).String()[:16]
}

// Ask returns the answer for a word in a column, or for a heading if the column is "". It is "" while there is none.
func (m *Meanings) Ask(column, text string) string {
	if m == nil || text == "" {
		return ""
	}

	q := Question{Column: column, Text: input.Line(text)}
	asked := 0
	for _, earlier := range m.Asked {
		if earlier.Column != column {
			continue
		}
		if strings.EqualFold(earlier.Text, q.Text) {
			return earlier.Answer
		}
		asked++
	}

	q.Answer = m.Answers[q.Key()]
	if asked < maxQuestions && len(text) <= maxHeadingText {
		m.Asked = append(m.Asked, q)
	}
	return q.Answer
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

	for _, t := range tables {
		for j, heading := range t.Headings {
			if !t.reads(j) && !positions[fold.Fold(heading)] || m.Heading(heading) != "" {
				m.Ask("", heading)
			}
		}
	}
	if len(tables) == 0 {
		var none C
		for _, heading := range likelyHeadings(s) {
			if layouts[0].column(heading) == none || m.Heading(heading) != "" {
				m.Ask("", input.Line(heading))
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
