package disk

import (
	"bytes"
	"io"
)

// NextByte finds the next place of a byte between two places of a file, or returns the end: where a part of the file
// is damaged, the next may begin there. It steps over what the disk cannot read.
func NextByte(r io.ReaderAt, c byte, from, end int64) int64 {
	var b [4 << 10]byte
	for from < end {
		n, err := r.ReadAt(b[:min(int64(len(b)), end-from)], from)
		if i := bytes.IndexByte(b[:n], c); i >= 0 {
			return from + int64(i)
		}
		if from += int64(n); err != nil && err != io.EOF {
			from = from&^(int64(len(b))-1) + int64(len(b))
		} else if n == 0 {
			return end
		}
	}
	return end
}
