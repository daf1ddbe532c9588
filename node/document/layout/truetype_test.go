package layout

import (
	"maps"
	"slices"
	"testing"
	"unicode"

	xfont "golang.org/x/image/font"
	"golang.org/x/image/font/sfnt"
	"golang.org/x/image/math/fixed"
)

func parsed(t *testing.T, file []byte) *sfnt.Font {
	t.Helper()
	f, err := sfnt.Parse(file)
	if err != nil {
		t.Fatal(err)
	}
	return f
}

// drawn is a glyph as another reader of fonts sees it.
func drawn(t *testing.T, f *sfnt.Font, glyph sfnt.GlyphIndex) (sfnt.Segments, fixed.Int26_6) {
	t.Helper()
	outline, err := f.LoadGlyph(nil, glyph, fixed.I(1000), nil)
	advance, errAdvance := f.GlyphAdvance(nil, glyph, fixed.I(1000), xfont.HintingNone)
	if err != nil || errAdvance != nil {
		t.Fatal(glyph, err, errAdvance)
	}
	return outline, advance
}

func TestEveryCharacterKeepsItsShapeInASubset(t *testing.T) {
	for _, f := range []face{regular, bold, italic} {
		whole := parsed(t, f.file())
		for r := range rune(unicode.ReplacementChar + 1) {
			glyph, _ := whole.GlyphIndex(nil, r)
			if f.has(r) != (glyph != 0) {
				t.Fatalf("%s: %U has the glyph %d in the file", f.name(), r, glyph)
			}
			if glyph == 0 {
				continue
			}
			tables := f.font().only([]uint16{0, f.font().of('ệ').glyph, f.font().of(r).glyph})
			if sum := checksum(tables.file()); sum != 0xb1b0afba {
				t.Fatalf("%s: %U: the file's sum is %x", f.name(), r, sum)
			}
			all := maps.Clone(f.font().trueType) // that reader needs more tables than a PDF does
			maps.Copy(all, tables)
			got, gotAdvance := drawn(t, parsed(t, all.file()), 2)
			if want, advance := drawn(t, whole, glyph); !slices.Equal(got, want) || gotAdvance != advance {
				t.Fatalf("%s: %#U has changed", f.name(), r)
			}
		}
	}
}

// A subset leaves the programs of hints behind, which glyphs would call.
func TestTheFontsHaveNoHints(t *testing.T) {
	for _, f := range fonts() {
		if f.trueType["fpgm"] != nil || f.trueType["prep"] != nil || f.trueType["cvt "] != nil {
			t.Errorf("tables: %q", slices.Sorted(maps.Keys(f.trueType)))
		}
	}
}
