package layout

import (
	"encoding/binary"
	"slices"

	"motcua/node/base/sorting"
)

// trueType is the tables of a font file, by their tags (ISO/IEC 14496-22). Only the embedded files are read, so
// nothing is checked.
type trueType map[string][]byte

var be = binary.BigEndian

// Where some fields are, in bytes from the start of their table.
const (
	headChecksum    = 8
	headUnits       = 18
	headBox         = 36
	headLongOffsets = 50
	hheaAscent      = 4
	hheaDescent     = 6
	hheaMetrics     = 34
	maxpGlyphs      = 4
	os2CapHeight    = 88
	postItalicAngle = 4
)

func readTrueType(file []byte) trueType {
	t := trueType{}
	for entry := range slices.Chunk(file[12:][:16*be.Uint16(file[4:])], 16) {
		t[string(entry[:4])] = file[be.Uint32(entry[8:]):][:be.Uint32(entry[12:])]
	}
	return t
}

func (t trueType) number(table string, at int) int { return int(int16(be.Uint16(t[table][at:]))) }

// length reads a field in thousandths of the size, as a PDF states it.
func (t trueType) length(table string, at int) int {
	return t.number(table, at) * 1000 / t.number("head", headUnits)
}

// metrics tells where a glyph's advance and left bearing are in the table hmtx. The last glyphs may share an advance.
func (t trueType) metrics(glyph uint16) (advance, bearing int) {
	g, full := int(glyph), t.number("hhea", hheaMetrics)
	if g < full {
		return 4 * g, 4*g + 2
	}
	return 4 * (full - 1), 4*full + 2*(g-full)
}

func (t trueType) outline(glyph uint16) []byte {
	start := func(g int) int {
		if t.number("head", headLongOffsets) == 1 {
			return int(be.Uint32(t["loca"][4*g:]))
		}
		return 2 * int(be.Uint16(t["loca"][2*g:]))
	}
	return t["glyf"][start(int(glyph)):start(int(glyph)+1)]
}

// components tells where an outline names the glyphs of which it is composed, as ệ is of e and two marks.
func components(outline []byte) (places []int) {
	const wideOffsets, scale, more, twoScales, matrix = 0x01, 0x08, 0x20, 0x40, 0x80
	if len(outline) == 0 || int16(be.Uint16(outline)) >= 0 {
		return nil
	}
	for at, flags := 10, more; flags&more != 0; at += 6 {
		flags, places = int(be.Uint16(outline[at:])), append(places, at+2)
		for _, field := range [...]struct{ flag, size int }{{wideOffsets, 2}, {scale, 2}, {twoScales, 4}, {matrix, 8}} {
			if flags&field.flag != 0 {
				at += field.size
			}
		}
	}
	return places
}

// only is a font of some glyphs, numbered in their order, and then of their components. It has the tables that a PDF
// needs of a font without hints (ISO 32000-1, 9.9).
func (t trueType) only(glyphs []uint16) trueType {
	glyphs = slices.Clip(glyphs)
	var glyf, hmtx []byte
	loca := make([]byte, 4)
	for i := 0; i < len(glyphs); i++ {
		start := len(glyf)
		glyf = padded(append(glyf, t.outline(glyphs[i])...))
		for _, at := range components(glyf[start:]) {
			part := be.Uint16(glyf[start+at:])
			if !slices.Contains(glyphs, part) {
				glyphs = append(glyphs, part)
			}
			be.PutUint16(glyf[start+at:], uint16(slices.Index(glyphs, part)))
		}
		advance, bearing := t.metrics(glyphs[i])
		hmtx = append(append(hmtx, t["hmtx"][advance:][:2]...), t["hmtx"][bearing:][:2]...)
		loca = be.AppendUint32(loca, uint32(len(glyf)))
	}
	with := func(table string, at, value int) []byte {
		b := slices.Clone(t[table])
		be.PutUint16(b[at:], uint16(value))
		return b
	}
	head := with("head", headLongOffsets, 1)
	be.PutUint32(head[headChecksum:], 0)
	return trueType{
		"glyf": glyf, "loca": loca, "hmtx": hmtx, "head": head,
		"hhea": with("hhea", hheaMetrics, len(glyphs)), "maxp": with("maxp", maxpGlyphs, len(glyphs)),
	}
}

// file writes a font that [trueType.only] has made.
func (t trueType) file() []byte {
	const fileSum = 0xb1b0afba
	n := uint16(len(t))
	out, _ := binary.Append(nil, be, []uint16{1, 0, n, 64, 2, 16*n - 64}) // version 1.0; how to search 4 to 7 tables
	var tables []byte
	var head int
	for _, tag := range sorting.Keys(t) {
		start, offset := len(tables), 12+16*len(t)+len(tables)
		if tables = padded(append(tables, t[tag]...)); tag == "head" {
			head = offset
		}
		entry := []uint32{checksum(tables[start:]), uint32(offset), uint32(len(t[tag]))}
		out, _ = binary.Append(append(out, tag...), be, entry)
	}
	out = append(out, tables...)
	be.PutUint32(out[head+headChecksum:], fileSum-checksum(out))
	return out
}

func padded(b []byte) []byte { return append(b, make([]byte, -len(b)&3)...) }

func checksum(b []byte) (sum uint32) {
	for word := range slices.Chunk(b, 4) {
		sum += be.Uint32(word)
	}
	return sum
}
