package specimen

import (
	"errors"
	"image"
	"image/draw"
	"strings"

	"golang.org/x/image/font"
	"golang.org/x/image/font/opentype"
	"golang.org/x/image/math/fixed"

	"motcua/node/document/layout"
)

// face is a font at one size. It draws each character once.
type face struct {
	font.Face
	glyphs map[rune]glyph
}

type glyph struct {
	mask    *image.Alpha
	advance fixed.Int26_6
}

// loadFaces returns the face of the watermark, which is needed only once.
func (s *Scanner) loadFaces() (watermark *face, err error) {
	load := func(file []byte, pixels float64) *face {
		f := &face{glyphs: map[rune]glyph{}}
		parsed, fault := opentype.Parse(file)
		if fault == nil {
			f.Face, fault = opentype.NewFace(parsed, &opentype.FaceOptions{Size: pixels, DPI: 72})
		}
		err = errors.Join(err, fault)
		return f
	}
	regular, bold, italic := layout.Fonts()
	s.text, s.small, s.italic = load(regular, 20), load(regular, 16), load(italic, 19)
	s.bold, s.title, watermark = load(bold, 18), load(bold, 30), load(bold, 170)
	return watermark, err
}

func (f *face) glyph(r rune) glyph {
	g, ok := f.glyphs[r]
	if !ok {
		area, mask, from, advance, drawn := f.Glyph(fixed.Point26_6{}, r)
		if g = (glyph{image.NewAlpha(area), advance}); drawn {
			draw.Draw(g.mask, area, mask, from, draw.Src)
		}
		f.glyphs[r] = g
	}
	return g
}

func (f *face) width(text string) int {
	var sum fixed.Int26_6
	for _, r := range text {
		sum += f.glyph(r).advance
	}
	return sum.Round()
}

// wrap breaks a text between words. It returns at least one line.
func (f *face) wrap(text string, room int) (lines []string) {
	line := ""
	for word := range strings.FieldsSeq(text) {
		longer := strings.TrimPrefix(line+" "+word, " ")
		if line != "" && f.width(longer) > room {
			lines, longer = append(lines, line), word
		}
		line = longer
	}
	return append(lines, line)
}

// write sets a text on a baseline, and returns where it ends.
func (p page) write(f *face, in ink, x, y int, text string) int {
	at := fixed.I(x)
	for _, r := range text {
		g := f.glyph(r)
		p.stamp(in, g.mask, at.Round(), y)
		at += g.advance
	}
	return at.Round()
}

func (p page) centred(f *face, in ink, x, y int, text string) {
	p.write(f, in, x-f.width(text)/2, y, text)
}
