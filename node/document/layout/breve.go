package layout

import (
	"math"
	"strings"
	"unicode"
	"unicode/utf8"

	"golang.org/x/text/unicode/norm"
)

// Unicode has no single characters for the short vowels ơ̆, ư̆, ê̆, ô̆ and â̆ of the highland languages, and a PDF
// viewer does not place a mark on its letter: the breve of ê̆ would touch the circumflex and read as ễ. A character
// that is moved to its place breaks the word when it is copied out. So the character stays where it is, unseen, and
// the breve is drawn as a shape.

const breve = "\u0306"

// The measures of the font, as parts of its size.
const (
	breveTop    = 0.683 // above the baseline, on a small letter
	breveRadius = 0.14
	capitalRise = 0.163 // from the marks of small letters to those of capitals
	markRise    = 0.175 // from one mark to the next above it
	italicSlant = 0.29
	italicAxis  = 0.37 // the height at which an italic letter is in the middle of its width
)

// write writes a text in the font that is set.
func (w *writer) write(m mark) {
	for m.text != "" {
		before, rest, found := strings.Cut(m.text, breve)
		if w.show(before, m); !found {
			return
		}
		m.x += m.widthOf(before)
		letter, _ := utf8.DecodeLastRuneInString(before)
		w.fill(m.breveOver(letter))
		w.do("q 0 0 0.1 0.1 re W n") // nothing is seen outside this corner
		w.show(breve, m)
		w.do("Q")
		m.text, m.x = rest, m.x+m.pitch
	}
}

// breveOver is the outline of the breve of a letter that ends where the mark begins.
func (m mark) breveOver(letter rune) (outline []point) {
	parts, top := []rune(norm.NFD.String(string(letter))), breveTop
	if unicode.IsUpper(letter) {
		top += capitalRise
	}
	for _, r := range parts[1:] {
		if r != '\u031b' && r != '\u0323' { // the horn stands beside the letter, and the dot below it
			top += markRise
		}
	}
	middle := m.face.width(string(parts[0]), 1)/2 - m.face.width(string(letter), 1)
	arc := func(across, down float64) { // half an ellipse; a negative width runs the other way
		const steps = 12
		for i := range steps + 1 {
			sin, cos := math.Sincos(math.Pi * float64(i) / steps)
			x, y := middle+across*cos, top-down*sin
			if m.face == italic {
				x += italicSlant * (y - italicAxis)
			}
			outline = append(outline, point{m.x - m.pitch + x*m.size, m.y - y*m.size})
		}
	}
	thickness := 0.06
	if m.face == bold {
		thickness = 0.08
	}
	arc(breveRadius, breveRadius)
	arc(thickness/2-breveRadius, breveRadius-thickness)
	return outline
}
