package halfjpeg

import (
	"bytes"
	"encoding/binary"
)

// Lengths in bits.
const (
	maxCode   = 16
	shortCode = 10 // found by one look
)

// huffman is a table of codes (annex C).
type huffman struct {
	short  [1 << shortCode]symbol // by the bits that come next
	beyond [maxCode + 1]int       // the first code that is too high for a length
	place  [maxCode + 1]int       // what is added to a code of a length to find its value
	values []byte
}

// symbol is a value and the length of its code. The zero symbol is none.
type symbol struct{ value, length byte }

// newHuffman takes the number of codes of each length. It returns nil if there cannot be so many.
func newHuffman(counts, values []byte) *huffman {
	h, code, at := &huffman{values: values}, 0, 0
	for length := 1; length <= maxCode; length++ {
		h.place[length], h.beyond[length] = at-code, code+int(counts[length-1])
		if h.beyond[length] > 1<<length {
			return nil
		}
		for ; code < h.beyond[length]; code, at = code+1, at+1 {
			for i := 0; length <= shortCode && i < 1<<(shortCode-length); i++ {
				h.short[code<<(shortCode-length)+i] = symbol{values[at], byte(length)}
			}
		}
		code *= 2
	}
	return h
}

// find returns the symbol that bits begin with.
func (h *huffman) find(bits uint64) symbol {
	if s := h.short[bits>>(64-shortCode)]; s.length != 0 {
		return s
	}
	for length := shortCode + 1; length <= maxCode; length++ {
		if code := int(bits >> (64 - length)); code < h.beyond[length] {
			return symbol{h.values[code+h.place[length]], byte(length)}
		}
	}
	return symbol{}
}

// padding follows the data, so that a block that begins within them can be read without a look at their end.
const padding = 4*blockSize + 8

// reader reads the bits between two markers.
type reader struct {
	rest     []byte // of the file, from the next marker
	data     []byte // without the zero that follows each 0xff
	at, size uint   // in bits
}

// begin takes the data up to the next marker.
func (r *reader) begin() {
	r.data = r.data[:0]
	for {
		i := bytes.IndexByte(r.rest, 0xff)
		if i < 0 || i+1 == len(r.rest) || r.rest[i+1] != 0 {
			i = max(i, 0)
			r.data, r.rest = append(r.data, r.rest[:i]...), r.rest[i:]
			break
		}
		r.data, r.rest = append(r.data, r.rest[:i+1]...), r.rest[i+2:]
	}
	r.at, r.size, r.data = 0, 8*uint(len(r.data)), r.data[:len(r.data)+padding]
}

// end passes a marker that follows the last bit that was read.
func (r *reader) end(marker byte) (ok bool) {
	r.rest, ok = bytes.CutPrefix(r.rest, []byte{0xff, marker})
	return ok && r.size-r.at < 8
}

// peek has at least 57 bits from a place, the first in the highest.
func peek(data []byte, at uint) uint64 { return binary.BigEndian.Uint64(data[at/8:]) << (at % 8) }

// number reads the signed number of so many bits that follows a code (F.2.2.1).
func number(bits uint64, code symbol, size byte) int {
	n := int(bits << (code.length % 64) >> 32 >> ((32 - size) % 64))
	all := 1<<(size%64) - 1
	return n - all&((n-(all+1)/2)>>31) // the lower half stands for negative numbers
}

// block reads the coefficients of a block (F.2.2).
func (r *reader) block(c *component, b *block) bool {
	const endOfBlock, sixteenZeros, maxSize = 0, 0xf0, 11
	data, bits := r.data, peek(r.data, r.at)
	s := c.dc.find(bits)
	if s.length == 0 || s.value > maxSize {
		return false
	}
	c.last += number(bits, s, s.value)
	b[0] = float32(c.last)*c.weights[0].factor + level
	at := r.at + uint(s.length+s.value)
	for k := uint(1); k < blockSize; k++ {
		bits = peek(data, at)
		s = c.ac.find(bits)
		size := s.value & 15
		at, k = at+uint(s.length+size), k+uint(s.value>>4)
		if s.value == endOfBlock && s.length != 0 {
			break
		}
		if k >= blockSize || size == 0 && s.value != sixteenZeros {
			return false
		}
		w := c.weights[k]
		b[w.to%uint8(len(b))] += float32(number(bits, s, size)) * w.factor
	}
	r.at = at
	return at <= r.size
}
