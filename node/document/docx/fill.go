package docx

import (
	"bytes"
	"slices"
	"strings"

	"github.com/beevik/etree"

	"motcua/directory/lazy"
	"motcua/directory/normalize"
)

var field = lazy.Regexp(`\{\{([^{}]{1,300})\}\}`)

// Key is the form in which the names of fields are compared.
func Key(name string) string { return normalize.Fold(strings.ReplaceAll(name, "_", " ")) }

// maxFields bounds the fields of a document.
const maxFields = 1000

// Fill puts values, by the [Key] of their names, in the place of fields. It returns the names that are left.
// A name in capitals gives its value in capitals. A field that is a whole paragraph gives a paragraph for each line.
func (f *File) Fill(values map[string]string) (left []string, err error) {
	fl := filler{values: values}
	for _, root := range f.stories() {
		for _, p := range below(root, "p") {
			if err := fl.paragraph(p); err != nil {
				return nil, err
			}
		}
	}
	return fl.left, nil
}

type filler struct {
	values        map[string]string
	left          []string
	fields, bytes int // so far
}

// texts are the text elements of a paragraph, without those of its text boxes.
func texts(e *element) (out []*element) {
	for _, c := range e.ChildElements() {
		if c.Tag == "t" {
			out = append(out, c)
		} else if c.Tag != "p" {
			out = append(out, texts(c)...)
		}
	}
	return out
}

func joined(all []*element) string {
	var b strings.Builder
	for _, t := range all {
		b.WriteString(t.Text())
	}
	return b.String()
}

func (fl *filler) paragraph(p *element) error {
	all := texts(p)
	whole := joined(all)
	for _, at := range slices.Backward(field().FindAllStringSubmatchIndex(whole, maxFields+1)) {
		name := strings.TrimSpace(whole[at[2]:at[3]])
		value, known := fl.values[Key(name)]
		if name == strings.ToUpper(name) {
			value = strings.ToUpper(value)
		}
		lines := strings.Split(value, "\n")
		fl.fields, fl.bytes = fl.fields+1, fl.bytes+len(value)+len(lines)*200 // a line brings its markup
		switch {
		case fl.fields > maxFields || fl.bytes > MaxXML:
			return ErrTooLarge
		case !known:
			fl.left = append(fl.left, name)
		case at[1]-at[0] == len(whole) && value == "" && followed(p) && repeatable(p):
			p.Parent().RemoveChild(p)
		case at[1]-at[0] == len(whole) && repeatable(p):
			for _, line := range lines[:len(lines)-1] {
				again := p.Copy()
				replace(texts(again), at[0], at[1], line)
				insertBefore(p, again)
			}
			replace(all, at[0], at[1], lines[len(lines)-1])
		default:
			replace(all, at[0], at[1], strings.Join(lines, lineBreak))
		}
	}
	for _, t := range all {
		breakLines(t)
	}
	return nil
}

// followed tells whether another paragraph comes next: a cell must end with one.
func followed(p *element) bool { next := p.NextSibling(); return next != nil && next.Tag == "p" }

// repeatable tells whether a paragraph is small and has nothing that a document may have only once.
// It drops the paragraph's optional id.
func repeatable(p *element) bool {
	p.RemoveAttr("w14:paraId")
	var b bytes.Buffer
	p.WriteTo(&b, new(etree.WriteSettings))
	return b.Len() < 4<<10 && below(p, "sectPr", "drawing", "pict", "bookmarkStart", "sdt", "br") == nil
}

// lineBreak stands in a text element until breakLines makes an element of it.
const lineBreak = "\u2028"

// replace puts a value in the place of some bytes of joined texts. It gets the look of the first of them.
func replace(all []*element, from, to int, value string) {
	for _, t := range all {
		old := t.Text()
		if from < len(old) && to > 0 {
			setText(t, old[:max(from, 0)]+value+old[min(to, len(old)):])
			value = ""
		}
		from, to = from-len(old), to-len(old)
	}
}

func breakLines(t *element) {
	lines := strings.Split(t.Text(), lineBreak)
	t.SetText(lines[len(lines)-1])
	for _, line := range lines[:len(lines)-1] {
		before, br := t.Copy(), etree.NewElement("br")
		before.SetText(line)
		br.Space = t.Space
		insertBefore(t, before)
		insertBefore(t, br)
	}
}
