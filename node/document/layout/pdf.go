package layout

import (
	"fmt"
	"strconv"
	"time"

	"motcua/directory"
	"motcua/node/document/pdf"
	"motcua/node/document/qrcode"
)

// PDF writes a sheet for a paper. The text of its QR code is also the subject of the file, where programs find it.
// It fails if that text is longer than a code can hold.
func PDF(s Sheet, p Paper) (_ []byte, err error) {
	var code *qrcode.Code
	if s.QR != "" {
		if code, err = qrcode.Encode(s.QR); err != nil {
			return nil, fmt.Errorf("print sheet: %w", err)
		}
	}
	l, pages := lay(s, code, p)
	if l.roll && len(pages) == 1 {
		l.height = max(pages[0].height+l.bottom, l.width) // a page wider than high would be turned by the driver
	}
	w := newWriter()
	w.file.Info = pdf.Dict{
		"Title": pdf.Text(clean(s.Title)), "Author": pdf.Text(clean(s.Issuer)), "Subject": pdf.Text(s.QR),
		"Producer": pdf.Text("motcua"), "CreationDate": pdf.Date(time.Unix(s.At, 0).In(directory.Zone)),
	}
	for _, page := range pages {
		if err := w.addPage(l.width, l.height, page.marks); err != nil {
			return nil, fmt.Errorf("print sheet: %w", err)
		}
	}
	return w.bytes(), nil
}

// writer makes a PDF of pages of marks. Its pages share their fonts and pictures.
type writer struct {
	file     *pdf.Binder
	pages    []pdf.Dict
	used     [3]subset          // by face
	pictures map[string]pdf.Ref // by their files
	images   pdf.Dict           // by the names that pages use

	// Of the page at hand. Marks are measured from its top, and a PDF measures from the bottom.
	content []byte
	height  float64
	setting setting
}

// setting is how text is set. It holds until a page names another.
type setting struct {
	face        face
	size, pitch float64
}

func newWriter() *writer {
	return &writer{file: pdf.NewBinder(), pictures: map[string]pdf.Ref{}, images: pdf.Dict{}}
}

func (w *writer) addPage(width, height float64, marks []mark) error {
	w.content, w.height, w.setting = w.content[:0], height, setting{size: -1}
	for _, m := range marks {
		if err := w.draw(m); err != nil {
			return err
		}
	}
	content := w.file.Add(pdf.Deflate(pdf.Dict{}, w.content))
	w.pages = append(w.pages, pdf.Dict{"MediaBox": pdf.Rect{W: width, H: height}, "Contents": content})
	return nil
}

// bytes ends the file. Only then is it known which characters the fonts need.
func (w *writer) bytes() []byte {
	fonts := pdf.Dict{}
	for f, used := range w.used {
		if len(used.letters) > 0 {
			fonts[pdf.Name(fmt.Sprint("F", f))] = used.embed(w.file, face(f))
		}
	}
	resources := w.file.Add(pdf.Dict{"Font": fonts, "XObject": w.images})
	for _, page := range w.pages {
		page["Resources"] = resources
		w.file.AddPage(page)
	}
	return w.file.Bytes()
}

func (w *writer) draw(m mark) (err error) {
	switch {
	case m.code != nil:
		w.place(w.file.Add(codeImage(m.code)), m)
	case m.picture != nil:
		image, ok := w.pictures[string(m.picture.File)]
		if !ok {
			image, err = m.picture.embed(w.file)
			w.pictures[string(m.picture.File)] = image
		}
		w.place(image, m)
	case m.text == "":
		w.do("re f", m.x, w.height-m.y-m.h, m.w, m.h)
	default:
		if s := (setting{m.face, m.size, m.pitch}); s != w.setting {
			w.content, w.setting = fmt.Appendf(w.content, "/F%d %.3f Tf %.3f Tc\n", s.face, s.size, s.pitch), s
		}
		w.write(m)
	}
	return err
}

// do writes operators behind their operands (ISO 32000-1, annex A).
func (w *writer) do(operators string, operands ...float64) {
	for _, x := range operands {
		w.content = append(strconv.AppendFloat(w.content, x, 'f', 2, 64), ' ')
	}
	w.content = append(append(w.content, operators...), '\n')
}

func (w *writer) place(image pdf.Ref, m mark) {
	name := fmt.Sprint("I", image.Number)
	w.images[pdf.Name(name)] = image
	w.do("q")
	w.do("cm /"+name+" Do Q", m.w, 0, 0, m.h, m.x, w.height-m.y-m.h)
}

// show writes a text where a mark begins.
func (w *writer) show(text string, m mark) {
	w.do("BT")
	w.do("Td", m.x, w.height-m.y)
	w.content = w.used[m.face].appendText(w.content, text)
	w.do("Tj ET")
}

type point struct{ x, y float64 }

func (w *writer) fill(outline []point) {
	w.do("m", outline[0].x, w.height-outline[0].y)
	for _, p := range outline[1:] {
		w.do("l", p.x, w.height-p.y)
	}
	w.do("f")
}
