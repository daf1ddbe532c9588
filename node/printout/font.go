package printout

import (
	_ "embed"
	"fmt"
	"strings"
	"sync"
	"unicode"

	"github.com/signintech/gopdf"
	"github.com/signintech/gopdf/fontmaker/core"
	"golang.org/x/text/unicode/norm"
)

var (
	//go:embed font/regular.ttf
	regularFile []byte
	//go:embed font/bold.ttf
	boldFile []byte
	//go:embed font/italic.ttf
	italicFile []byte
)

type face uint8

const (
	regular face = iota
	bold
	italic
)

func (f face) file() []byte { return [...][]byte{regularFile, boldFile, italicFile}[f] }

// Fonts are the TrueType files of the font, for those who draw text into a picture. Do not change them.
func Fonts() (regular, bold, italic []byte) { return regularFile, boldFile, italicFile }

func (f face) name() string {
	return [...]string{"MotcuaSerif", "MotcuaSerif-Bold", "MotcuaSerif-Italic"}[f]
}

// fonts are the faces, parsed once. Each PDF notes the characters that it uses in a copy of its own.
var fonts = sync.OnceValue(func() *gopdf.FontContainer {
	all := new(gopdf.FontContainer)
	for _, f := range []face{regular, bold, italic} {
		if err := all.AddTTFFontData(f.name(), f.file()); err != nil {
			panic(err) // embedded files: a fault shows in every test
		}
	}
	return all
})

// advances are the widths of the characters of each face, in thousandths of the size, as the PDF states them.
var advances = sync.OnceValue(func() (out [3]map[rune]uint) {
	for f := range out {
		var p core.TTFParser
		if err := p.ParseFontData(face(f).file()); err != nil {
			panic(err) // embedded files: a fault shows in every test
		}
		out[f] = map[rune]uint{}
		for r, glyph := range p.Chars() {
			out[f][rune(r)] = p.Widths()[glyph] * 1000 / p.UnitsPerEm()
		}
	}
	return out
})

// width is that of a printable text, in points.
func (f face) width(s string, size float64) float64 {
	var sum uint
	of := advances()[f]
	for _, r := range s {
		sum += of[r]
	}
	return float64(sum) * size / 1000
}

// printable puts its number in the place of each character that the face lacks.
func (f face) printable(s string) string {
	var b strings.Builder
	for _, r := range s {
		if _, ok := advances()[f][r]; ok {
			b.WriteRune(r)
		} else {
			fmt.Fprintf(&b, "[%U]", r)
		}
	}
	return b.String()
}

// clean is a text in NFC, without the characters that nobody sees.
func clean(s string) string {
	return norm.NFC.String(strings.Map(func(r rune) rune {
		if !unicode.IsSpace(r) && unicode.In(r, unicode.Cc, unicode.Cf, unicode.Variation_Selector) {
			return -1
		}
		return r
	}, s))
}
