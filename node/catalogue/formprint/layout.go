package formprint

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"motcua/node/document/wordform"
)

// formLayout is x-print.
type formLayout struct {
	To       string   `json:"to,omitempty"`
	Made     string   `json:"made,omitempty"`
	DayFirst bool     `json:"dayFirst,omitempty"`
	Hint     string   `json:"hint,omitempty"`
	Lines    []line   `json:"lines,omitempty"`
	Beside   []line   `json:"beside,omitempty"`
	After    []line   `json:"after,omitempty"`
	Annex    []line   `json:"annex,omitempty"`
	Implied  []string `json:"implied,omitempty"`

	Original *wordform.Original `json:"original,omitempty"`
}

// line is a wording, or else a block.
type line struct {
	wording wording
	block
}

// block is several lines, or a table.
type block struct {
	Only   string      `json:"only,omitempty"`
	Rows   string      `json:"rows,omitempty"`
	Lines  []line      `json:"lines,omitempty"`
	Table  [][]wording `json:"table,omitempty"`
	Widths []int       `json:"widths,omitempty"`
	Signs  string      `json:"signs,omitempty"`
}

// The values of only.
const ifAsked, ifAnswered, ifBlank, ifFilled = "asked", "answered", "blank", "filled"

// wording is a text with places for answers.
type wording struct {
	source  string
	style   style
	columns [][]piece
}

type style string

const heading, prose, note style = "# ", "> ", "~ "

// piece is words, or the place of answers, or a box.
type piece struct {
	words    string
	ids      []string
	capitals bool
	box, not bool
	option   string
}

// The id of a row's number, and the option that stands for all.
const rowNumber, allOptions = "#", "*"

// maxColumns bounds the columns of a table.
const maxColumns = 12

func strict(b []byte, into any) error {
	d := json.NewDecoder(bytes.NewReader(b))
	d.DisallowUnknownFields()
	return d.Decode(into)
}

func (l line) MarshalJSON() ([]byte, error) {
	if l.wording.columns != nil {
		return l.wording.MarshalJSON()
	}
	return json.Marshal(l.block)
}

func (l *line) UnmarshalJSON(b []byte) error {
	if b[0] == '"' {
		return l.wording.UnmarshalJSON(b)
	}
	if err := strict(b, &l.block); err != nil {
		return err
	}
	switch {
	case !slices.Contains([]string{"", ifAsked, ifAnswered, ifBlank, ifFilled}, l.Only):
		return fmt.Errorf("only is %.40q, want asked, filled, answered or blank", l.Only)
	case (len(l.Lines) == 0) == (len(l.Table) == 0):
		return errors.New("a block has either lines or a table")
	case len(l.Table) > 0:
		return l.lintTable()
	}
	return nil
}

func (b block) lintTable() error {
	n := len(b.Widths)
	if n == 0 || n > maxColumns || slices.Min(b.Widths) < 1 || slices.Max(b.Widths) > 100 {
		return fmt.Errorf("a table has 1 to %d widths, each from 1 to 100", maxColumns)
	}
	if len(b.Table) < 2 || b.Rows != "" && len(b.Table) > 2 {
		return errors.New("a table has a head and a row; with rows it has no more")
	}
	for _, row := range b.Table {
		if len(row) != n || slices.ContainsFunc(row, func(w wording) bool { return len(w.columns) != 1 }) {
			return fmt.Errorf(`each row of this table has %d texts, without "|"`, n)
		}
	}
	return nil
}

func (w wording) MarshalJSON() ([]byte, error) { return json.Marshal(w.source) }

func (w *wording) UnmarshalJSON(b []byte) error {
	if err := json.Unmarshal(b, &w.source); err != nil {
		return err
	}
	rest := w.source
	for _, s := range []style{heading, prose, note} {
		if after, ok := strings.CutPrefix(w.source, string(s)); ok {
			w.style, rest = s, after
		}
	}
	for column := range strings.SplitSeq(rest, "|") {
		pieces, err := piecesOf(strings.TrimSpace(column))
		if err != nil {
			return fmt.Errorf("%.60q: %w", w.source, err)
		}
		w.columns = append(w.columns, pieces)
	}
	return nil
}

var nextPiece = regexp.MustCompile(`^(?:([^][{}]+)|\{(\^?)(#|[\w.]+(?:,[\w.]+)*)\}|\[(!?)([\w.]+)(?:=([^][]+))?\])`)

func piecesOf(s string) (out []piece, err error) {
	for s != "" {
		m := nextPiece.FindStringSubmatch(s)
		switch {
		case m == nil:
			return nil, errors.New("a brace or bracket is not closed, or holds no id")
		case m[1] != "":
			out = append(out, piece{words: m[1]})
		case m[3] != "":
			out = append(out, piece{ids: strings.Split(m[3], ","), capitals: m[2] != ""})
		case m[6] == allOptions && m[0] != s:
			return nil, errors.New("all options stand only at the end of a line")
		default:
			out = append(out, piece{ids: m[5:6], box: true, not: m[4] != "", option: m[6]})
		}
		s = s[len(m[0]):]
	}
	return out, nil
}

// all are the lines of every part of the paper.
func (l formLayout) all() []line { return slices.Concat(l.Lines, l.Beside, l.After, l.Annex) }

// places lists the pieces of some lines that name questions, with whole ids. Those of a table have its first row.
func places(lines []line, prefix string) (out []piece) {
	for _, l := range lines {
		within := prefix
		if l.Rows != "" {
			within = prefix + l.Rows + ".1."
		}
		out = append(out, places(l.Lines, within)...)
		for _, w := range append(slices.Concat(l.Table...), l.wording) {
			for _, p := range slices.Concat(w.columns...) {
				for _, id := range p.ids {
					if p.ids = []string{within + id}; id != rowNumber {
						out = append(out, p)
					}
				}
			}
		}
	}
	return out
}
