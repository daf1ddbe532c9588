package layout

import (
	"fmt"
	"slices"
	"strings"

	"motcua/node/document/qrcode"
)

// layout is a sheet on one paper, in one size of type.
type layout struct {
	Sheet
	code                       *qrcode.Code // nil for none
	roll                       bool
	width, height, top, bottom float64
	body                       frame
}

// The side of a QR code's module: whole dots of a printer with 300 dpi, and of a receipt printer with 203.
const (
	moduleA4   = 6 * 72 / 300.0
	moduleRoll = 5 * 72 / 203.0
)

// lay chooses the size of type, and returns the pages.
func lay(s Sheet, code *qrcode.Code, p Paper) (layout, []strip) {
	l := layout{Sheet: s, code: code, width: 210 * mm, height: 297 * mm, top: 12 * mm, bottom: 15 * mm}
	if p == Roll {
		l.roll, l.width, l.height, l.top, l.bottom = true, 80*mm, 3000*mm, 4*mm, 10*mm
		l.body = frame{x: 4.5 * mm, width: 71 * mm, size: 10}
		return l, l.pages()
	}
	l.body = frame{x: 25 * mm, width: 170 * mm, size: 10}
	if s.Wide {
		l.width, l.height, l.body.x, l.body.width = l.height, l.width, 15*mm, 267*mm
	}
	fewest := len(l.pages())
	if fewest > 2 { // more than both sides of a sheet
		l.body.size = 12
		return l, l.pages()
	}
	for l.body.size = 13; ; l.body.size -= 0.5 {
		if pages := l.pages(); len(pages) <= fewest {
			return l, pages
		}
	}
}

// pages breaks the sheet into pages, and numbers them if there are several.
func (l layout) pages() []strip {
	all, pages := l.strips(), []strip{gap(l.top)}
	for i, s := range all {
		if at := pages[len(pages)-1].height; at > l.top && at+l.together(all[i:]) > l.height-l.bottom {
			pages = append(pages, gap(l.bottom))
			if s.head != nil {
				pages[len(pages)-1].add(*s.head)
			}
		}
		pages[len(pages)-1].add(s)
	}
	for i := 0; len(pages) > 1 && !l.roll && i < len(pages); i++ {
		number := l.body.sized(9).aligned(Right).set(run{regular, fmt.Sprintf("%s (%d/%d)", l.Number, i+1, len(pages))})
		pages[i].put(l.height-l.bottom+2*mm, stack(number...))
	}
	return pages
}

// together is the height of the first strip and those that stay with it. Too many are not kept together.
func (l layout) together(all []strip) (height float64) {
	for _, s := range all {
		if height += s.height; height > l.height*0.6 {
			return all[0].height
		}
		if !s.keep {
			break
		}
	}
	return height
}

func (l layout) strips() []strip {
	size, middle := l.body.size, l.body.aligned(Centre)
	out := slices.Concat([]strip{l.head(), gap(size * 0.6)},
		middle.sized(size+1).balanced(run{bold, strings.ToUpper(l.Title)}),
		middle.set(run{bold, l.Subtitle}), []strip{gap(size * 0.6)}, l.blocks())
	end := len(out) - 3 // the last line, with the gaps around it
	if len(l.Signs) > 0 {
		out = append(out, l.signs())
	}
	if len(l.Notes) > 0 {
		out = append(out, gap(size*0.6), l.body.rule(l.body.width))
		out = append(out, l.body.sized(max(size-3, 8.5)).set(run{regular, strings.Join(l.Notes, "\n")})...)
	}
	for i := end; i < len(out); i++ {
		out[i].keep = true
	}
	return out
}

// head is all above the title: the code, the issuer and the nation.
func (l layout) head() strip {
	s := stack(l.body.sized(8.5).aligned(Right).set(run{italic, l.Form})...)
	s.add(gap(2 * mm))
	if l.roll {
		f := l.body.aligned(Centre).sized(9)
		s.add(l.nation(f), l.issuer(f), l.place(f), gap(3*mm), l.qr(f, moduleRoll))
		return s
	}
	const edge, nationWidth = 14 * mm, 86 * mm
	f, y := frame{x: edge, width: l.width - edge - 13*mm, size: 11, align: Centre}, s.height
	if l.code != nil {
		side := max(25*mm, float64(l.code.Size)*moduleA4)
		s.put(y, l.qr(f.part(0, side), side/float64(l.code.Size)))
		f = f.part(side+3*mm, f.width-side-3*mm)
	}
	right := l.body.aligned(Centre).sized(11)
	if l.Issuer != "" {
		s.put(y, l.issuer(f.part(0, min(f.width-nationWidth-mm, 100*mm))))
		right = f.part(f.width-nationWidth, nationWidth)
	}
	s.put(y, stack(l.nation(right), l.place(right)))
	return s
}

