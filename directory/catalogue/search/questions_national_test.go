//go:build national

package search_test

import (
	"bytes"
	"encoding/json"
	"fmt"
	"os"
	"slices"
	"testing"

	"motcua/crypto/testenv"
	"motcua/directory"
	"motcua/directory/catalogue/search"
)

// national is the national catalogue as an import leaves it: without English names and without synonyms.
func national(t testing.TB) search.Source {
	b, err := os.ReadFile(testenv.National(t, "procedures.jsonl"))
	if err != nil {
		t.Fatal(err)
	}
	s := search.Source{Words: source().Words}
	for line := range bytes.Lines(b) {
		var r struct {
			Code, Name, Field string
			Documents         []struct{ Name string }
		}
		if err := json.Unmarshal(line, &r); err != nil {
			t.Fatal(err)
		}
		p := directory.Procedure{Code: r.Code, Name: directory.Text{VI: r.Name}, Field: r.Field}
		for _, d := range r.Documents {
			p.Requirements = append(p.Requirements, directory.Requirement{Name: directory.Text{VI: d.Name}})
		}
		s.Procedures = append(s.Procedures, p)
		s.Fields = append(s.Fields, directory.Field{ID: r.Field, Name: directory.Text{VI: r.Field}})
	}
	return s
}

func askNation(t *testing.T, aside bool) {
	s := national(t)
	ix := search.New(s)
	all := slices.DeleteFunc(questions(t, "questions", aside), func(q question) bool {
		return !slices.ContainsFunc(s.Procedures, func(p directory.Procedure) bool { return p.Code == q.answers[0] })
	})
	all = append(all, questions(t, "questions-national", aside)...)
	wantShare(t, fmt.Sprint("among ", len(s.Procedures)), ix, all, asWritten, 90)
}

func TestQuestionsAmongTheNationalProcedures(t *testing.T) {
	t.Run("used for tuning", func(t *testing.T) { askNation(t, false) })
	t.Run("kept aside", func(t *testing.T) { askNation(t, true) })
}

// BenchmarkSearch10000 repeats the national catalogue under other codes.
func BenchmarkSearch10000(b *testing.B) {
	s := national(b)
	longest := ""
	for i := 0; len(s.Procedures) < 10_000; i++ {
		p := s.Procedures[i]
		p.Code = fmt.Sprintf("9.%06d", i)
		s.Procedures = append(s.Procedures, p)
		if len(p.Name.VI) > len(longest) {
			longest = p.Name.VI
		}
	}
	ix := search.New(s)
	for name, all := range map[string][]question{
		"questions": questions(b, "questions", false), "longest": {{text: longest}},
		"broad": {{text: "đăng ký giấy phép"}},
	} {
		b.Run(name, func(b *testing.B) {
			for i := 0; b.Loop(); i++ {
				ix.Search(all[i%len(all)].text, "")
			}
		})
	}
	b.Run("index", func(b *testing.B) {
		for b.Loop() {
			search.New(s)
		}
	})
}
