package scan

import (
	"bytes"
	"cmp"
	"compress/zlib"
	"encoding/binary"
	"errors"
	"image"
	"image/draw"
	"io"
	"slices"

	"golang.org/x/image/tiff"
	"golang.org/x/image/tiff/lzw"
)

// Package x/image/tiff decodes the first page of a file, and none that is packed as JPEG. This file finds the other
// pages, and reads Exif, which has the same form.

// Tags of TIFF 6.0.
const (
	tagSubfile     = 254
	tagWidth       = 256
	tagHeight      = 257
	tagBits        = 258
	tagCompression = 259
	tagPhotometric = 262
	tagStrips      = 273
	tagOrientation = 274
	tagSamples     = 277
	tagStripBytes  = 279
	tagDensityX    = 282
	tagDensityY    = 283
	tagPlanes      = 284
	tagUnit        = 296
	tagTiles       = 324
	tagTileBytes   = 325
	tagJPEGTables  = 347

	packedAsJPEG = 7
	tiffHeader   = 8  // bytes
	tiffEntry    = 12 // bytes
	maxEntries   = 512
)

func isTIFF(b []byte) bool {
	return len(b) >= tiffHeader && (string(b[:4]) == "II*\x00" || string(b[:4]) == "MM\x00*")
}

// tiffPage is an image file directory.
type tiffPage struct {
	file     []byte
	order    binary.ByteOrder
	at, next uint32
	entries  []byte
}

// beforeFirst is the header of a file, as a page that only leads to the next.
func beforeFirst(b []byte) tiffPage {
	t := tiffPage{file: b, order: binary.BigEndian}
	if b[0] == 'I' {
		t.order = binary.LittleEndian
	}
	t.next = t.order.Uint32(b[4:])
	return t
}

// part is nil where the file does not have these bytes.
func (t tiffPage) part(at, n int64) []byte {
	if at+n > int64(len(t.file)) {
		return nil
	}
	return t.file[at : at+n]
}

func (t tiffPage) following() (tiffPage, bool) {
	count := t.part(int64(t.next), 2)
	if count == nil || t.next < tiffHeader {
		return t, false
	}
	size := int64(t.order.Uint16(count)) * tiffEntry
	b := t.part(int64(t.next)+2, size+4)
	if b == nil || size == 0 || size > maxEntries*tiffEntry {
		return t, false
	}
	t.at, t.next, t.entries = t.next, t.order.Uint32(b[size:]), b[:size]
	return t, true
}

// typeSizes are the bytes of a BYTE, SHORT, LONG, RATIONAL and UNDEFINED.
var typeSizes = map[uint16]int64{1: 1, 3: 2, 4: 4, 5: 8, 7: 1}

func (t tiffPage) value(tag uint16) (b []byte, size int64) {
	for e := range slices.Chunk(t.entries, tiffEntry) {
		if t.order.Uint16(e) != tag {
			continue
		}
		size = typeSizes[t.order.Uint16(e[2:])]
		n := size * int64(t.order.Uint32(e[4:]))
		if n <= 4 {
			return e[8 : 8+n], size
		}
		return t.part(int64(t.order.Uint32(e[8:])), n), size
	}
	return nil, 0
}

// numbers are the first values of a tag, as whole numbers.
func (t tiffPage) numbers(tag uint16, most int) (out []int64) {
	for b, size := t.value(tag); len(b) > 0 && len(out) < most; b = b[size:] {
		n := uint32(b[0])
		switch size {
		case 2:
			n = uint32(t.order.Uint16(b))
		case 4:
			n = t.order.Uint32(b)
		case 8:
			n = t.order.Uint32(b) / max(1, t.order.Uint32(b[4:]))
		}
		out = append(out, int64(n))
	}
	return out
}

func (t tiffPage) number(tag uint16) int { return int(append(t.numbers(tag, 1), 0)[0]) }

func exifPose(b []byte) pose {
	if !isTIFF(b) {
		return pose{}
	}
	t, _ := beforeFirst(b).following()
	return poseOf(t.number(tagOrientation))
}

func readTIFF(b []byte) (out []picture, err error) {
	t, ok := beforeFirst(b), false
	for range maxPages {
		if t, ok = t.following(); !ok || t.strips() == nil {
			return nil, ErrCutShort
		}
		if t.number(tagSubfile)&1 == 0 { // else it is a thumbnail
			out = append(out, t.picture())
		}
		if t.next == 0 && len(out) > 0 {
			return out, nil
		}
	}
	return nil, ErrTooLarge
}

// strips are the packed pixels, nil if any are missing.
func (t tiffPage) strips() (out [][]byte) {
	at := append(t.numbers(tagStrips, maxSide+1), t.numbers(tagTiles, maxSide+1)...)
	n := append(t.numbers(tagStripBytes, maxSide+1), t.numbers(tagTileBytes, maxSide+1)...)
	total := 0
	for i := range min(len(at), len(n)) {
		strip := t.part(at[i], n[i])
		if total += len(strip); strip == nil || total > len(t.file) {
			return nil
		}
		out = append(out, strip)
	}
	return out
}

