package scan

import (
	"image"
	"math"

	"motcua/node/document/pdf"
)

func (d *Document) readPDF() error {
	pages, err := pdf.Inspect(d.bytes)
	if err == nil {
		d.pdf, d.pdfPages, err = pdf.View(d.bytes, d.budget.PDFMeter(d.bytes))
	}
	if err != nil {
		d.unread = pages
	}
	return refusalOf(err)
}

// graphics is as much of the graphics state (ISO 32000-1, 8.4) as tells where a picture lies.
type graphics struct {
	a, b, c, d float64 // the transformation, without its shift
	hiddenText bool
}

// pageWalk follows the content of a page until it meets anything visible beside one picture.
type pageWalk struct {
	f       *pdf.File
	now     graphics
	saved   []graphics
	picture pdf.Stream
	place   graphics
	other   bool
}

// maxSaved bounds how deep graphics states and forms are nested.
const maxSaved = 32

func (w *pageWalk) walk(contents, resources pdf.Object, depth int) {
	err := w.f.EachOperator(contents, func(op pdf.Keyword, operands pdf.Array) bool {
		switch last := len(w.saved) - 1; op {
		case "q":
			w.saved, w.other = append(w.saved, w.now), last > maxSaved
		case "Q":
			if last >= 0 {
				w.now, w.saved = w.saved[last], w.saved[:last]
			}
		case "cm":
			w.transform(operands)
		case "Tr":
			w.now.hiddenText = len(operands) == 1 && w.f.Int(operands[0]) == 3
		case "Tj", "TJ", "'", `"`:
			w.other = !w.now.hiddenText
		case "S", "s", "f", "F", "f*", "B", "B*", "b", "b*", "sh", "BI":
			w.other = true
		case "Do":
			name := w.f.Name(append(operands, nil)[0])
			w.object(w.f.Dict(w.f.Dict(resources)["XObject"])[name], depth)
		}
		return !w.other
	})
	w.other = w.other || err != nil
}

func (w *pageWalk) transform(m pdf.Array) {
	if g := w.now; len(m) == 6 {
		a, b, c, d := w.f.Number(m[0]), w.f.Number(m[1]), w.f.Number(m[2]), w.f.Number(m[3])
		w.now = graphics{a*g.a + b*g.c, a*g.b + b*g.d, c*g.a + d*g.c, c*g.b + d*g.d, g.hiddenText}
	}
}

func (w *pageWalk) object(o pdf.Object, depth int) {
	s, _ := w.f.Resolve(o).(pdf.Stream)
	switch kind := w.f.Name(s.Dict["Subtype"]); {
	case kind == "Image" && w.picture.Dict == nil:
		w.picture, w.place = s, w.now
	case kind == "Form" && depth < maxSaved:
		before := w.now
		w.transform(w.f.Array(s.Dict["Matrix"]))
		w.walk(s, s.Dict["Resources"], depth+1)
		w.now = before
	default:
		w.other = true
	}
}

func (g graphics) pose() pose {
	p := pose{mirrored: g.a*g.d < g.b*g.c}
	if p.mirrored {
		g.a, g.b = -g.a, -g.b
	}
	return p.turned(int(math.Round(math.Atan2(-g.b, g.a) / (math.Pi / 2))))
}

// pointsPerInch are the units of a PDF.
const pointsPerInch = 72

// pdfPicture finds the picture that is all that a page shows. A stamp or a note above it must not go unseen.
func (d *Document) pdfPicture(page int) (picture, error) {
	if d.pdf == nil {
		return picture{}, ErrNotPicture
	}
	// It is opened anew: the reader bounds the work on a file, and one picture may take much of it.
	f, _, err := pdf.View(d.bytes, d.budget.PDFMeter(d.bytes))
	if err != nil {
		return picture{}, err
	}
	dict, w := d.pdfPages[page].Dict, pageWalk{f: f, now: graphics{a: 1, d: 1}}
	w.walk(dict["Contents"], dict["Resources"], 0)
	for _, a := range f.Array(dict["Annots"]) {
		r := f.Rect(f.Dict(a)["Rect"])
		w.other = w.other || !d.withoutNotes && r.W*r.H > 0 && f.Name(f.Dict(a)["Subtype"]) != "Link"
	}
	switch {
	case w.other:
		return picture{}, ErrNotPicture
	case w.picture.Dict == nil:
		return emptyPage(), nil
	}
	p, err := pdfImage(f, w.picture)
	x := float64(p.w) / math.Hypot(w.place.a, w.place.b)
	y := float64(p.h) / math.Hypot(w.place.c, w.place.d)
	if err == nil && !(x < 1.25*y && y < 1.25*x) { // it is stretched, like a fax
		err = ErrNotPicture
	}
	p.dpiX, p.dpiY, p.pose = 0, 0, w.place.pose().turned(f.Int(dict["Rotate"])/90)
	p.setDensity(x, y, pointsPerInch)
	return p, err
}

func emptyPage() picture {
	const w, h = 827, 1169 // A4 at 100 dpi
	decode := func(*Budget) (image.Image, error) { return image.NewRGBA(image.Rect(0, 0, w, h)), nil }
	return picture{w: w, h: h, decode: decode}
}
