package layout

import (
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"slices"

	"motcua/node/document/pdf"
)

// subset is the characters of a face that one PDF uses. Their codes count from 1, in the order of their first use.
type subset struct {
	letters []rune
	codes   map[rune]uint16
}

// appendText appends a text as a string of codes.
func (s *subset) appendText(b []byte, text string) []byte {
	if s.codes == nil {
		s.codes = map[rune]uint16{}
	}
	b = append(b, '<')
	for _, r := range text {
		code := s.codes[r]
		if code == 0 {
			s.letters = append(s.letters, r)
			code = uint16(len(s.letters))
			s.codes[r] = code
		}
		b = hex.AppendEncode(b, []byte{byte(code >> 8), byte(code)})
	}
	return append(b, '>')
}

// embed adds the subset as a composite font whose codes are the numbers of its glyphs (ISO 32000-1, 9.7).
func (s *subset) embed(b *pdf.Binder, f face) pdf.Ref {
	font, name := f.font(), s.name(f)
	glyphs, widths := []uint16{0}, pdf.Array{}
	for _, r := range s.letters {
		glyphs, widths = append(glyphs, font.of(r).glyph), append(widths, int(font.of(r).width))
	}
	glyphs = append(glyphs, font.of('.').glyph) // a font of blanks alone has an empty table, which readers may refuse
	file, descriptor := font.only(glyphs).file(), f.descriptor()
	descriptor["FontName"], descriptor["FontFile2"] = name, b.Add(pdf.Deflate(pdf.Dict{"Length1": len(file)}, file))
	descendant := b.Add(pdf.Dict{
		"Type": pdf.Name("Font"), "Subtype": pdf.Name("CIDFontType2"), "BaseFont": name,
		"CIDSystemInfo":  pdf.Dict{"Registry": pdf.String("Adobe"), "Ordering": pdf.String("Identity"), "Supplement": 0},
		"FontDescriptor": b.Add(descriptor), "CIDToGIDMap": pdf.Name("Identity"), "W": pdf.Array{1, widths},
	})
	return b.Add(pdf.Dict{
		"Type": pdf.Name("Font"), "Subtype": pdf.Name("Type0"), "BaseFont": name, "Encoding": pdf.Name("Identity-H"),
		"DescendantFonts": pdf.Array{descendant}, "ToUnicode": b.Add(pdf.Stream{Raw: s.toUnicode()}),
	})
}

// name begins with six letters that tell subsets apart. Joined PDFs have several of one face, and a printer may take
// fonts of one name for the same.
func (s *subset) name(f face) pdf.Name {
	sum := sha256.Sum256([]byte(f.name() + string(s.letters)))
	tag := sum[:6]
	for i := range tag {
		tag[i] = 'A' + tag[i]%26
	}
	return pdf.Name(string(tag) + "+" + f.name())
}

func (f face) descriptor() pdf.Dict {
	const serif, symbolic, slanted = 1 << 1, 1 << 2, 1 << 6
	t, flags, stem := f.font(), serif|symbolic, 80
	switch f {
	case italic:
		flags |= slanted
	case bold:
		stem = 140
	}
	var box pdf.Array
	for i := range 4 {
		box = append(box, t.length("head", headBox+2*i))
	}
	return pdf.Dict{
		"Type": pdf.Name("FontDescriptor"), "Flags": flags, "FontBBox": box, "StemV": stem,
		"Ascent": t.length("hhea", hheaAscent), "Descent": t.length("hhea", hheaDescent),
		"CapHeight": t.length("OS/2", os2CapHeight), "ItalicAngle": t.number("post", postItalicAngle),
	}
}

// toUnicode is the map by which text is copied out (ISO 32000-1, 9.10.3).
func (s *subset) toUnicode() []byte {
	const maxBlock = 100
	b := []byte(`/CIDInit /ProcSet findresource begin
12 dict begin
begincmap
/CIDSystemInfo <</Registry (Adobe) /Ordering (UCS) /Supplement 0>> def
/CMapName /Adobe-Identity-UCS def
/CMapType 2 def
1 begincodespacerange
<0000> <FFFF>
endcodespacerange
`)
	for block := range slices.Chunk(s.letters, maxBlock) {
		b = fmt.Appendf(b, "%d beginbfchar\n", len(block))
		for _, r := range block {
			b = fmt.Appendf(b, "<%04X> <%04X>\n", s.codes[r], r)
		}
		b = append(b, "endbfchar\n"...)
	}
	return append(b, "endcmap\nCMapName currentdict /CMap defineresource pop\nend\nend"...)
}
