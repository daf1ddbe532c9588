package salvage

import (
	"bytes"
	"crypto/aes"
	"crypto/cipher"
	"encoding/binary"
	"hash/crc32"
)

// What MANIFEST and KEYREGISTRY begin with, before their records.
const (
	manifestHead = "Bdgr\x00\x00\x00\x08"
	registryText = "Hello Badger" // encrypted, behind its IV
	registryHead = aes.BlockSize + len(registryText)
)

// MendManifest sets right a byte that was changed in a MANIFEST, in place. It returns how many it has; ok is false
// where more is wrong.
func MendManifest(b []byte) (n int, ok bool) {
	if len(b) < len(manifestHead) {
		return 0, false
	}
	for i := range manifestHead {
		if b[i] != manifestHead[i] {
			b[i] = manifestHead[i]
			n++
		}
	}
	more, ok := mendRecords(b[len(manifestHead):])
	return n + more, ok && n <= 1
}

// MendRegistry does the same for a KEYREGISTRY and for the key that it is encrypted with.
func MendRegistry(b, key []byte) (n int, ok bool) {
	if len(b) < registryHead {
		return 0, false
	}
	head := b[:registryHead]
	opens := func() bool {
		block, err := aes.NewCipher(key)
		text := make([]byte, len(registryText))
		if err == nil {
			cipher.NewCTR(block, head[:aes.BlockSize]).XORKeyStream(text, head[aes.BlockSize:])
		}
		return string(text) == registryText
	}
	if !opens() {
		if !tryBytes(head, len(head), opens) && !tryBytes(key, len(key), opens) {
			return 0, false
		}
		n = 1
	}
	more, ok := mendRecords(b[registryHead:])
	return n + more, ok
}

// mendRecords looks through records: length, checksum, bytes. One that was cut off at the end is none.
func mendRecords(b []byte) (n int, ok bool) {
	for len(b) > 0 {
		size, whole := recordAt(b)
		if !whole {
			head := b[:min(len(b), 8)]
			fits := func() bool { _, ok := recordAt(b); return ok }
			if size > 0 {
				if c, ok := Flipped(b[8:size], binary.BigEndian.Uint32(b[4:])); ok && c.At < size-8 {
					b[8+c.At] ^= c.Xor
				}
			}
			if !fits() && !tryBytes(head, len(head), fits) {
				return n, torn(b)
			}
			n++
			size, _ = recordAt(b)
		}
		b = b[size:]
	}
	return n, true
}

func recordAt(b []byte) (size int, whole bool) {
	if len(b) < 8 {
		return 0, false
	}
	n := int64(binary.BigEndian.Uint32(b))
	if n+8 > int64(len(b)) {
		return 0, false
	}
	size = int(n) + 8
	return size, crc32.Checksum(b[8:size], castagnoli) == binary.BigEndian.Uint32(b[4:])
}

// torn tells whether b can be the beginning of one record, or bytes that were never written.
func torn(b []byte) bool {
	return len(b) < 8 || int64(binary.BigEndian.Uint32(b))+8 > int64(len(b)) || len(bytes.Trim(b, "\x00")) == 0
}
