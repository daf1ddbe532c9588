package main

import (
	"encoding/json"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"motcua/node/document/docx"
)

func namedFile(t *testing.T, name string, content []byte) string {
	t.Helper()
	path := filepath.Join(t.TempDir(), name)
	noError(t, os.WriteFile(path, content, 0o600))
	return path
}

// wordFile writes a DOCX with a title and a paragraph for each line.
func wordFile(t *testing.T, title string, lines ...string) string {
	t.Helper()
	body := `<w:p><w:pPr><w:jc w:val="center"/></w:pPr><w:r><w:rPr><w:b/></w:rPr><w:t>` + title + `</w:t></w:r></w:p>`
	for _, line := range lines {
		body += `<w:p><w:r><w:t xml:space="preserve">` + line + `</w:t></w:r></w:p>`
	}
	const space = ` xmlns:w="http://schemas.openxmlformats.org/wordprocessingml/2006/main"`
	b, err := docx.Pack(`<w:document`+space+`><w:body>`+body+`</w:body></w:document>`, `<w:styles`+space+`/>`)
	noError(t, err)
	return namedFile(t, "mau.docx", b)
}

func oldWordFile(t *testing.T) string { return namedFile(t, "mau.doc", []byte(`{\rtf1 ......}`)) }

func TestWordFilesAreDraftedInBulk(t *testing.T) {
	files := []struct{ path, cause string }{
		{oldWordFile(t), "old_word"},
		{filepath.Join(t.TempDir(), "none.docx"), "unreadable"},
		{namedFile(t, "text.docx", []byte("only text")), "malformed"},
		{namedFile(t, "large.docx", make([]byte, 5<<20)), "too_large"},
		{wordFile(t, "THÔNG BÁO", "Không có gì để điền."), "no_blanks"},
		{wordFile(t, "ĐƠN ĐỀ NGHỊ", "Nghề nghiệp: ............"), ""},
	}
	line := []string{"catalogue", "form"}
	for _, f := range files {
		line = append(line, f.path)
	}
	code, out, errs := typed(t, append(line, "--json")...)
	if code != 1 {
		t.Fatalf("exit = %d, want 1: %s", code, errs)
	}
	var got []struct {
		Cause string
		Form  map[string]any
	}
	noError(t, json.Unmarshal([]byte(out), &got))
	for i, f := range files {
		if got[i].Cause != f.cause {
			t.Errorf("%s: cause = %q, want %q", f.path, got[i].Cause, f.cause)
		}
	}
	if _, out, _ = typed(t, line...); !strings.Contains(out, "Nghề nghiệp") || strings.Contains(out, "⟦") {
		t.Errorf("the text lacks the question or some words:\n%s", out)
	}

	form := got[len(got)-1].Form
	if n := heldBackWith(t, form); n != 1 {
		t.Errorf("unconfirmed: held back = %d, want 1", n)
	}
	delete(form, "x-unconfirmed")
	if n := heldBackWith(t, form); n != 0 {
		t.Errorf("without the mark: held back = %d, want 0", n)
	}
}

func TestAFolderOfWordFilesGetsAdvice(t *testing.T) {
	if _, out, _ := typed(t, "catalogue", "form", t.TempDir()); !strings.Contains(out, "*.docx") {
		t.Errorf("output = %q", out)
	}
}

// heldBackWith imports one procedure with a form.
func heldBackWith(t *testing.T, form map[string]any) int {
	t.Helper()
	path := filepath.Join(t.TempDir(), "all.json")
	worked(t, "catalogue", "export", "--state", "2019", "--out", path)
	b, err := os.ReadFile(path)
	noError(t, err)
	var file map[string]any
	noError(t, json.Unmarshal(b, &file))
	first := file["procedures"].([]any)[0].(map[string]any)
	first["form"] = form
	file["procedures"] = []any{first}
	b, err = json.Marshal(file)
	noError(t, err)
	dir := t.TempDir()
	_, out, _ := typed(t, "catalogue", "import", "--json", "--out", filepath.Join(dir, "out.json"),
		"--report", filepath.Join(dir, "report.xlsx"), namedFile(t, "one.json", b))
	var summary imported
	noError(t, json.Unmarshal([]byte(out), &summary))
	return summary.HeldBack
}
