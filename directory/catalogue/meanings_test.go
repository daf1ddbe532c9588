package catalogue_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"motcua/directory/catalogue"
)

func TestEveryQuestionComesInItsTurn(t *testing.T) {
	long := strings.Repeat("dài ", 400)
	words := []string{long + "một", long + "hai"}
	for i := range 700 {
		words = append(words, fmt.Sprint("word ", i))
	}

	var flags []string
	for range 12 {
		answers, err := catalogue.Choices{"status": {"ended"}}.Parse(flags)
		if err != nil {
			t.Fatal(err)
		}
		m := &catalogue.Meanings{Answers: answers}
		for _, word := range slices.Concat(words, words) {
			m.Ask("status", word)
		}
		for _, q := range m.Asked {
			if q.Answer == "" {
				flags = append(flags, q.Text+"=ended")
			}
		}
	}
	if len(flags) != len(words) {
		t.Errorf("questions = %d, want %d", len(flags), len(words))
	}
}

func TestLowerRowsOfHeadingsAreAskedAbout(t *testing.T) {
	columns := map[string]string{"code": "code", "name": "name", "from": "from", "due": "due", "end": "end"}
	layout := catalogue.Layout[string]{
		Column: func(heading string) string { return columns[heading] }, Required: []string{"code", "name", "from"},
	}
	meant := map[string]string{
		"Số": "code", "Ai": "name", "Ngày nhận": "from", "Ngày hẹn": "due", "Ngày xong": "end",
		"Ngày trả hẹn": "due", "Ngày trả xong": "end",
	}

	for _, headings := range []string{
		"code,name,Ngày,,\n,,nhận,hẹn,xong",
		"Số,Ai,Ngày,,\n,,nhận,hẹn,xong",
		"Số,Ai,Ngày,,\n,,from,due,end",
		"code,name,from,Ngày,\n,,,hẹn,xong",
		"Sổ theo dõi\ncode,name,Ngày,,\n,,nhận,trả,\n,,,hẹn,xong",
	} {
		var s catalogue.Sheet
		for line := range strings.SplitSeq(headings+"\nA-1,An,01/02/2026,03/02/2026,02/02/2026", "\n") {
			s.Rows = append(s.Rows, strings.Split(line, ","))
		}
		m := &catalogue.Meanings{Answers: map[string]string{}}
		catalogue.FindAsking(m, s, nil, layout)
		for _, q := range m.Asked {
			m.Answers[q.Key()] = meant[q.Text]
		}

		tables, _ := catalogue.FindAsking(m, s, nil, layout)
		if len(tables) != 1 || len(tables[0].Records) != 1 {
			t.Errorf("%q: want one record after the questions %v", headings, m.Asked)
		} else if got := strings.Join(tables[0].Columns, " "); got != "code name from due end" {
			t.Errorf("%q: columns = %s", headings, got)
		}
	}
}
