package wordimport

import (
	"fmt"
	"slices"
	"strings"

	"motcua/directory/normalize"
)

// idSet counts how often each id was wanted.
type idSet map[string]int

// next makes an id of the first words of a label.
func (ids idSet) next(label string) string {
	const longest = 24
	stem := ""
	for _, word := range normalize.Words(label) {
		if len(stem)+len(word) >= longest {
			break
		}
		if strings.Trim(word, "abcdefghijklmnopqrstuvwxyz0123456789") == "" {
			stem = join("_", stem, word)
		}
	}
	if stem == "" || stem[0] < 'a' {
		stem = join("_", "muc", stem)
	}
	id := stem
	for ids[id] > 0 {
		ids[stem]++
		id = fmt.Sprintf("%s_%d", stem, ids[stem])
	}
	ids[id] = 1
	return id
}

// ids are those that the draft uses outside its tables, and those of the tables.
func (d Draft) ids() idSet {
	ids := idSet{}
	for _, q := range d.Questions {
		top, _, _ := strings.Cut(q.ID, ".")
		ids[top] = 1
		for _, cell := range q.Cells {
			ids[cell.ID] = 1
		}
	}
	return ids
}

// withIDs names the questions and their ties. Those that are asked get the plainer ids.
func withIDs(items []*item) []Question {
	out := make([]Question, len(items))
	ids, tables, columns := idSet{}, map[*line]string{}, map[*line]idSet{}
	for _, leftOut := range []bool{false, true} {
		for i, q := range items {
			if (q.Mark == LeftOut) != leftOut {
				continue
			}
			if q.Column && tables[q.line] == "" {
				tables[q.line], columns[q.line] = ids.next(q.Table), idSet{}
			}
			if q.Column {
				q.ID = tables[q.line] + "." + columns[q.line].next(q.Label)
			} else if q.ID == "" {
				q.ID = ids.next(q.Label)
			}
			for row := range q.Ties {
				q.Ties[row].ID = strings.Replace(q.ID, ".", fmt.Sprintf(".%d.", row+1), 1)
			}
			if q.Block == "sex" && q.Options == nil {
				q.Options = slices.Clone(sexOptions)
			}
			q.When = q.condition()
			out[i] = q.Question
		}
	}
	return out
}
