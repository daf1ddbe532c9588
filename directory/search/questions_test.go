package search_test

import (
	"bytes"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"os"
	"slices"
	"strings"
	"sync"
	"testing"

	"motcua/crypto/testdata/testenv"
	"motcua/directory"
	"motcua/directory/fold"
	"motcua/directory/khanhhoa"
	"motcua/directory/search"
)

type question struct {
	text    string
	answers []string
}

func questions(t testing.TB, file string, aside bool) (out []question) {
	b, err := os.ReadFile("testdata/" + file + ".tsv")
	if err != nil {
		t.Fatal(err)
	}
	for line := range strings.Lines(string(b)) {
		cells := strings.Split(strings.TrimSpace(line), "\t")
		if line[0] != '#' && (sha256.Sum256([]byte(cells[2]))[0]%3 == 0) == aside {
			out = append(out, question{cells[2], strings.Fields(cells[0])})
		}
	}
	return out
}

func wholeSet(t testing.TB, name string) []question {
	return append(questions(t, "questions-"+name, false), questions(t, "questions-"+name, true)...)
}

func source() search.Source {
	words, err := search.Read(search.Builtin())
	if err != nil {
		panic(err)
	}
	return search.Source{Procedures: khanhhoa.Procedures(), Fields: khanhhoa.Fields(), Words: words}
}

var province = sync.OnceValue(func() *search.Index { return search.New(source()) })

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

// offered returns the first three codes and the matters.
func offered(r search.Result) (out []string) {
	for _, p := range r.Procedures[:min(3, len(r.Procedures))] {
		out = append(out, p.Code)
	}
	for _, m := range r.Matters {
		out = append(out, m.ID)
	}
	return out
}

func wantShare(t *testing.T, name string, ix *search.Index, all []question, write func(string) string, percent int) {
	t.Helper()
	found, first, unsure := 0, 0, 0
	for _, q := range all {
		r := ix.Search(write(q.text), "")
		at := slices.IndexFunc(offered(r), func(s string) bool { return slices.Contains(q.answers, s) })
		if at < 0 {
			t.Logf("  %q: %v, want %v", write(q.text), offered(r), q.answers)
			continue
		}
		found++
		if at == 0 || at >= min(3, len(r.Procedures)) {
			first++
		}
		if r.InVain() {
			unsure++
		}
	}
	t.Logf("%s: %d of %d among the first three (%d first, %d only as the nearest)",
		name, found, len(all), first, unsure)
	if len(all) == 0 || found*100 < percent*len(all) {
		t.Errorf("%s: less than %d %%", name, percent)
	}
}

func asWritten(s string) string { return s }

// withSlip puts another letter in one place, chosen by a hash.
func withSlip(s string) string {
	sum, letters := sha256.Sum256([]byte(s)), []rune(s)
	letters[int(sum[1])%len(letters)] = 'a' + rune(sum[2]%26)
	return string(letters)
}

func inSentence(s string) string {
	return "Dạ chào anh chị, cho em hỏi " + s + " thì cần mang theo những gì và mất bao lâu ạ?"
}

func askProvince(t *testing.T, aside bool) {
	all := questions(t, "questions", aside)
	wantShare(t, "as written", province(), all, asWritten, 95)
	wantShare(t, "without marks", province(), all, fold.Fold, 95)
	wantShare(t, "in a sentence", province(), all, inSentence, 95)
	wantShare(t, "one letter wrong", province(), all, withSlip, 90)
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

func TestQuestionsUsedForTuning(t *testing.T) {
	askProvince(t, false)
	for _, set := range []string{"roundabout", "blind", "stories", "stories-2", "everyday"} {
		wantShare(t, set, province(), wholeSet(t, set), asWritten, 95)
	}
}

func TestQuestionsKeptAside(t *testing.T) {
	askProvince(t, true)
	wantShare(t, "last", province(), wholeSet(t, "last"), asWritten, 95)
	wantShare(t, "unseen", province(), wholeSet(t, "unseen"), asWritten, 95)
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
