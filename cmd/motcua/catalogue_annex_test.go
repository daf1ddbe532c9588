//go:build e2e

package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestAnEditorChangesTheWordsAndTheGuides(t *testing.T) {
	dir, _ := startDirectory(t)
	says := func(exit int, want, verb string, more ...string) {
		t.Helper()
		if verb == "publish" {
			more = append([]string{"--author", "Bình", "--decision", "QĐ 7", "--yes"}, more...)
		}
		code, out, errs := typed(t, append([]string{"catalogue", verb, "--data", dir, "--lang", "en"}, more...)...)
		if code != exit || !strings.Contains(out+errs, want) {
			t.Fatalf("%s %v: exit %d, want %d and %q:\n%s%s", verb, more, code, exit, want, out, errs)
		}
	}
	edited := func(annex, old, now string) string {
		path := filepath.Join(t.TempDir(), "annex.json")
		says(0, "written", "export", "--annex", annex, "--out", path)
		b, err := os.ReadFile(path)
		if err == nil {
			err = os.WriteFile(path, []byte("\uFEFF"+strings.Replace(string(b), old, now, 1)), 0o600)
		}
		if err != nil {
			t.Fatal(err)
		}
		return path
	}
	words := edited("words", `"hôn thú",`, `"hôn thú", "trầu cau",`)
	guides := edited("guides", "I build a house", "My house")
	says(0, "No procedure fits", "search", "trầu cau")
	says(0, "0 errors", "lint", words, guides)
	says(0, "+ words.terms[kết hôn].said: \"trầu cau\"\nChanges: 1", "diff", words)
	says(1, "give it no date", "publish", "--from", "01/01/2099", words)
	says(0, "rows new or changed: 2", "publish", words, guides)
	says(0, "Changes: 0", "publish", words, guides)
	says(0, "1.000894", "search", "trầu cau")
	says(0, "annex words, annex guides", "history")
	says(0, "others-word", "lint", edited("words", `"trầu cau"`, `"ly hôn"`))
	says(1, "leads astray to", "publish", edited("words", `"kết hôn lần hai"`, `"ly hôn"`))
	says(1, `unknown field "stepz"`, "lint", edited("guides", `"steps"`, `"stepz"`))
	says(1, "line 4", "lint", edited("guides", `"questions":`, `"questions"`))
	says(0, "the last: 0", "missed")
}
