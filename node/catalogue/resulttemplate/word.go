package resulttemplate

import (
	"cmp"
	_ "embed"
	"fmt"
	"html"
	"strings"

	"motcua/directory/lazy"
)

// The frame has the layout of Decree 30/2020, annex I.
var (
	//go:embed template/document.xml
	frame string
	//go:embed template/styles.xml
	styles string
)

// common are the values that every document may name, with their names in a Word template.
var common = map[string]string{
	"office": "cơ quan", "head": "người đứng đầu", "bases": "căn cứ", "procedure": "thủ tục", "code": "mã hồ sơ",
	"received": "ngày tiếp nhận", "applicant": "họ tên", "text": "nội dung", "content": "nội dung thêm",
	"subject_line": "trích yếu", "legal_basis": "căn cứ pháp lý",
}

// Prefix begins the name of a document's field in a Word template: {{kết quả.amount}}.
const Prefix = "kết quả."

var named = lazy.Regexp(`\{[^{}]*\}`)

// inWord writes the values of a text as fields of a Word template.
func inWord(s string) string {
	return named().ReplaceAllStringFunc(s, func(id string) string {
		id = strings.Trim(id, "{}")
		name := cmp.Or(common[strings.ToLower(id)], Prefix+id)
		if id == strings.ToUpper(id) {
			name = strings.ToUpper(name)
		}
		return "{{" + name + "}}"
	})
}

// Body is the text of the document with the fields of a Word template, a line for each paragraph.
func (d Document) Body() string {
	var lines []string
	for _, l := range d.Lines {
		lines = append(lines, strings.TrimSpace(l.Label+" "+inWord(l.Text)))
	}
	return strings.Join(lines, "\n")
}

// XML is the document as a Word template: its main part and its styles.
func (d Document) XML() (main, itsStyles string) {
	var subject, body, recipients string
	if d.Subject != "" {
		subject = paragraph(middle, run(strong, inWord(d.Subject)))
	}
	for i, l := range d.Lines {
		place := running
		switch l.Style {
		case Heading:
			place = `<w:spacing w:before="200" w:after="60"/>` + middle
		case addressee:
			place = addresseePlace
		}
		l.Text = inWord(l.Text)
		body += l.xml(place, i == len(d.Lines)-1)
	}
	for _, r := range d.Recipients {
		recipients += paragraph("", run(small, "- "+inWord(r)+";"))
	}
	parts := strings.NewReplacer("<!--subject-->", subject, "<!--body-->", body, "<!--recipients-->", recipients)
	return parts.Replace(frame), styles
}

func paragraph(place, runs string) string {
	return fmt.Sprintf("<w:p><w:pPr>%s</w:pPr>%s</w:p>", place, runs)
}

func run(look, words string) string {
	return fmt.Sprintf(`<w:r><w:rPr>%s</w:rPr><w:t xml:space="preserve">%s</w:t></w:r>`, look, html.EscapeString(words))
}

// running is the place of a paragraph of the body.
const running = `<w:spacing w:before="120"/><w:ind w:firstLine="567"/><w:jc w:val="both"/>`

// xml is a line as a paragraph in a place.
func (l Line) xml(place string, isLast bool) string {
	var look string
	switch l.Style {
	case Heading:
		look = strong
	case Italic:
		look = slanted
	}
	if l.Style == Heading || isLast { // no signature stands alone on a page
		place = keepNext + place
	}

	runs := run(look, l.Text)
	if l.Label != "" {
		runs = run(strong, l.Label+" ") + runs
	}
	return paragraph(place, runs)
}
