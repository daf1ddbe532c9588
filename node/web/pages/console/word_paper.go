package console

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"golang.org/x/text/unicode/norm"

	"motcua/node/base/i18n"
	"motcua/node/base/sorting"
	"motcua/node/catalogue/wordimport"
	"motcua/node/document/docx"
)

// paperBlock is a paragraph of the original, or else a table.
type paperBlock struct {
	*docx.Paragraph
	Chosen bool // for a missed blank
	Runs   []paperRun
	Rows   [][]*paperCell
}

type paperCell struct {
	Blocks        []paperBlock
	Columns, Rows int // that it spans
	Percent       int // of the width of its row
	Ruled         bool
}

// paperRun is wording, or a blank if it has the number of a question.
type paperRun struct {
	wordMark
	Text  string
	First bool // of the blanks of its question
}

type paperBlank struct {
	docx.Spot
	wordMark
}

// paper marks the blanks of a draft in the outline of its file.
type paper struct {
	blanks map[int][]paperBlank // by paragraph
	shown  map[int]bool         // numbers of questions
	chosen string               // index of a paragraph
}

func newPaper(l i18n.Lang, d wordimport.Draft, chosen string) paper {
	p := paper{blanks: map[int][]paperBlank{}, shown: map[int]bool{}, chosen: chosen}
	for i, q := range d.Questions {
		mark := markOf(l, i+1, q.Mark)
		for _, t := range q.Ties {
			for _, at := range t.At {
				p.blanks[at.Paragraph] = append(p.blanks[at.Paragraph], paperBlank{at, mark})
			}
		}
	}
	return p
}

func (p paper) blocks(blocks []docx.Block) (out []paperBlock) {
	for _, b := range blocks {
		shown := paperBlock{Paragraph: b.Paragraph, Rows: p.table(b.Rows)}
		if b.Paragraph != nil {
			shown.Runs = p.runs(b.Paragraph)
			shown.Chosen = strconv.Itoa(b.Paragraph.Index) == p.chosen
		}
		out = append(out, shown)
	}
	return out
}

func (p paper) table(rows [][]docx.Cell) (out [][]*paperCell) {
	above := map[int]*paperCell{} // by column
	for _, row := range rows {
		width := 1.0
		for _, c := range row {
			width += max(c.Width, 0)
		}
		var cells []*paperCell
		for _, c := range row {
			if c.Merged && above[c.Column] != nil {
				above[c.Column].Rows++
				continue
			}
			above[c.Column] = &paperCell{
				Blocks: p.blocks(c.Blocks), Columns: c.Span, Rows: 1, Percent: int(100 * c.Width / width), Ruled: c.Ruled,
			}
			cells = append(cells, above[c.Column])
		}
		out = append(out, cells)
	}
	return out
}

func (p paper) runs(paragraph *docx.Paragraph) (out []paperRun) {
	blanks := p.blanks[paragraph.Index]
	sorting.SortFunc(blanks, func(a, b paperBlank) int { return cmp.Or(a.From-b.From, a.To-b.To) })
	at := 0
	for _, b := range blanks {
		if b.From < at || b.To > len(paragraph.Text) {
			continue
		}
		out = append(out, paperRun{Text: shownText(paragraph, at, b.From)})
		out = append(out, paperRun{b.wordMark, shownText(paragraph, b.From, b.To), !p.shown[b.Number]})
		p.shown[b.Number] = true
		at = b.To
	}
	return append(out, paperRun{Text: shownText(paragraph, at, len(paragraph.Text))})
}

// dots stand for a longer row of them, which would not fit beside the number of its question.
const dots = "…………"

var (
	manyDots  = regexp.MustCompile(`[.…]{12,}|[.…]*…{5,}[.…]*`)
	unprinted = strings.NewReplacer(docx.Object, "", "\t", "\u2003", "____", "__")
	signTexts = map[docx.SignKind]string{
		docx.Leader: dots, docx.TickBox: "□", docx.FloatingBox: "□", docx.Footnote: "*", docx.Hidden: "",
	}
)

// shownText is a stretch of a paragraph as a reader sees it.
func shownText(p *docx.Paragraph, from, to int) string {
	var b strings.Builder
	first, _ := slices.BinarySearchFunc(p.Signs, from, func(s docx.Sign, at int) int { return s.From - at })
	for _, s := range p.Signs[first:] {
		if s.To > to {
			break
		}
		if shown, ok := signTexts[s.Kind]; ok {
			b.WriteString(p.Text[from:s.From] + shown)
			from = s.To
		}
	}
	b.WriteString(p.Text[from:to])
	return norm.NFC.String(manyDots.ReplaceAllString(unprinted.Replace(b.String()), dots))
}
