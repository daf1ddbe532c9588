package resultdraft

import (
	"strings"
	"testing"

	"motcua/node/catalogue/wordimport"
	"motcua/node/document/docx"
)

func TestTheOfficeReplacesTheWordsForItsHead(t *testing.T) {
	const text = "QUYẾT ĐỊNH|THỦ TRƯỞNG CƠ QUAN CÓ THẨM QUYỀN|Thủ trưởng cơ quan thi hành.|" +
		"THỦ TRƯỞNG CƠ QUAN↵CÓ THẨM QUYỀN CẤP (6)↵(Ký tên)"
	body := strings.NewReplacer("|", "</t></r></p><p><r><t>", "↵", "</t><br/><t>").Replace(text)
	file, _ := docx.Pack("<document><body><p><r><t>"+body+"</t></r></p></body></document>", "<styles/>")
	d, err := wordimport.Read(file, wordimport.Result)
	if err != nil {
		t.Fatal(err)
	}
	word, err := FromDraft(d, nil).Word(file, nil)
	if err != nil {
		t.Fatal(err)
	}
	opened, _ := docx.Open(word)
	blocks, _ := opened.Outline()
	got := ""
	for _, b := range blocks[1:] {
		got += b.Paragraph.Text + "|"
	}
	const want = "{{NGƯỜI ĐỨNG ĐẦU}}|Thủ trưởng cơ quan thi hành.|{{CHỨC VỤ}}\n(Ký tên)|"
	if got != want {
		t.Errorf("text = %q, want %q", got, want)
	}
}