func (t tiffPage) picture() picture {
	p := picture{w: t.number(tagWidth), h: t.number(tagHeight), pose: poseOf(t.number(tagOrientation))}
	unit := map[int]float64{2: 1, 3: 2.54}[cmp.Or(t.number(tagUnit), 2)]
	p.setDensity(float64(t.number(tagDensityX)), float64(t.number(tagDensityY)), unit)
	p.cost, p.decode = 10*float64(1+t.number(tagBits)/16), t.decode // the picture, and a strip that grows to its size
	if t.number(tagCompression) == packedAsJPEG {
		p.decode = t.decodeJPEG
	} else if t.number(tagBits) <= 1 {
		p.cost = 5
	}
	return p
}

// repointed is a TIFF file with another header.
type repointed struct {
	*bytes.Reader
	header []byte
	budget *Budget
}

func (r repointed) ReadAt(p []byte, at int64) (int, error) {
	if err := r.budget.Spend(0, 0); err != nil {
		return 0, err
	}
	n, err := r.Reader.ReadAt(p, at)
	if n > 0 && at < tiffHeader {
		copy(p, r.header[at:])
	}
	return n, err
}

func (t tiffPage) decode(b *Budget) (image.Image, error) {
	if t.overflows() {
		return nil, errors.New("its strips hold more than its pixels")
	}
	r := repointed{bytes.NewReader(t.file), bytes.Clone(t.file[:tiffHeader]), b}
	t.order.PutUint32(r.header[4:], t.at)
	c, err := tiff.DecodeConfig(r)
	planar := t.number(tagPlanes) == 2 && t.number(tagSamples) > 1 // the library would take it for interleaved
	if err != nil || planar || c.Width != t.number(tagWidth) || c.Height != t.number(tagHeight) {
		return nil, cmp.Or(err, ErrUnreadable)
	}
	m, err := tiff.Decode(r)
	fax := t.number(tagCompression) == 3 || t.number(tagCompression) == 4
	if grey, ok := m.(*image.Gray); ok && fax && t.number(tagPhotometric) == 1 {
		for i := range grey.Pix { // the library reads every fax as if 0 were white
			grey.Pix[i] ^= 0xff
		}
	}
	return m, err
}

// overflows tells whether the strips unpack to much more than the picture. The library would keep eight bytes a pixel
// of them, whatever the picture's kind.
func (t tiffPage) overflows() bool {
	bits := int64(min(max(t.number(tagBits), 1), 16) * min(max(t.number(tagSamples), 1), 4))
	left := int64(t.number(tagWidth))*int64(t.number(tagHeight))*bits/8*5/4 + 8<<20 // tiles reach over the edges
	strips, packing := t.strips(), t.number(tagCompression)
	for _, strip := range strips {
		if left -= unpackedSize(packing, strip, left+1); left < 0 {
			return true
		}
	}
	return len(strips) > maxSide
}

// unpackedSize counts the bytes that a strip unpacks to, up to about most.
func unpackedSize(packing int, strip []byte, most int64) (n int64) {
	const asLZW, asDeflate, asOldDeflate, asPackBits = 5, 8, 32946, 32773
	switch packing {
	case asLZW:
		n, _ = io.CopyN(io.Discard, lzw.NewReader(bytes.NewReader(strip), lzw.MSB, 8), most)
	case asDeflate, asOldDeflate:
		if r, err := zlib.NewReader(bytes.NewReader(strip)); err == nil {
			n, _ = io.CopyN(io.Discard, r, most)
		}
	case asPackBits:
		for i := 0; i < len(strip); i++ {
			switch run := int(int8(strip[i])); {
			case run >= 0:
				n, i = n+int64(run+1), i+run+1
			case run > -128:
				n, i = n+int64(1-run), i+1
			}
		}
	}
	return n
}

// maxTables bounds the tables that JPEG strips share, in bytes.
const maxTables = 4096

// decodeJPEG joins strips that are each a JPEG without its tables (TIFF Technical Note 2).
func (t tiffPage) decodeJPEG(b *Budget) (image.Image, error) {
	out, y := image.NewRGBA(image.Rect(0, 0, t.number(tagWidth), t.number(tagHeight))), 0
	tables, _ := t.value(tagJPEGTables)
	for _, strip := range t.strips() {
		if len(tables) > 4 && len(tables) < maxTables && len(strip) > 2 {
			strip = slices.Concat(tables[:len(tables)-2], strip[2:])
		}
		p, err := readJPEG(strip)
		if err != nil || p.w != out.Rect.Dx() || y >= out.Rect.Dy() || p.h > out.Rect.Dy()+16 {
			return nil, cmp.Or(err, ErrUnreadable)
		}
		if p.cost > 8 { // the page was admitted for less
			return nil, ErrTooLarge
		}
		m, err := p.decode(b)
		if err != nil {
			return nil, err
		}
		draw.Draw(out, image.Rect(0, y, p.w, y+p.h), m, image.Point{}, draw.Src)
		y += p.h
	}
	if y < out.Rect.Dy() {
		return nil, ErrCutShort
	}
	return out, nil
}
