package mailroom

import (
	"errors"
	"slices"

	"motcua/directory/catalogue"
	"motcua/directory/catalogue/sheet"
	"motcua/directory/fold"
	"motcua/directory/input"
	"motcua/node/act"
	"motcua/node/dossier"
)

// No real file of a carrier has been read. The headings and states are the words of the carriers' public tracking
// pages. Any other is asked about.

// The columns of a carrier's file. Their values are the answers to a question about a heading.
const (
	codeColumn   = "dossier_code"
	numberColumn = "tracking_number"
	stateColumn  = "postal_state"
)

// The answers to a question about a state.
const (
	underWay    = "under_way"
	delivered   = "delivered"
	undelivered = "came_back"
)

var headings = map[string][]string{
	codeColumn: {"ma ho so", "so ho so", "ma so ho so", "ma don hang", "dossier code", "dossier"},
	numberColumn: {
		"so hieu buu gui", "ma buu gui", "so hieu", "ma van don", "so van don", "ma vach", "tracking number",
	},
	stateColumn: {"trang thai", "tinh trang", "trang thai phat", "ket qua phat", "status", "state"},
}

var states = map[string][]string{
	delivered: {
		"phat thanh cong", "da phat", "da phat thanh cong", "giao thanh cong", "da giao", "giao hang thanh cong",
		"delivered",
	},
	undelivered: {"da phat hoan", "phat hoan thanh cong", "chuyen hoan thanh cong", "da hoan", "returned to sender"},
	underWay: {
		"da chap nhan", "chap nhan gui", "dang van chuyen", "dang phat", "dang giao", "phat khong thanh cong",
		"chuyen hoan", "dang chuyen hoan", "in transit",
	},
}

// meaningIn returns the key under which a table has some words, "" for none.
func meaningIn(table map[string][]string, words string) string {
	folded := fold.Fold(words)
	for meaning, all := range table {
		if slices.Contains(all, folded) {
			return meaning
		}
	}
	return ""
}

// Answers are those that a question about a state takes, or about a heading if the column is "".
func Answers(column string) []string {
	if column == "" {
		return []string{codeColumn, numberColumn, stateColumn}
	}
	return []string{underWay, delivered, undelivered}
}

// Line is a row of a carrier's file.
type Line struct {
	News
	Row     int    // from 0
	Code    string // of the dossier, as it is written
	Unknown string // a state whose meaning nobody has said; the row is not to be taken
}

// Index finds the items that the lines of a file are about.
type Index struct{ byCode, byNumber map[string][]*Item }

// IndexOf indexes some items. Several may have gone in one envelope, under one number.
func IndexOf(items []Item) Index {
	x := Index{map[string][]*Item{}, map[string][]*Item{}}
	for i := range items {
		item := &items[i]
		x.byCode[item.Row.Code] = append(x.byCode[item.Row.Code], item)
		if number := item.State.Mail.Item; number != "" {
			x.byNumber[number] = append(x.byNumber[number], item)
		}
	}
	return x
}

// Named are the items of a line's dossier code, or else of its tracking number.
func (x Index) Named(l Line) []*Item {
	if code, valid := dossier.NormalCode(l.Code); valid {
		return x.byCode[code]
	}
	return x.byNumber[l.Number]
}

// ErrNoTable says that a file has no table with two of the columns.
var ErrNoTable = errors.New("the file has no table of dossier codes, tracking numbers and states")

// ReadFile reads a carrier's file in any format of package sheet. Left has the rows that are no part of a table. The
// error is [ErrNoTable], or wraps a *[sheet.Refusal].
func ReadFile(file []byte, m *catalogue.Meanings) (lines []Line, left catalogue.Omissions, _ error) {
	book, err := sheet.Read("carrier", file, sheet.Upload())
	if err != nil {
		return nil, nil, err
	}

	layout := catalogue.Layout[string]{
		Column:   func(heading string) string { return meaningIn(headings, heading) },
		Required: []string{codeColumn},
		Instead:  map[string][]string{codeColumn: {numberColumn}},
	}
	named := func(_, answer string) string {
		if answer == catalogue.Ignored {
			return ""
		}
		return answer
	}

	found := false
	for _, s := range book.Sheets {
		s.Decode()
		tables, omitted := catalogue.FindAsking(m, s, named, layout)
		left = append(left, omitted...)
		for _, t := range tables {
			found = found || t.Whole() && !s.Hidden.Sheet
			for _, row := range t.Records {
				lines = append(lines, lineOf(t, row, m))
			}
		}
	}
	if !found {
		return nil, nil, ErrNoTable
	}
	return lines, left, nil
}

func lineOf(t *catalogue.Table[string], row int, m *catalogue.Meanings) Line {
	l := Line{Row: row, Code: t.Value(row, codeColumn)}
	l.Number = input.Code(t.Value(row, numberColumn))

	state := t.Value(row, stateColumn)
	meaning := meaningIn(states, state)
	if meaning == "" {
		meaning = m.Ask(stateColumn, state)
	}
	switch meaning {
	case delivered:
		l.Outcome = act.Delivered
	case undelivered:
		l.Outcome = act.Undelivered
	case "":
		l.Unknown = state
	}
	return l
}
