package pades

import (
	"fmt"
	"image"

	"motcua/node/document/layout"
	"motcua/node/document/pdf"
)

// Entry is a picture or a short text that a signature shows, such as the number that a records clerk fills in.
type Entry struct {
	Rect    pdf.Rect    // on the page
	Picture image.Image // fills Rect
	// Text has the widths of Times, and ASCII letters only. Rect is as high as the type and its descent.
	Text   string
	Italic bool
}

// descent is the part of the size of type that lies below the baseline.
const descent = 0.25

// TextEntry is a text whose baseline begins at x and y. Each of its letters is at most as wide as most, in ems.
func TextEntry(x, y, size, most float64, text string) Entry {
	width := most * size * float64(len(text))
	return Entry{Text: text, Rect: pdf.Rect{X: x, Y: y - descent*size, W: width, H: (1 + descent) * size}}
}

// appearance adds what viewers draw for the signature, on a page that is turned by some degrees.
func appearance(u *pdf.Update, o Options, degrees int) (pdf.Ref, error) {
	if o.Drawing == nil {
		return entriesForm(u, o)
	}
	from, err := pdf.Open(o.Drawing)
	if err != nil {
		return pdf.Ref{}, err
	}
	form, err := u.FormOf(from)
	if err != nil {
		return pdf.Ref{}, err
	}
	quarter := (degrees/90%4 + 4) % 4
	cos, sin := [4]int{1, 0, -1, 0}[quarter], [4]int{0, 1, 0, -1}[quarter]
	form.Dict["Matrix"] = pdf.Array{cos, sin, -sin, cos, 0, 0}
	return u.Add(form), nil
}

func entriesForm(u *pdf.Update, o Options) (pdf.Ref, error) {
	all := o.Entries
	if o.Picture != nil {
		all = []Entry{{Rect: o.Rect, Picture: o.Picture}}
	}

	var content []byte
	parts := pdf.Dict{}
	for i, e := range all {
		part, at, err := e.addTo(u)
		if err != nil {
			return pdf.Ref{}, fmt.Errorf("draw %q: %w", e.Text, err)
		}

		name := pdf.Name(fmt.Sprint("E", i))
		parts[name] = part
		x, y := at.X-o.Rect.X, at.Y-o.Rect.Y
		content = fmt.Appendf(content, "q %.2f 0 0 %.2f %.2f %.2f cm /%s Do Q\n", at.W, at.H, x, y, name)
	}

	form := pdf.Dict{
		"Type": pdf.Name("XObject"), "Subtype": pdf.Name("Form"), "BBox": pdf.Rect{W: o.Rect.W, H: o.Rect.H},
		"Resources": pdf.Dict{"XObject": parts},
	}
	return u.Add(pdf.Stream{Dict: form, Raw: content}), nil
}

// addTo adds what draws the entry, and tells where its unit square lies on the page.
func (e Entry) addTo(u *pdf.Update) (pdf.Ref, pdf.Rect, error) {
	if e.Picture != nil {
		return pdf.PictureOf(e.Picture).AddTo(u), e.Rect, nil
	}

	look := layout.Look{Size: e.Rect.H / (1 + descent), Italic: e.Italic}
	line, baseline, err := printLine(e.Text, look)
	if err != nil {
		return pdf.Ref{}, pdf.Rect{}, err
	}

	form, err := u.FormOf(line)
	return u.Add(form), pdf.Rect{X: e.Rect.X, Y: e.Rect.Y + descent*look.Size - baseline, W: 1, H: 1}, err
}

// printLine sets a text on a page of its own. So its font is embedded, as PDF/A demands.
func printLine(text string, look layout.Look) (line *pdf.File, baseline float64, err error) {
	const room = 100 // points to spare

	text = layout.Printable(text)
	paragraph := layout.Paragraph{Spans: []layout.Span{{Text: text, Look: look}}, Size: look.Size}
	page := layout.Document{
		Width:  look.Width(text) + room,
		Height: 2*look.Size + room,
		Parts:  []layout.Part{{Paragraph: paragraph}},
	}
	file, err := page.PDF()
	if err != nil {
		return nil, 0, err
	}

	if line, err = pdf.Open(file); err != nil {
		return nil, 0, err
	}
	pages, err := line.Pages()
	if err != nil {
		return nil, 0, err
	}

	letters, err := line.Letters(pages[0])
	if len(letters) > 0 {
		baseline = letters[0].Y
	}
	return line, baseline, err
}
