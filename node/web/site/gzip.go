package site

import (
	"bytes"
	"encoding/binary"
	"hash/crc32"
	"net/http"
	"strings"
	"sync"

	"github.com/klauspost/compress/gzip"
)

// Zips reports whether the browser accepts gzip, which cuts a page to a third of its size.
func Zips(r *http.Request) bool {
	for part := range strings.SplitSeq(r.Header.Get("Accept-Encoding"), ",") {
		name, q, _ := strings.Cut(strings.TrimSpace(part), ";")
		if name == "gzip" && strings.ReplaceAll(q, " ", "") != "q=0" {
			return true
		}
	}
	return false
}

// gzipWriters are reused, because each takes most of a megabyte.
var gzipWriters = sync.Pool{New: func() any { return gzip.NewWriter(nil) }}

// Zipped compresses b with gzip.
func Zipped(b []byte) []byte { return zip(b, (*gzip.Writer).Close) }

// ZippedBest is slower than [Zipped], for a file that is compressed once.
func ZippedBest(b []byte) []byte {
	var out bytes.Buffer
	w, _ := gzip.NewWriterLevel(&out, gzip.BestCompression) // the level is valid, and a buffer takes everything
	w.Write(b)
	w.Close()
	return out.Bytes()
}

func zip(b []byte, end func(*gzip.Writer) error) []byte {
	out := bytes.NewBuffer(make([]byte, 0, len(b)/2))
	w := gzipWriters.Get().(*gzip.Writer)
	defer gzipWriters.Put(w)
	w.Reset(out)
	w.Write(b) // a buffer takes everything
	end(w)
	return out.Bytes()
}

// The lengths of a gzip stream's header and trailer (RFC 1952), and of a stored block's header (RFC 1951, 3.2.4).
const gzipHeader, gzipTrailer, storedHeader = 10, 8, 5

// gappedGzip is a gzip stream into which some bytes can be put without compressing it again. It is sent as head, the
// bytes in a stored block, tail and trailer.
type gappedGzip struct {
	head, tail []byte // without a tail, head is the whole stream
	size       uint32 // of both, uncompressed

	headSum, tailSum uint32 // the CRC-32 of each alone
	tailShift        uint32 // the factor by which the tail multiplies the CRC-32 of what stands before it
}

// zipAround compresses what stands before and after a gap.
func zipAround(before, after []byte) gappedGzip {
	tail := Zipped(after)
	g := gappedGzip{
		head: bytes.Clone(zip(before, (*gzip.Writer).Flush)), tail: bytes.Clone(tail[gzipHeader : len(tail)-gzipTrailer]),
		size: uint32(len(before) + len(after)), headSum: crc32.ChecksumIEEE(before), tailSum: crc32.ChecksumIEEE(after),
	}
	g.tailShift = crc32.Update(polynomialOne, crc32.IEEETable, after) ^ g.tailSum
	return g
}

// fill returns the block for the gap, and the stream's trailer. The text must be shorter than 64 KiB.
func (g *gappedGzip) fill(text []byte) (block, trailer []byte) {
	b := make([]byte, 1, storedHeader+len(text)+gzipTrailer)
	b = binary.LittleEndian.AppendUint16(b, uint16(len(text)))
	b = binary.LittleEndian.AppendUint16(b, ^uint16(len(text)))
	b = append(b, text...)

	sum := multiplyCRC(crc32.Update(g.headSum, crc32.IEEETable, b[storedHeader:]), g.tailShift) ^ g.tailSum
	trailer = binary.LittleEndian.AppendUint32(b[len(b):], sum)
	return b, binary.LittleEndian.AppendUint32(trailer, g.size+uint32(len(text)))
}

// polynomialOne is 1 in the bit order of CRC-32, whose highest bit is the coefficient of x⁰.
const polynomialOne = 1 << 31

// multiplyCRC multiplies two polynomials modulo that of CRC-32.
func multiplyCRC(a, b uint32) (product uint32) {
	for ; a != 0; a <<= 1 {
		if a&polynomialOne != 0 {
			product ^= b
		}
		b = b>>1 ^ (b&1)*crc32.IEEE
	}
	return product
}
