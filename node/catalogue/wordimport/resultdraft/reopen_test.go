package resultdraft_test

import (
	"reflect"
	"testing"

	"motcua/node/catalogue/wordimport"
	"motcua/node/catalogue/wordimport/resultdraft"
	"motcua/node/document/docx"
	"motcua/node/document/wordform"
)

func TestAReopenedTemplateKeepsTheEditorsChoices(t *testing.T) {
	fresh := func() (d wordimport.Draft) {
		for i, id := range []string{"job", "fax", "number"} {
			d.Questions = append(d.Questions, wordimport.Question{
				ID: id, Label: id, Kind: wordimport.Line, Mark: wordimport.Doubtful,
				Ties: []wordform.Tie{{At: []docx.Spot{{Paragraph: i, To: 3}}, ID: id}},
			})
		}
		return d
	}
	checked := fresh().Add(docx.Paragraph{Index: 9, Text: "Kết luận"}, "Kết luận")
	checked.Title = "Giấy phép"
	checked.Questions[0].Label = "Nghề"
	checked.Questions[0].Kind = wordimport.Lines
	checked.Questions[0].Required = true
	checked.Questions[1].Mark = wordimport.LeftOut
	want := resultdraft.FromDraft(checked, map[string]string{"job": "owner.job", "number": wordform.Number})

	d := fresh()
	sources := resultdraft.Reopen(&d, want)
	got := resultdraft.FromDraft(d, sources)
	got.Blanks[1].ID = want.Blanks[1].ID // an added blank gets another id
	got.Original.Ties[2].ID = want.Blanks[1].ID
	if !reflect.DeepEqual(got, want) {
		t.Errorf("template = %+v\nwant %+v", got, want)
	}
}