func (l layout) issuer(f frame) (s strip) {
	s.add(f.balanced(run{regular, strings.ToUpper(l.Above)})...)
	if l.Issuer != "" {
		s.add(f.balanced(run{bold, strings.ToUpper(l.Issuer)})...)
		s.add(f.rule(22 * mm))
	}
	s.add(f.set(run{regular, l.Number})...)
	return s
}

func (l layout) nation(f frame) strip {
	s := stack(f.set(run{bold, strings.ToUpper(l.Nation)})...)
	if l.Motto != "" {
		s.add(f.sized(f.size + 1).set(run{bold, l.Motto})...)
		s.add(f.rule(min(f.width, bold.width(l.Motto, f.size+1))), gap(mm))
	}
	return s
}

func (l layout) place(f frame) strip {
	return stack(f.sized(f.size + 1).balanced(run{italic, l.Place})...)
}

// qr draws the QR code in the middle of a frame, with its caption below its quiet zone.
func (l layout) qr(f frame, module float64) (s strip) {
	if l.code == nil {
		return s
	}
	n := l.code.Size
	module = min(module, f.width/float64(n))
	side := float64(n) * module
	s.marks = []mark{{x: f.x + (f.width-side)/2, w: side, h: side, code: l.code}}
	s.height = float64(n+4) * module
	s.add(f.sized(8).set(run{regular, l.Caption})...)
	return s
}

func (l layout) blocks() (out []strip) {
	between := gap((l.body.size - 8) * 0.7)
	for i := 0; i < len(l.Blocks); i++ {
		b := l.Blocks[i]
		if both, ok := l.pair(l.Blocks[i:]); ok {
			out = append(out, both, between)
			i++
			continue
		}
		lines := append(l.block(l.body, b), between)
		if b.Table != nil {
			for i := range lines {
				lines[i].keep = true
			}
			lines = append(append(lines, l.table(b.Table)...), gap(l.body.size/2))
		}
		out = append(out, lines...)
	}
	return out
}

// pair sets the first two blocks in one line, if they are meant to share it and fit.
func (l layout) pair(bs []Block) (strip, bool) {
	if l.roll || len(bs) < 2 || !bs[1].Beside || bs[0].Table != nil || bs[1].Table != nil {
		return strip{}, false
	}
	half := l.body.width / 2
	a, b := l.block(l.body.part(0, half-3*mm), bs[0]), l.block(l.body.part(half, half), bs[1])
	if len(a) != 1 || len(b) != 1 {
		return strip{}, false
	}
	a[0].put(0, b[0])
	return a[0], true
}

func (l layout) block(f frame, b Block) []strip {
	switch {
	case b.Centre:
		f.align = Centre
	case l.roll:
	case b.Label == "":
		f.align, f.indent = justify, 10*mm
	default:
		f.align = justify
	}
	value := run{regular, b.Text}
	if b.Bold {
		value.face = bold
	}
	return f.set(run{regular, b.lead()}, value)
}

// signs are the roles in one row and the names in another, with room for a pen between.
func (l layout) signs() strip {
	var roles, names strip
	f, columns := l.body.aligned(Centre).sized(l.body.size-1), max(len(l.Signs), 2)
	if l.roll {
		f.size, columns = 8, len(l.Signs)
	}
	width := f.width / float64(columns)
	for i, s := range l.Signs {
		in := f.part(float64(columns-len(l.Signs)+i)*width+mm/2, width-mm)
		roles.put(0, stack(append(in.balanced(run{bold, strings.ToUpper(s.Role)}), in.set(run{italic, s.Hint})...)...))
		names.put(0, in.sized(f.size+1).name(s.Name))
	}
	names.height = max(names.height, l.body.size)
	room := l.body.size * 4
	if l.Sealed {
		room = 32 * mm
	}
	return stack(gap(l.body.size/2), roles, gap(room), names)
}

// name sets a signer's name in one line if smaller type allows it: a digital signature finds its place by that line.
func (f frame) name(s string) strip {
	for f.size > 9 && len(f.set(run{bold, s})) > 1 {
		f.size -= 0.5
	}
	return stack(f.set(run{bold, s})...)
}
