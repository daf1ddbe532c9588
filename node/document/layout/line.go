package layout

import (
	"strings"

	"motcua/node/document/qrcode"
)

// Lengths are in points, from the top left.
const (
	mm       = 72 / 25.4
	leading  = 1.22 // of the size: Ỗ and ặ of two lines do not touch
	hairline = 0.5
)

// mark is a text on its baseline, a QR code, or else a black box.
type mark struct {
	x, y, w, h float64
	text       string
	face       face
	size       float64
	pitch      float64 // added to the width of each character
	code       *qrcode.Code
	picture    *Picture
	fixed      bool // y is measured from the top of the page, wherever its strip goes
}

func (m mark) widthOf(text string) float64 {
	return m.face.width(text, m.size) + m.pitch*float64(len([]rune(text)))
}

// strip is a part of the sheet that no page break divides, unless it is a row.
type strip struct {
	height float64
	marks  []mark
	keep   bool      // on one page with the next
	head   *strip    // stands before it, where it begins a page
	row    *tableRow // of a [Document]: it is drawn when the strip is put somewhere
}

func (s strip) blank() bool { return len(s.marks) == 0 && (s.row == nil || s.row.blank()) }

// put lays another strip over this one, y below its top.
func (s *strip) put(y float64, other strip) {
	if other.row != nil {
		other.marks = other.row.marks(other.height)
	}
	s.marks = append(s.marks, moved(other.marks, 0, y)...)
	s.height = max(s.height, y+other.height)
}

// add puts strips below what is there.
func (s *strip) add(below ...strip) {
	for _, b := range below {
		s.put(s.height, b)
	}
}

func stack(all ...strip) (s strip) {
	s.add(all...)
	return s
}

func gap(height float64) strip { return strip{height: height} }

// run is text in one face.
type run struct {
	face face
	text string
}

// frame is the room between two margins, and how text is set in it.
type frame struct {
	x, width, size float64
	align          Align
	indent         float64 // of the first line of each paragraph
}

func (f frame) sized(size float64) frame { f.size = size; return f }
func (f frame) aligned(a Align) frame    { f.align = a; return f }

// part is a narrower frame that begins at a distance from the left margin.
func (f frame) part(from, width float64) frame {
	f.x, f.width = f.x+from, width
	return f
}

// rule is a line in the middle of the frame.
func (f frame) rule(width float64) strip {
	return strip{height: 6, marks: []mark{{x: f.x + (f.width-width)/2, y: 1.5, w: width, h: hairline}}}
}

// set breaks text into lines.
func (f frame) set(runs ...run) (lines []strip) {
	for _, words := range f.paragraphs(runs) {
		for in := f.part(f.indent, f.width-f.indent); len(words) > 0; in = f {
			n, width := in.fitting(words)
			lines = append(lines, in.line(words[:n], in.width-width, n == len(words)))
			words = words[n:]
		}
	}
	return lines
}

// balanced sets a heading in lines of about one length, so that no word stands alone in the last.
func (f frame) balanced(r run) []strip {
	lines := f.set(r)
	for len(lines) > 1 && f.width > 10*f.size {
		f = f.part(2, f.width-4)
		narrower := f.set(r)
		if len(narrower) > len(lines) {
			break
		}
		lines = narrower
	}
	return lines
}

// paragraphs are the words between the line breaks of a text. Each fits a line.
func (f frame) paragraphs(runs []run) [][]run {
	out := [][]run{nil}
	for _, r := range runs {
		for i, p := range strings.Split(clean(r.text), "\n") {
			if i > 0 {
				out = append(out, nil)
			}
			for w := range strings.FieldsSeq(p) {
				out[len(out)-1] = append(out[len(out)-1], f.pieces(r.face, r.face.printable(w))...)
			}
		}
	}
	return out
}

// pieces breaks a word that is wider than the frame.
func (f frame) pieces(in face, word string) (out []run) {
	from, used := 0, 0.0
	for i, r := range word {
		w := in.width(string(r), f.size)
		if used += w; used > f.width-f.indent && i > from {
			out, from, used = append(out, run{in, word[from:i]}), i, w
		}
	}
	return append(out, run{in, word[from:]})
}

func (f frame) space() float64 { return regular.width(" ", f.size) }

// fitting counts the words that fit a line, at least one, and measures them.
func (f frame) fitting(words []run) (n int, width float64) {
	for width = -f.space(); n < len(words); n++ {
		next := width + f.space() + words[n].face.width(words[n].text, f.size)
		if next > f.width && n > 0 {
			break
		}
		width = next
	}
	return n, width
}

// line places words that leave so much room.
func (f frame) line(words []run, room float64, last bool) strip {
	x, stretch := f.x, 0.0
	switch gaps := float64(len(words) - 1); {
	case f.align == Centre:
		x += room / 2
	case f.align == Right:
		x += room
	case f.align == justify && !last && gaps > 0 && room < gaps*f.space():
		stretch = room / gaps
	}
	s := strip{height: f.size * leading}
	for i, w := range words {
		if i < len(words)-1 {
			w.text += " "
		}
		if i > 0 && stretch == 0 && words[i-1].face == w.face {
			s.marks[len(s.marks)-1].text += w.text
		} else {
			s.marks = append(s.marks, mark{x: x, y: f.size * 0.96, text: w.text, face: w.face, size: f.size})
		}
		x += w.face.width(w.text, f.size) + stretch
	}
	return s
}
