//go:build national

package wordimport_test

import (
	"archive/zip"
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"net/url"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"unicode"

	"motcua/crypto/testenv"
	"motcua/directory"
	"motcua/node/catalogue/formprint"
	"motcua/node/catalogue/wordimport"
	"motcua/node/document/docx"
	"motcua/node/document/wordform"
	"motcua/node/dossier/form"
	"motcua/node/testkit/formtest"
)

// With -artifacts the test keeps its prints.
func TestEveryRealFormKeepsItsWordingAndShowsEveryAnswer(t *testing.T) {
	paths := must(filepath.Glob(filepath.Join(testenv.National(t, "forms"), "*.docx")))
	kept, filled := t.ArtifactDir(), 0
	for _, path := range paths {
		name, file := strings.TrimSuffix(filepath.Base(path), ".docx"), must(os.ReadFile(path))
		draft, err := wordimport.Read(file, wordimport.Application)
		var schema []byte
		if err == nil {
			schema, err = draft.Form()
		}
		if err != nil {
			t.Logf("%s gives no form: %v", name, err)
			continue
		}
		filled++
		t.Run(name, func(t *testing.T) { checkFilled(t, file, schema, filepath.Join(kept, name)) })
	}
	t.Logf("%d of %d files are filled", filled, len(paths))
	if filled <= len(paths)*9/10 {
		t.Error("too few files give a form")
	}
}

func checkFilled(t *testing.T, file, schema []byte, keepAs string) {
	questions := must(form.Compile(schema))
	f := formprint.Filing{
		Procedure: directory.Procedure{Form: schema}, File: file, Answers: distinctAnswers(questions),
		Office: "Ủy ban nhân dân phường Nha Trang", Place: "Nha Trang", Day: "2026-12-26",
	}
	word, err := f.DOCX()
	if err != nil {
		t.Fatal(err)
	}
	err = errors.Join(os.WriteFile(keepAs+".docx", word, 0o600), os.WriteFile(keepAs+".pdf", must(f.PDF()), 0o600))
	if err != nil {
		t.Fatal(err)
	}
	text, drawn := textOf(word), drawnText(t, word)
	letters := bare(text)
	for _, r := range "z0123456789" { // a narrow cell may break a word over two pages, so characters are counted
		if got, want := strings.Count(drawn, string(r)), strings.Count(letters, string(r)); got < want {
			t.Errorf("the pages have %q %d times, want %d", r, got, want)
		}
	}
	if lost := lostWording(strings.ReplaceAll(textOf(file), "Địa danh,", ","), text); lost != "" {
		t.Errorf("the wording is lost from %.60q on", lost)
	}
	checkTicks(t, f, questions)
	for id, said := range questions.Say(f.Answers) {
		q, found := questions.Field(id)
		if !found || len(q.Parts)+len(q.Options) > 0 || q.Kind == form.Boolean {
			continue
		}
		if q.Kind == form.Date { // some forms ask only for the year
			said.VI = said.VI[strings.LastIndex(said.VI, "/")+1:]
		}
		for _, want := range strings.FieldsFunc(said.VI, isSign) {
			if !strings.Contains(letters, bare(want)) {
				t.Errorf("%s: %q of %q is not printed", id, want, said.VI)
			}
		}
	}
}

// checkTicks wants one more mark in the file for each box that the answers choose, and for no other.
func checkTicks(t *testing.T, f formprint.Filing, questions *form.Form) {
	var layout struct{ Original wordform.Original }
	if err := json.Unmarshal(questions.Print(), &layout); err != nil {
		t.Fatal(err)
	}
	chosen := url.Values{}
	ticks := slices.DeleteFunc(layout.Original.Ties, func(tie wordform.Tie) bool { return tie.Part != wordform.Tick })
	for _, tie := range ticks {
		if _, row := tie.Row(); row <= 1 {
			chosen.Set(tie.ID, cmp.Or(tie.Option, "true"))
		}
	}
	want := 0
	for _, tie := range ticks {
		if chosen.Get(tie.ID) == cmp.Or(tie.Option, "true") {
			want += len(tie.At)
		}
	}
	if want == 0 {
		return
	}
	f.Answers, _ = questions.Decode(chosen)
	if got := marksIn(must(f.DOCX())) - marksIn(f.File); got != want {
		t.Errorf("ticks = %d, want %d", got, want)
	}
}

var (
	tickMark  = regexp.MustCompile(`☒|> ?X ?<|<w:checked/>`)
	olderCopy = regexp.MustCompile(`(?s)<mc:Fallback.*?</mc:Fallback>`)
)

func marksIn(word []byte) int {
	parts := must(zip.NewReader(bytes.NewReader(word), int64(len(word))))
	return len(tickMark.FindAll(olderCopy.ReplaceAll(must(fs.ReadFile(parts, "word/document.xml")), nil), -1))
}

// distinctAnswers gives each text a word of its own, and each table more rows than most forms have.
func distinctAnswers(f *form.Form) []byte {
	typed, n := formtest.Sample(f), 0
	var mark func([]form.Field)
	mark = func(all []form.Field) {
		for _, q := range all {
			switch n++; {
			case q.Kind == form.Rows:
				for i := range min(q.MaxRows, 6) {
					mark(q.Row(i + 1))
				}
			case q.Kind == form.TextArea:
				typed.Set(q.ID, fmt.Sprintf("%s\nz%dz", strings.Repeat("một câu trả lời dài ", 7), n))
			case q.Kind == form.Text && q.Pattern == "":
				typed.Set(q.ID, fmt.Sprintf("Trả lời z%dz", n))
			}
		}
	}
	mark(f.Fields())
	answers, _ := f.Decode(typed)
	return answers
}

func drawnText(t *testing.T, word []byte) string {
	d, err := must(docx.Open(word)).Layout()
	if err != nil {
		t.Fatal(err)
	}
	pages, err := d.Drawings()
	if err != nil {
		t.Fatal(err)
	}
	var b strings.Builder
	for _, page := range pages {
		for _, s := range page.Shapes {
			b.WriteString(s.Text)
		}
	}
	return bare(b.String())
}

func isSign(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) }

func bare(s string) string { return strings.ToLower(strings.Join(strings.FieldsFunc(s, isSign), "")) }

// lostWording is the rest of a blank form from the first character that the filled one lacks.
func lostWording(blank, filled string) string {
	for i, r := range blank {
		if isSign(r) && !strings.ContainsRune(",;:/()[]%?", r) {
			continue
		}
		_, rest, found := strings.Cut(filled, string(r))
		if !found {
			return blank[i:]
		}
		filled = rest
	}
	return ""
}

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

func textOf(file []byte) string { return textIn(must(must(docx.Open(file)).Outline())) }

func textIn(blocks []docx.Block) string {
	var b strings.Builder
	for _, block := range blocks {
		if block.Paragraph != nil {
			b.WriteString(block.Paragraph.Text + "\n")
		}
		for _, cell := range slices.Concat(block.Rows...) {
			b.WriteString(textIn(cell.Blocks))
		}
	}
	return b.String()
}
