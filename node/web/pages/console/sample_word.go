package console

import (
	"strings"

	"motcua/directory"
	"motcua/node/catalogue/wordimport"
	"motcua/node/document/docx"
	"motcua/node/document/layout"
	"motcua/node/document/wordform"
	"motcua/node/office/console"
	"motcua/node/web/sampler"
	"motcua/node/web/ui"
)

func sampleWord(s *sampler.Sampler) {
	check, blocks := sampleCheck()
	add := func(name string, problems []ui.Problem) {
		p := QuestionsOf(s.Lang, check, directory.Procedure{}).page(blocks, nil, problems)
		p.Once = "0123456789abcdef"
		p.Over = "1.001731"
		p.Back = "/x"
		p.Address = "/x"
		s.AddDesk(name, p)
	}
	add("word-check", nil)
	add("word-check-wrong", QuestionsOf(s.Lang, check, directory.Procedure{}).unsettled())
	check.Purpose = wordimport.Result
	add("word-check-result", nil)
}

// sampleCheck has a line for each question, and the last two in a table.
func sampleCheck() (*console.WordCheck, []docx.Block) {
	questions := []wordimport.Question{
		{ID: wordform.Addressee, Label: "Kính gửi", Kind: wordimport.Line, Mark: wordimport.Taken},
		{ID: "name", Label: "Họ và tên", Kind: wordimport.Name, Mark: wordimport.Taken, Required: true},
		{ID: "reason", Label: "Tôi đề nghị", Kind: wordimport.Line, Mark: wordimport.Doubtful, Why: wordimport.InSentence},
		{ID: "book", Label: "Vào sổ số", Kind: wordimport.Line, Mark: wordimport.LeftOut, Why: wordimport.ForOfficer},
		{ID: "signer", Label: "Người ký", Kind: wordimport.Name, Mark: wordimport.LeftOut, Why: wordimport.Signature},
	}
	lines := []docx.Block{{Paragraph: &docx.Paragraph{Text: "ĐƠN ĐỀ NGHỊ", Bold: true, Align: layout.Centre}}}
	for i, q := range questions {
		line := q.Label + ": " + dots
		at := docx.Spot{Paragraph: i + 1, From: strings.Index(line, dots), To: len(line)}
		questions[i].Ties = []wordform.Tie{{ID: q.ID, At: []docx.Spot{at}}}
		lines = append(lines, docx.Block{Paragraph: &docx.Paragraph{Index: i + 1, Text: line}})
	}
	table := docx.Block{Rows: [][]docx.Cell{{
		{Blocks: lines[4:5], Span: 1, Width: 200, Ruled: true},
		{Blocks: lines[5:], Column: 1, Span: 1, Width: 200, Ruled: true},
	}}}
	check := &console.WordCheck{Purpose: wordimport.Application}
	check.File.Name = "mau-04.docx"
	check.Draft = wordimport.Draft{Title: "Đơn đề nghị", Questions: questions}
	return check, append(lines[:4:4], table)
}
