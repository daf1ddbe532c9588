package wordimport

import (
	"fmt"
	"regexp"
	"strings"
	"testing"

	"motcua/node/catalogue/formprint"
	"motcua/node/document/docx"
	"motcua/node/dossier/form"
)

// drawnFile makes a document whose lines are 15 points high. "{x,y}" anchors a box.
func drawnFile(t *testing.T, text string) []byte {
	t.Helper()
	const begin, end = `<p><r><rPr><sz val="26"/></rPr><t>`, `</t></r></p>`
	text = regexp.MustCompile(`\{(\d+),(-?\d+)(.*?)\}`).ReplaceAllString(text, `</t><pict><rect style="`+
		`position:absolute;width:12pt;height:12pt;margin-left:${1}pt;margin-top:${2}pt$3"/></pict><t>`)
	text = strings.NewReplacer("\n", end+begin, "↵", "</t><br/><t>").Replace(text)
	file, err := docx.Pack("<document><body>"+begin+text+end+"</body></document>", "<styles/>")
	if err != nil {
		t.Fatal(err)
	}
	return file
}

func TestADrawnBoxBelongsToTheWordsBesideIt(t *testing.T) {
	for name, c := range map[string]struct{ text, want string }{
		"both in one line":  {"Nuôi:\n{200,16}{220,1}- Gà\n- Vịt", "Nuôi ga[1:3-6] vit[1:0-3]"},
		"each a line above": {"{0,16}Nuôi:\n{0,16}Gà\nVịt", "Nuôi ga[0:0-3] vit[1:0-3]"},
		"breaks":            {"{0,31}{0,16}Nuôi:↵Gà↵Vịt", "Nuôi ga[0:3-6] vit[0:0-3]"},
		"no colon":          {"{200,1}{150,1}Vật nuôi trong nhà   Gà   Vịt", "Vật nuôi trong nhà ga[0:3-6] vit[0:0-3]"},
		"between lines":     {"Nuôi:\n{0,8}Gà\n{0,1}Vịt", "loose"},
		"above its anchor":  {"Nuôi:\nGà\n{0,-14}Vịt", "loose"},
		"below the text":    {"Nuôi:\n{0,40}Gà", "loose"},
		"fixed on the page": {"Nuôi:\n{0,1;mso-position-vertical-relative:page}Gà", "loose"},
		"too few gaps":      {"{100,1}{150,1}Nuôi: Gà Vịt", "loose"},
		"too many gaps":     {"{100,1}{150,1}Nuôi: Gà   Vịt   Bò", "loose"},
		"below an answer":   {"{0,16}Nghề: ....\nGà", "loose"},
	} {
		d, err := Read(drawnFile(t, c.text), Application)
		if err != nil {
			t.Fatal(name, err)
		}
		lintedForm(t, d)
		q := d.Questions[len(d.Questions)-1]
		got := q.Label
		for _, tie := range q.fittingTies() {
			got += fmt.Sprint(" ", tie.Option, tie.At)
		}
		if got == q.Label && q.Why == LooseBoxes {
			got = "loose"
		}
		if got != c.want {
			t.Errorf("%s: ties = %s, want %s", name, got, c.want)
		}
	}
}

func TestBoxesBehindAnAnswerAreNotTicked(t *testing.T) {
	f := formprint.Filing{File: drawnFile(t, "{150,1}{200,1}Nghề: .... Nuôi: Có   Không")}
	d, _ := Read(f.File, Application)
	f.Procedure.Form, _ = d.Form() // lintedForm checks it
	f.Answers, _ = lintedForm(t, d).Decode(form.AsPosted(map[string]string{"nuoi": "khong"}))
	word, err := f.DOCX()
	if err != nil {
		t.Fatal(err)
	}
	opened, _ := docx.Open(word)
	blocks, _ := opened.Outline()
	if n := len(blocks[0].Paragraph.Signs); n != 2 {
		t.Errorf("empty boxes = %d, want 2", n)
	}
	if got, want := blocks[len(blocks)-1].Paragraph.Text, "Nuôi: Không"; got != want {
		t.Errorf("added sheet = %q, want %q", got, want)
	}
	result, _ := Read(f.File, Result)
	if got, want := inBrief(result), "Nghề; -loose_boxes"; got != want {
		t.Errorf("blanks of a result = %s, want %s", got, want)
	}
}
