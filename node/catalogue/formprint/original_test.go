package formprint_test

import (
	"bytes"
	"errors"
	"slices"
	"strings"
	"testing"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/catalogue/formprint"
	"motcua/node/document/docx"
)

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

const wording = "Ten: ...\nSinh nam ...\n□ Nam\n1. ...\nNam 20..\n"

// tied is a filing whose original has the wording, and some more XML.
func tied(more string) formprint.Filing {
	body := ""
	for line := range strings.Lines(wording) {
		body += "<p><r><t>" + strings.TrimSpace(line) + "</t></r></p>"
	}
	file := must(docx.Pack("<document><body>"+body+more+"</body></document>", "<styles/>"))
	schema := `{"type":"object","title":"Đơn","additionalProperties":false,"properties":{
		"name":{"type":"string","maxLength":99,"title":"Tên"},
		"born":{"type":"string","format":"date","title":"Ngày sinh"},
		"sex":{"type":"string","enum":["Nam","Nữ"],"title":"Giới tính"},
		"with":{"type":"array","maxItems":5,"title":"Người","items":{"type":"object","additionalProperties":false,
			"properties":{"name":{"type":"string","maxLength":99,"title":"Tên"},
				"job":{"type":"string","maxLength":99,"title":"Nghề"}}}}},
		"x-print":{"original":{"file":"` + digest.Of(file).String() + `","ties":[
			{"at":["0:5-8"],"id":"name"}, {"at":["1:9-12"],"id":"born","part":"year"},
			{"at":["2:0-3"],"id":"sex","part":"tick","option":"Nam"}, {"at":["3:3-6"],"id":"with.1.name"},
			{"at":["4:6-8"],"id":"@day","part":"year"}]}}}`
	return formprint.Filing{Procedure: directory.Procedure{Form: []byte(schema)}, File: file}
}

func TestAnAnswerIsInItsBlankOrOnTheAddedSheet(t *testing.T) {
	f := tied("")
	if got := textOf(must(f.DOCX())); got != wording {
		t.Errorf("the blank form is %q", got)
	}
	f.Day = "2026-12-26"
	for answers, want := range map[string]string{
		`{"born":"1990","name":"{{中}}","sex":"Nam","with":[{"name":"An"},{"name":"Ba"}]}`: "Ten: {{中}}\n" +
			"Sinh nam 1990\n☒ Nam\n1. An\n2. Ba\nNam 2026\n",
		`{"born":"1990-03-05","sex":"Nữ","with":[{"job":"Thợ"}]}`: "Ten: ...\nSinh nam 1990\n□ Nam\n1. ...\nNam 2026\n" +
			"Thông tin khai thêm, kèm theo\nĐơn\nGiới tính: Nữ\nNgười 1 – Nghề: Thợ\n",
	} {
		f.Answers = []byte(answers)
		if got := textOf(must(f.DOCX())); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
	f.File = tied("<p/>").File
	if _, err := f.DOCX(); !errors.Is(err, formprint.ErrNoOriginal) {
		t.Errorf("with another file: error = %v, want no original", err)
	}
}

func TestLintChecksTheTies(t *testing.T) {
	schema := tied("").Procedure.Form
	if err := formprint.Lint(schema); err != nil {
		t.Fatal(err)
	}
	for want, change := range map[string][2]string{
		"no question":  {`"id":"name"`, `"id":"name,gone"`},
		"has no part":  {`"id":"born"`, `"id":"name"`},
		"unknown part": {`"year"`, `"age"`},
		"no option":    {`"option":"Nam"`, `"option":"Khác"`},
		"no box":       {`,"option":"Nam"`, ``},
		"overlaps":     {`1:9-12`, `0:7-9`},
		"no place":     {`["0:5-8"]`, `[]`},
	} {
		err := formprint.Lint(bytes.Replace(schema, []byte(change[0]), []byte(change[1]), 1))
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("error = %v, want %q", err, want)
		}
	}
}
