package pades

import (
	"fmt"
	"image"

	"motcua/node/pdf"
)

// Entry is a picture or a short text that a signature shows, such as the number that a records clerk fills in.
type Entry struct {
	Rect    pdf.Rect    // on the page
	Picture image.Image // fills Rect
	// Text is set in Times, and has ASCII letters only. Rect is as high as the type and its descent.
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
		return entriesForm(u, o), nil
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

func entriesForm(u *pdf.Update, o Options) pdf.Ref {
	form := pdf.Stream{Dict: pdf.Dict{
		"Type": pdf.Name("XObject"), "Subtype": pdf.Name("Form"), "BBox": pdf.Rect{W: o.Rect.W, H: o.Rect.H},
	}}
	all := o.Entries
	if o.Picture != nil {
		all = []Entry{{Rect: o.Rect, Picture: o.Picture}}
	}
	pictures, fonts := pdf.Dict{}, pdf.Dict{}
	for i, e := range all {
		x, y, name := e.Rect.X-o.Rect.X, e.Rect.Y-o.Rect.Y, pdf.Name(fmt.Sprint("E", i))
		if e.Picture != nil {
			pictures[name] = pdf.PictureOf(e.Picture).AddTo(u)
			form.Raw = fmt.Appendf(form.Raw, "q %.2f 0 0 %.2f %.2f %.2f cm /%s Do Q\n", e.Rect.W, e.Rect.H, x, y, name)
			continue
		}
		face, size := pdf.Name("Times-Roman"), e.Rect.H/(1+descent)
		if e.Italic {
			face = "Times-Italic"
		}
		fonts[name] = u.Add(pdf.Dict{"Type": pdf.Name("Font"), "Subtype": pdf.Name("Type1"), "BaseFont": face})
		form.Raw = fmt.Appendf(form.Raw, "BT /%s %.2f Tf %.2f %.2f Td <%x> Tj ET\n", name, size, x, y+descent*size, e.Text)
	}
	if len(all) > 0 {
		form.Dict["Resources"] = pdf.Dict{"XObject": pictures, "Font": fonts}
	}
	return u.Add(form)
}
