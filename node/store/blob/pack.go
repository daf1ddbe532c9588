package blob

import (
	"encoding/binary"
	"hash/crc32"
	"time"

	"motcua/crypto/digest"
	"motcua/replication/storage/packfile"
)

// packable is the size up to which a file is packed. A file of its own would cost the processor as much as its sealing
// and signing, and four waits for the disk.
const packable = sealedChunk

// The head of a packed file is a mark, the name, when it came (Unix nanoseconds), its length, and the CRC-32C of its
// bytes; numbers are big endian. Format 1 has the same heads.
const (
	packKind     = "motcua pack"
	packVersion  = 2
	packMark     = 'F'
	packHeadSize = 1 + digest.Size + 8 + 4 + 4
)

var castagnoli = crc32.MakeTable(crc32.Castagnoli)

func openPacks(dir string) (*packfile.Store, error) {
	if err := makeFolder(dir); err != nil {
		return nil, err
	}
	return packfile.Open(dir, packfile.Format{
		Kind: packKind, Version: packVersion, Mark: packMark, Size: 32 << 20,
		AppendHead: appendPackHead, ParseHead: parsePackHead,
		Whole: wholeInPack,
	})
}

// wholeInPack checks a file that a scan has found. An erased file leaves zeros, and behind a stray mark in its head
// they read as an empty file with the right checksum. So an empty file is never packed, and never believed.
func wholeInPack(h packfile.Head, body []byte) bool {
	return len(body) > 0 && crc32.Checksum(body, castagnoli) == h.Sum
}

func appendPackHead(b []byte, f *packfile.File) []byte {
	var sum uint32
	for _, part := range f.Parts {
		sum = crc32.Update(sum, castagnoli, part)
	}
	b = append(append(b, packMark), f.Name[:]...)
	b = binary.BigEndian.AppendUint64(b, uint64(f.At.UnixNano()))
	b = binary.BigEndian.AppendUint32(b, uint32(f.Size()))
	return binary.BigEndian.AppendUint32(b, sum)
}

func parsePackHead(b [packfile.MaxHead]byte, _ bool) (packfile.Head, bool) {
	rest := b[1+digest.Size:]
	h := packfile.Head{
		Name: digest.Digest(b[1:]), Length: packHeadSize, At: time.Unix(0, int64(binary.BigEndian.Uint64(rest))),
		Size: int64(binary.BigEndian.Uint32(rest[8:])), Sum: binary.BigEndian.Uint32(rest[12:]),
	}
	return h, h.Size <= packable
}
