package packfile

import (
	"bytes"
	"encoding/binary"
	"hash/crc32"
	"os"

	"motcua/replication/storage/disk"
)

var castagnoli = crc32.MakeTable(crc32.Castagnoli)

// indexed is a file in the index of a pack.
type indexed struct {
	key uint64 // the beginning of its name
	at  uint32 // where its head is
}

// An index lists the files of a pack that is closed, so that a start need not read the pack. It has a line that names
// the format; for each file the first 8 bytes of its name, and the place of its head in 4; and the CRC-32C of all
// that. Numbers are big endian.
const (
	indexSuffix  = ".index"
	indexTitle   = "motcua pack index 1\n"
	indexedBytes = 8 + 4
)

func writeIndex(path string, keys []indexed) error {
	b := []byte(indexTitle)
	for _, k := range keys {
		b = binary.BigEndian.AppendUint32(binary.BigEndian.AppendUint64(b, k.key), k.at)
	}
	return disk.WriteFile(path, binary.BigEndian.AppendUint32(b, crc32.Checksum(b, castagnoli)))
}

// readIndex reads an index, false if there is none that is whole and of this format.
func readIndex(path string) (keys []indexed, ok bool) {
	b, err := os.ReadFile(path)
	if err != nil || len(b) < len(indexTitle)+4 {
		return nil, false
	}
	b, sum := b[:len(b)-4], binary.BigEndian.Uint32(b[len(b)-4:])
	rows, ok := bytes.CutPrefix(b, []byte(indexTitle))
	if !ok || crc32.Checksum(b, castagnoli) != sum || len(rows)%indexedBytes != 0 {
		return nil, false
	}
	for ; len(rows) > 0; rows = rows[indexedBytes:] {
		keys = append(keys, indexed{binary.BigEndian.Uint64(rows), binary.BigEndian.Uint32(rows[8:])})
	}
	return keys, true
}
