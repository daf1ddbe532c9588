package salvage

import (
	"crypto/aes"
	"crypto/cipher"
	"crypto/rand"
	"encoding/binary"
	"errors"
	"fmt"
	"hash/crc32"
	"slices"

	"github.com/dgraph-io/badger/v4/fb"
	"github.com/dgraph-io/badger/v4/pb"
	"google.golang.org/protobuf/proto"
)

// ErrTable means that nothing of a table can be read, for what says where its blocks are is damaged.
var ErrTable = errors.New("table without a readable index")

// tailSize is about the size of what follows an index or a block: lengths, checksum, IV.
const tailSize = 32

// Mended is what was done to a table.
type Mended struct {
	Bytes int     // that were set right
	Lost  []Range // where nothing can be read any more
}

// Range holds keys from From on, up to Below; nil is the end of the table.
type Range struct{ From, Below []byte }

// MendTable checks a table (*.sst) with its data key, nil for none, and mends it in place. A block that cannot be set
// right is replaced by one of the same size whose only entry is the first key with the value [Damaged].
//
// A table is blocks, an index, its length, checksum, and the length of that. The index and each block are encrypted,
// and end with their IV.
func MendTable(b, key []byte) (m Mended, err error) {
	defer func() { // an index may be odd although its checksum fits
		if p := recover(); p != nil {
			err = fmt.Errorf("%w: %v", ErrTable, p)
		}
	}()
	t := table{scratch: new([]byte)}
	if key != nil {
		if t.block, err = aes.NewCipher(key); err != nil {
			return m, err
		}
	}
	index, ok := indexOf(b)
	if !ok {
		if index, ok = mendIndex(b); !ok {
			return m, ErrTable
		}
		m.Bytes++
	}
	root := fb.GetRootAsTableIndex(t.plain(index), 0)
	for i := range root.OffsetsLength() {
		var at, next fb.BlockOffset
		root.Offsets(&at, i)
		block := b[at.Offset():][:at.Len()]
		if t.whole(block) {
			continue
		}
		if tryBytes(block, tailSize, func() bool { return t.whole(block) }) || t.mend(block) {
			m.Bytes++
			continue
		}
		lost := Range{From: at.KeyBytes()}
		if root.Offsets(&next, i+1); i+1 < root.OffsetsLength() {
			lost.Below = next.KeyBytes()
		}
		m.Lost = append(m.Lost, lost)
		t.replace(block, lost.From)
	}
	return m, nil
}

type table struct {
	block   cipher.Block
	scratch *[]byte // for the block that is being checked
}

// plain decrypts an index or a block.
func (t table) plain(b []byte) []byte { return t.plainIn(new([]byte), b) }

// plainIn is plain into a buffer, which grows as needed.
func (t table) plainIn(buffer *[]byte, b []byte) []byte {
	if t.block == nil {
		return b
	}
	to := len(b) - aes.BlockSize
	*buffer = slices.Grow((*buffer)[:0], to)
	out := (*buffer)[:to]
	cipher.NewCTR(t.block, b[to:]).XORKeyStream(out, b[:to])
	return out
}

// summed splits off the checksum that ends b, and its length.
func summed(b []byte) (data []byte, sum uint32, ok bool) {
	end := len(b) - 4
	if end < 0 {
		return nil, 0, false
	}
	n := int(binary.BigEndian.Uint32(b[end:]))
	if n <= 0 || n > min(tailSize, end) {
		return nil, 0, false
	}
	var c pb.Checksum
	if proto.Unmarshal(b[end-n:end], &c) != nil || c.Algo != pb.Checksum_CRC32C {
		return nil, 0, false
	}
	return b[:end-n], uint32(c.Sum), c.Sum>>32 == 0
}

func (t table) whole(block []byte) bool {
	data, sum, ok := summed(t.plainIn(t.scratch, block))
	return ok && crc32.Checksum(data, castagnoli) == sum
}

// mend sets one changed byte right. Encryption leaves each byte at its place.
func (t table) mend(block []byte) bool {
	data, sum, ok := summed(t.plain(block))
	if !ok {
		return false
	}
	c, ok := Flipped(data, sum)
	if ok && c.At < len(data) {
		block[c.At] ^= c.Xor
	}
	return ok && t.whole(block)
}

func indexOf(b []byte) ([]byte, bool) {
	rest, sum, ok := summed(b)
	if !ok || len(rest) < 4 {
		return nil, false
	}
	end := len(rest) - 4
	n := int(binary.BigEndian.Uint32(rest[end:]))
	if n > end {
		return nil, false
	}
	index := rest[end-n : end]
	return index, crc32.Checksum(index, castagnoli) == sum
}

func mendIndex(b []byte) ([]byte, bool) {
	if index, _ := indexOf(b); index != nil {
		_, sum, _ := summed(b)
		if c, ok := Flipped(index, sum); ok && c.At < len(index) {
			index[c.At] ^= c.Xor
			return index, true
		}
	}
	ok := tryBytes(b, tailSize, func() bool { _, ok := indexOf(b); return ok })
	index, _ := indexOf(b)
	return index, ok
}

// tryBytes changes one of the last n bytes in every way until all is well.
func tryBytes(b []byte, n int, well func() bool) bool {
	for i := len(b) - 1; i >= max(0, len(b)-n); i-- {
		was := b[i]
		for x := 1; x < 256; x++ {
			if b[i] = was ^ byte(x); well() {
				return true
			}
		}
		b[i] = was
	}
	return false
}

// Damaged is the value of a key whose own was lost with others around it. No value of the store begins so.
const Damaged = "\xff damaged"

// replace makes a block of one entry: overlap with the first key and length of the rest, key, value (meta, user meta,
// expiry, bytes); where the entries begin, and their number; checksum and its length.
func (t table) replace(block, key []byte) {
	end := len(block)
	if t.block != nil {
		end -= aes.BlockSize
	}
	const sumSize = 6
	out := make([]byte, 0, end)
	out = binary.NativeEndian.AppendUint16(out, 0)
	out = binary.NativeEndian.AppendUint16(out, uint16(len(key)))
	out = append(append(out, key...), 0, 0, 0)
	out = append(out, Damaged...)
	out = append(out, make([]byte, max(0, end-len(out)-8-sumSize-4))...)
	out = binary.NativeEndian.AppendUint32(out, 0)
	out = binary.BigEndian.AppendUint32(out, 1)
	sum := crc32.Checksum(out, castagnoli)
	out = append(out, 2<<3) // the field, as a number of always five bytes
	for range 4 {
		out, sum = append(out, byte(sum)|0x80), sum>>7
	}
	out = binary.BigEndian.AppendUint32(append(out, byte(sum)), sumSize)
	copy(block, out[:end])
	if t.block != nil {
		rand.Read(block[end:])
		cipher.NewCTR(t.block, block[end:]).XORKeyStream(block[:end], block[:end])
	}
}
