package salvage

import (
	"bufio"
	"bytes"
	"crypto/aes"
	"io"
)

// FindHead returns the right head of a log: the one it has, else the spare, else its own with one byte set right. It
// returns nil if none of them opens the first entry that is whole. keys finds the data key of a number, nil for none.
func FindHead(r io.ReaderAt, size int64, spare []byte, keys func(number uint64) []byte) []byte {
	l, err := OpenLog(r, size, nil)
	if err != nil {
		return nil
	}
	first := l.next(HeadSize)
	fits := func(head []byte) bool {
		if l.block, err = aes.NewCipher(keys(KeyNumber(head))); err != nil {
			return false
		}
		if first < 0 {
			return true
		}
		copy(l.iv[:], head[8:])
		e, ok := l.entry(first)
		return ok && e.Version()>>24 == 0 || ok && e.Version()>>40 == 0 && l.followed(e)
	}
	switch head := ReadAll(r, HeadSize); {
	case fits(head):
		return head
	case len(spare) == HeadSize && fits(spare):
		return spare
	case tryBytes(head, HeadSize, func() bool { return fits(head) }):
		return head
	}
	return nil
}

// followed tells whether the entry after one, if there is any, has a plausible version too. One alone has it by chance
// for one wrong head in 16 million, and thousands are tried.
func (l *Log) followed(e Entry) bool {
	next, ok := l.entry(e.At + e.Size)
	return !ok || next.Version()>>40 == 0
}

// Row is the key of an entry without its version.
func (e Entry) Row() []byte { return e.Key[:len(e.Key)-versionLen] }

// Encode returns the bytes of an entry at its place, so that a value can be replaced by one of the same length.
func (l *Log) Encode(e Entry) []byte {
	var b bytes.Buffer
	w := &writer{Writer: bufio.NewWriter(&b), like: *l, at: e.At}
	w.entry(e.Meta, e.Key, e.Value)
	w.Flush()
	return b.Bytes()
}
