package disk

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"hash/crc32"
	"io"
	"strconv"
)

// ErrNewer is wrapped by the error about a file that a newer version of this program has written.
var ErrNewer = errors.New("written by a newer version: install that version or a later one")

var castagnoli = crc32.MakeTable(crc32.Castagnoli)

// maxTitle bounds the bytes of a title.
const maxTitle = 64

// Title is how a file of many parts says its format: a line that names the kind and the version, and the CRC-32C of
// that line in 4 bytes, big endian, so that a damaged title is not taken for that of another version.
func Title(kind string, version int) []byte {
	line := fmt.Appendf(nil, "%s %d\n", kind, version)
	return binary.BigEndian.AppendUint32(line, crc32.Checksum(line, castagnoli))
}

// ReadTitle reads the title at the beginning of a file and returns its length: 0 where there is none, or none that is
// whole. A version above newest is ErrNewer.
func ReadTitle(r io.ReaderAt, kind string, newest int) (length int64, err error) {
	var first [maxTitle]byte
	n, _ := r.ReadAt(first[:], 0) // what the disk cannot read is no title
	b := first[:n]
	rest, ok := bytes.CutPrefix(b, []byte(kind+" "))
	digits, sum, ended := bytes.Cut(rest, []byte("\n"))
	if !ok || !ended || len(sum) < 4 {
		return 0, nil
	}
	line := b[:len(kind)+1+len(digits)+1]
	version, bad := strconv.Atoi(string(digits))
	if bad != nil || crc32.Checksum(line, castagnoli) != binary.BigEndian.Uint32(sum) {
		return 0, nil
	}
	if version > newest {
		return 0, fmt.Errorf("%s is of format %d, this program reads up to %d: %w", kind, version, newest, ErrNewer)
	}
	return int64(len(line)) + 4, nil
}
