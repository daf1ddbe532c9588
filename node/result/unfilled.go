package result

import (
	"slices"
	"strings"

	"motcua/directory/filetype"
	"motcua/directory/lazy"
	"motcua/node/document/docx"
	"motcua/node/document/layout"
	"motcua/node/document/pdf"
	"motcua/node/dossier"
	"motcua/node/dossier/label"
)

// MarkUnfilled is what the preview of a draft has in the place of an empty field.
func MarkUnfilled(label string) string { return "[chưa điền: " + label + "]" }

// unfilled matches a field of a template, and a mark. The text of a PDF may lack its spaces.
var unfilled = lazy.Regexp(`\{\{[^{}]{1,300}\}\}|(?i:\[chưa\s*điền:[^\]]{1,300}\])`)

// Words is the text of a PDF, as far as it can be read. A scan has none.
// Two braces on different lines stay apart: typed text is printed as "{ {", and a line may end at that space.
func Words(file []byte) (string, error) {
	f, pages, err := openPages(file)
	var b strings.Builder
	var last pdf.Letter
	for _, page := range pages[:min(len(pages), layout.MaxPages)] {
		letters, _ := f.Letters(page) // a font that cannot be read leaves its words out
		for _, l := range letters {
			if l.Text == "{" && last.Text == "{" && l.Y != last.Y {
				b.WriteByte(' ')
			}
			b.WriteString(l.Text)
			last = l
		}
	}
	return b.String(), err
}

// UnfilledIn names the first unfilled fields of a text; "" if it has none.
func UnfilledIn(words string) string {
	var names []string
	for _, name := range unfilled().FindAllString(words, 100) {
		if len(names) < 8 && !slices.Contains(names, name) {
			names = append(names, name)
		}
	}
	return strings.Join(names, ", ")
}

// CheckFilled refuses a PDF or DOCX that has unfilled fields, with a [dossier.Rule] that names them. It passes other
// files, and those that it cannot read.
func CheckFilled(file []byte) error {
	var words string
	if !filetype.IsZIP(file) {
		words, _ = Words(file)
	} else if f, err := docx.Open(file); err == nil {
		if names, _ := f.Fill(nil); names != nil {
			words = "{{" + strings.Join(names, "}}{{") + "}}"
		}
	}
	return refuseUnfilled("draft_field.in_file", words)
}

// CheckFilled is [CheckFilled] for the PDF of a draft, or else for its text.
func (d Draft) CheckFilled() error {
	if len(d.PDF) > 0 {
		return CheckFilled(d.PDF)
	}
	return refuseUnfilled("draft_field.in_text", d.Text)
}

func refuseUnfilled(key, words string) error {
	names := UnfilledIn(words)
	if names == "" {
		return nil
	}
	return label.Refusal(dossier.RuleResult, key, names)
}
