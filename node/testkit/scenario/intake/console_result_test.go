package intake_test

import (
	"bytes"
	"slices"
	"strings"
	"testing"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/catalogue"
	"motcua/node/catalogue/resulttemplate"
	"motcua/node/document/docx"
	"motcua/node/document/wordform"
	"motcua/node/office/console"
)

func TestADraftHasOneSoundResultTemplateForAProcedure(t *testing.T) {
	var d console.Draft
	for _, c := range []struct {
		code, title, tie string
		taken            bool
		annexes          int
	}{
		{"1.001193", "Giấy phép", wordform.Number, false, 0}, // a register's procedure
		{"1.010702", "Giấy khai sinh", wordform.Number, false, 0},
		{"1.010702", "Giấy phép", wordform.Number, true, 1},
		{"1.010702", "Giấy phép", "unknown", false, 1},
		{"1.010702", "Quyết định", wordform.Number, true, 1},
		{"1.010702.H32", "Giấy phép", wordform.Number, true, 2},
	} {
		original := wordform.Original{File: digest.Of(nil), Ties: []wordform.Tie{{At: []docx.Spot{{}}, ID: c.tie}}}
		err := d.PutResult(c.code, resulttemplate.Template{Title: c.title, Original: original}, catalogue.Tables{})
		if (err == nil) != c.taken {
			t.Errorf("%+v: %v", c, err)
		}
		if len(d.Annexes) != c.annexes {
			t.Fatalf("%+v: annexes = %d", c, len(d.Annexes))
		}
	}
	if kind, err := console.AnnexKindOf(d.Annexes[1].Name); kind.Name != "result_1_010702_h32" {
		t.Errorf("kind = %q: %v", kind.Name, err)
	}
}

func TestAResultTemplateMissesAWholeAddressAndAColumn(t *testing.T) {
	table := []byte(`{"type":"object","additionalProperties":false,"properties":{
		"jobs":{"type":"array","maxItems":5,"title":"Việc làm","items":{"type":"object","additionalProperties":false,
			"properties":{"job":{"type":"string","maxLength":50,"title":"Nghề"}}}}}}`)
	next := bytes.Replace(table, []byte(`"job"`), []byte(`"trade"`), 1)
	tables := twoTiers()
	p := tables.Newest()[birthRegistration]
	for source, schema := range map[string][]byte{"requester.residence": p.Form, "jobs.*.job": table} {
		p.Form = schema
		body := `{"blanks":[{"id":"a","from":"` + source + `"}]}`
		var d console.Draft
		d.Annexes = []directory.Annex{{Name: resulttemplate.TemplateAnnex(birthRegistration), Body: []byte(body)}}
		if found := d.BrokenBy(p, schema, tables); found != nil {
			t.Errorf("the same form breaks %v", found)
		}
		warns := slices.ContainsFunc(d.BrokenBy(p, next, tables), func(f catalogue.Finding) bool {
			return f.Path == "form."+source && strings.Contains(f.Args[0], d.Annexes[0].Name)
		})
		if !warns {
			t.Errorf("%s is lost without a warning", source)
		}
	}
}

func TestAProposedResultTemplatePrintsItsLabels(t *testing.T) {
	file, err := docx.Pack(`<document><body><p><r><t>Job: ...</t></r></p></body></document>`, `<styles/>`)
	if err != nil {
		t.Fatal(err)
	}
	ties := []wordform.Tie{{At: []docx.Spot{{From: 5, To: 8}}, ID: "job"}}
	template := resulttemplate.Template{
		Original: wordform.Original{Ties: ties}, Blanks: []resulttemplate.Blank{{ID: "job", Label: "Nghề"}},
	}
	filled, err := console.ResultTrial(template).DOCX(file)
	if err != nil {
		t.Fatal(err)
	}
	f, err := docx.Open(filled)
	if err != nil {
		t.Fatal(err)
	}
	blocks, err := f.Outline()
	if err != nil {
		t.Fatal(err)
	}
	if got := blocks[0].Paragraph.Text; got != "Job: [Nghề]" {
		t.Errorf("line = %q", got)
	}
}
