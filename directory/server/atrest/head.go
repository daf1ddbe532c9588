package atrest

import (
	"bytes"
	"crypto/sha256"
	"encoding/binary"
	"errors"
	"fmt"
	"io"

	"motcua/crypto/cbor"
	"motcua/directory"
)

// maxHead bounds a head, in bytes.
const maxHead = 128 << 10

// EncodeHead returns the beginning of a file: a line that names its format, the length of v's encoding (4 bytes), that
// encoding, and the SHA-256 of all before.
func EncodeHead(magic string, v any) ([]byte, error) {
	b, err := cbor.Marshal(v)
	if err != nil {
		return nil, err
	}
	out := append(binary.BigEndian.AppendUint32([]byte(magic), uint32(len(b))), b...)
	sum := sha256.Sum256(out)
	return append(out, sum[:]...), nil
}

// ReadHead reads what EncodeHead returns and no byte more. Another format is an error with the code Newer.
func ReadHead(r io.Reader, magic string, v any) error {
	start := make([]byte, len(magic)+4)
	if _, err := io.ReadFull(r, start); err != nil {
		return fmt.Errorf("it is cut short: %w", err)
	}
	if line, _, _ := bytes.Cut(start, []byte("\n")); string(line)+"\n" != magic {
		return directory.Errorf("check format", directory.Newer,
			"it begins with %.40q, not %q: take the file that motcua wrote, and if its number is higher, upgrade",
			line, magic[:len(magic)-1])
	}
	n := binary.BigEndian.Uint32(start[len(magic):])
	if n > maxHead {
		return fmt.Errorf("a head of %d bytes, at most %d: it is damaged", n, maxHead)
	}
	rest := make([]byte, int(n)+sha256.Size)
	if _, err := io.ReadFull(r, rest); err != nil {
		return fmt.Errorf("it is cut short: %w", err)
	}
	if sum := sha256.Sum256(append(start, rest[:n]...)); !bytes.Equal(sum[:], rest[n:]) {
		return errors.New("the checksum of its head does not match: it is damaged")
	}
	return cbor.UnmarshalVersioned(rest[:n], v, 1)
}
