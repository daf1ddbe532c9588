package layout

import (
	_ "embed"
	"fmt"
	"strings"
	"sync"
	"unicode"

	"golang.org/x/image/font/sfnt"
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

// font is a face as it was read from its file.
type font struct {
	trueType
	characters *[lastCharacter + 1]character
}

// lastCharacter is the highest that font/make.py keeps.
const lastCharacter = '□'

// character is zero where the font lacks it. Its width is in thousandths of the size, as the PDF states it.
type character struct{ glyph, width uint16 }

var fonts = sync.OnceValue(func() *[3]font { return &[3]font{regular.read(), bold.read(), italic.read()} })

func (f face) font() font { return fonts()[f] }

func (f face) read() font {
	parsed, err := sfnt.Parse(f.file())
	if err != nil {
		panic(err) // embedded files: a fault shows in every test
	}
	out := font{readTrueType(f.file()), new([lastCharacter + 1]character)}
	for r := range out.characters {
		if glyph, _ := parsed.GlyphIndex(nil, rune(r)); glyph != 0 {
			advance, _ := out.metrics(uint16(glyph))
			out.characters[r] = character{uint16(glyph), uint16(out.length("hmtx", advance))}
		}
	}
	return out
}

func (f font) of(r rune) character {
	if r > lastCharacter {
		return character{}
	}
	return f.characters[r]
}

func (f face) has(r rune) bool { return f.font().of(r).glyph != 0 }

// width is that of a printable text, in points.
func (f face) width(s string, size float64) float64 {
	sum, font := 0, f.font()
	for _, r := range s {
		sum += int(font.of(r).width)
	}
	return float64(sum) * size / 1000
}

// printable puts its number in the place of each character that the face lacks.
func (f face) printable(s string) string {
	var b strings.Builder
	for _, r := range s {
		if f.has(r) {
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
