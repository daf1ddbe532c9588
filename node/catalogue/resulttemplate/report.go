package resulttemplate

import (
	"fmt"
	"html"
	"strings"

	"motcua/directory/lazy"
)

// Report is a document with all of its words. It has no fields, so braces in it are text.
type Report struct {
	Above, Issuer      string
	Number, Place, Day string
	Title, Subject     string
	Period             string // in italics, below the subject
	To                 string // the whole line: "Kính gửi: …"; "" for none
	Lines              []Line // a Heading stands on the left, as that of a section
	Recipients         []string
	Role, Signatory    string
	Appendices         []Appendix
}

// Appendix is a table that begins a page of its own, with A4 lying on its side.
type Appendix struct {
	Name, Title string
	Above       []string // in italics
	Columns     []Column
	Rows        [][]string
	Sum         bool // the last row is a total
	Below       []string
}

// Column is a column of a table, or a heading over further ones.
type Column struct {
	Head  string
	Width int    // in proportion to the others
	Align string // "left", "center" or "right"
	Under []Column
}

const (
	middle   = `<w:jc w:val="center"/>`
	keepNext = `<w:keepNext/>`
	strong   = `<w:b/>`
	slanted  = `<w:i/>`
	small    = `<w:sz w:val="22"/>`

	// appendixWidth is that of the text on a page of appendixPage, in twentieths of a point.
	appendixWidth = 14570
	appendixPage  = `<w:sectPr><w:pgSz w:w="16838" w:h="11906" w:orient="landscape"/><w:pgMar w:top="1134" ` +
		`w:right="1134" w:bottom="1134" w:left="1134" w:header="567" w:footer="567" w:gutter="0"/></w:sectPr>`
)

// aboveLine is the paragraph of the frame that names the body above the issuer.
var aboveLine = lazy.Regexp(`<w:p>.*\n.*\{\{CƠ QUAN CHỦ QUẢN\}\}.*\n`)

// XML is the report as a Word document: its main part and its styles.
func (r Report) XML() (main, itsStyles string) {
	subject := paragraph(middle, run(strong, r.Subject)) + paragraph(middle, run(slanted, r.Period))
	var recipients strings.Builder
	for _, name := range r.Recipients {
		recipients.WriteString(paragraph("", run(small, "- "+name+";")))
	}
	words := strings.NewReplacer("\n", "</w:t><w:br/><w:t>")
	text := func(s string) string { return words.Replace(html.EscapeString(s)) }
	head, page, _ := strings.Cut(frame, "<w:p/>\n")
	if r.Above == "" {
		head = aboveLine().ReplaceAllString(head, "")
	}
	head = strings.NewReplacer(
		"{{CƠ QUAN CHỦ QUẢN}}", text(strings.ToUpper(r.Above)), "{{CƠ QUAN BAN HÀNH}}", text(strings.ToUpper(r.Issuer)),
		"{{số}}", text(r.Number), "{{địa danh}}", text(r.Place), "{{ngày ký}}", text(r.Day),
		"{{TÊN VĂN BẢN}}", text(strings.ToUpper(r.Title)), ", hồ sơ {{mã hồ sơ}}", "",
		"{{CHỨC VỤ}}", text(strings.ToUpper(r.Role)), "{{người ký}}", text(r.Signatory),
		"<w:t>", `<w:t xml:space="preserve">`,
		"<!--subject-->", subject, "<!--body-->", r.body(), "<!--recipients-->", recipients.String(),
	).Replace(head)
	if len(r.Appendices) == 0 {
		return head + "<w:p/>" + page, styles
	}
	setting, end, _ := strings.Cut(page, "</w:body>")
	head += paragraph(setting, "")
	for i, a := range r.Appendices {
		head += a.xml(i > 0)
	}
	return head + appendixPage + "</w:body>" + end, styles
}

func (r Report) body() (out string) {
	if r.To != "" {
		out = paragraph(`<w:spacing w:before="120" w:after="120"/>`+middle, run("", r.To))
	}
	for i, l := range r.Lines {
		out += l.xml(running, i == len(r.Lines)-1)
	}
	return out
}

func (a Appendix) xml(newPage bool) string {
	var out strings.Builder
	first := middle
	if newPage {
		first = `<w:pageBreakBefore/>` + middle
	}
	out.WriteString(paragraph(first, run(strong, a.Name)) + paragraph(middle, run(strong, strings.ToUpper(a.Title))))
	for _, line := range a.Above {
		out.WriteString(paragraph(middle, run(slanted, line)))
	}
	out.WriteString(paragraph("", "") + `<w:tbl><w:tblPr><w:tblBorders>`)
	for _, side := range []string{"top", "left", "bottom", "right", "insideH", "insideV"} {
		fmt.Fprintf(&out, `<w:%s w:val="single" w:sz="4" w:space="0" w:color="auto"/>`, side)
	}
	out.WriteString(`</w:tblBorders><w:tblLayout w:type="fixed"/></w:tblPr><w:tblGrid>`)
	columns, whole := leaves(a.Columns), 0
	for _, c := range columns {
		whole += c.Width
	}
	for _, c := range columns {
		fmt.Fprintf(&out, `<w:gridCol w:w="%d"/>`, appendixWidth*c.Width/whole)
	}
	out.WriteString(`</w:tblGrid>` + headRows(a.Columns, false))
	for i, row := range a.Rows {
		look := small
		if a.Sum && i == len(a.Rows)-1 {
			look = strong + small
		}
		out.WriteString(`<w:tr><w:trPr><w:cantSplit/></w:trPr>`)
		for j, words := range row {
			out.WriteString(cell("", columns[j].Align, look, words))
		}
		out.WriteString(`</w:tr>`)
	}
	out.WriteString(`</w:tbl>` + paragraph("", ""))
	for _, line := range a.Below {
		out.WriteString(paragraph("", run(slanted+small, line)))
	}
	return out.String()
}

// leaves are the columns that have cells.
func leaves(columns []Column) (out []Column) {
	for _, c := range columns {
		if len(c.Under) == 0 {
			out = append(out, c)
		}
		out = append(out, leaves(c.Under)...)
	}
	return out
}

// headRows writes a row of headings and those below it. In those, a column without a head goes on with the one above.
func headRows(columns []Column, isLower bool) string {
	row, deeper := `<w:tr><w:trPr><w:cantSplit/><w:tblHeader/></w:trPr>`, false
	var below []Column
	for _, c := range columns {
		shape := `<w:vMerge w:val="restart"/>`
		if len(c.Under) > 0 {
			shape = fmt.Sprintf(`<w:gridSpan w:val="%d"/>`, len(leaves(c.Under)))
			below, deeper = append(below, c.Under...), true
		} else if below = append(below, Column{}); isLower && c.Head == "" {
			shape = `<w:vMerge/>`
		}
		row += cell(shape, "center", strong+small, c.Head)
	}
	if row += `</w:tr>`; deeper {
		row += headRows(below, true)
	}
	return row
}

func cell(shape, align, look, words string) string {
	place := `<w:spacing w:before="40" w:after="40"/><w:jc w:val="` + align + `"/>`
	return `<w:tc><w:tcPr>` + shape + `</w:tcPr>` + paragraph(place, run(look, words)) + `</w:tc>`
}
