package salvage

import (
	"bytes"
	"crypto/aes"
	"crypto/cipher"
	"encoding/binary"
	"errors"
	"hash/crc32"
	"io"
	"math"
)

// A log is a value log (*.vlog) or the log of a memtable (*.mem). It begins with the number of its data key and the
// beginning of its IV; then come entries: meta, user meta, lengths of key and value, expiry; key and value, encrypted;
// checksum of all that. Zeros end it.
const (
	HeadSize   = 20
	versionLen = 8 // of the version that ends each key
	longestKey = 2 << 10
	longest    = 16 << 20 // of a value
	pageSize   = 4096
)

// The bits of Meta that matter here.
const (
	metaDelete  = 1 << 0
	metaInTxn   = 1 << 6 // of a transaction, whose end follows
	metaEndTxn  = 1 << 7 // the end: its value is the transaction's version in digits
	metaUnknown = 1<<4 | 1<<5
)

// Entry is one of a log. Key and Value are valid until the next is read.
type Entry struct {
	At    int64 // where it begins
	Size  int64
	Meta  byte
	Key   []byte // with its version
	Value []byte
}

// Version is that of the transaction that wrote the entry.
func (e Entry) Version() uint64 {
	return math.MaxUint64 - binary.BigEndian.Uint64(e.Key[len(e.Key)-versionLen:])
}

// Hole is a part of a log that holds no entry.
type Hole struct {
	From, To int64
	// Unwritten tells that a part of it was never written: what a power cut leaves of a transaction under way.
	Unwritten bool
}

// Log is a file of Badger's. Its methods are for one goroutine at a time.
type Log struct {
	window
	block cipher.Block // nil: not encrypted
	iv    [aes.BlockSize]byte
}

// KeyNumber reads which data key a log is encrypted with; 0 is none.
func KeyNumber(head []byte) uint64 { return binary.BigEndian.Uint64(head) }

// OpenLog makes a log of size bytes readable. key is the data key, nil for none.
func OpenLog(r io.ReaderAt, size int64, key []byte) (*Log, error) {
	l := &Log{r: r, end: size}
	head := l.bytes(0, HeadSize)
	if head == nil {
		return nil, errors.New("log without a head")
	}
	copy(l.iv[:], head[8:])
	l.end = min(size, l.written()+crc32.Size) // a checksum may end with zeros
	if key == nil {
		return l, nil
	}
	var err error
	l.block, err = aes.NewCipher(key)
	return l, err
}

// Walk calls entry with each entry, and hole with each part between two entries that holds none. It returns where the
// last entry ends. What is behind that, up to End, is the torn end of a write, or nothing.
func (l *Log) Walk(entry func(Entry) error, hole func(Hole) error) (end int64, err error) {
	for at := int64(HeadSize); at < l.end; {
		e, ok := l.entry(at)
		if !ok {
			next := l.next(at + 1)
			if next < 0 {
				return at, nil
			}
			if err := hole(Hole{at, next, l.unwritten(at, next)}); err != nil {
				return at, err
			}
			at = next
			continue
		}
		if err := entry(e); err != nil {
			return at, err
		}
		at += e.Size
		end = at
	}
	return max(end, HeadSize), nil
}

// End is behind the last byte that was written.
func (l *Log) End() int64 { return l.end }

// next finds the next entry.
func (l *Log) next(from int64) int64 {
	for at := from; at < l.end; at++ {
		if _, ok := l.frame(at); ok {
			return at
		}
	}
	return -1
}

// frame returns the bytes of the entry at a place, if there is one.
func (l *Log) frame(at int64) (b []byte, ok bool) {
	_, size := l.lengths(at)
	if size == 0 {
		return nil, false
	}
	b = l.bytes(at, size)
	if b == nil {
		return nil, false
	}
	data := b[:size-crc32.Size]
	return b, crc32.Checksum(data, castagnoli) == binary.BigEndian.Uint32(b[len(data):])
}

func (l *Log) entry(at int64) (Entry, bool) {
	b, ok := l.frame(at)
	if !ok {
		return Entry{}, false
	}
	h, _ := parseHead(b)
	kv := append([]byte(nil), b[h.size:len(b)-crc32.Size]...)
	l.crypt(kv, at)
	return Entry{At: at, Size: int64(len(b)), Meta: h.meta, Key: kv[:h.key], Value: kv[h.key:]}, true
}

// crypt encrypts or decrypts key and value of the entry at a place.
func (l *Log) crypt(kv []byte, at int64) {
	if l.block == nil {
		return
	}
	iv := l.iv
	binary.BigEndian.PutUint32(iv[12:], uint32(at))
	cipher.NewCTR(l.block, iv[:]).XORKeyStream(kv, kv)
}

// entryHead is what an entry begins with.
type entryHead struct {
	meta       byte
	size       int // of itself
	key, value int // their lengths
}

func (h entryHead) total() int { return h.size + h.key + h.value + crc32.Size }

// parseHead is false where no entry of ours can begin: we use neither user meta nor expiry.
func parseHead(b []byte) (h entryHead, ok bool) {
	if len(b) < 5 || b[0]&metaUnknown != 0 || b[1] != 0 {
		return h, false
	}
	key, n := binary.Uvarint(b[2:])
	if n <= 0 || key <= versionLen || key > longestKey {
		return h, false
	}
	value, m := binary.Uvarint(b[2+n:])
	if m <= 0 || value > longest || 2+n+m >= len(b) || b[2+n+m] != 0 {
		return h, false
	}
	return entryHead{b[0], 3 + n + m, int(key), int(value)}, true
}

// lengths reads the head at a place; the size is that of the whole entry, 0 if there is none.
func (l *Log) lengths(at int64) (h entryHead, size int) {
	h, ok := parseHead(l.bytes(at, int(min(24, l.end-at))))
	if !ok || at+int64(h.total()) > l.end {
		return h, 0
	}
	return h, h.total()
}

// Flips finds the single changed bytes because of which entries cannot be read. Set right, they may show further ones.
func (l *Log) Flips() (found []Change, err error) {
	fix := func(from, to int64) {
		if c, ok := l.flipped(from, to); ok {
			found = append(found, Change{int(from) + c.At, c.Xor})
		}
	}
	end, err := l.Walk(func(Entry) error { return nil }, func(h Hole) error { fix(h.From, h.To); return nil })
	if err == nil && end < l.end {
		fix(end, l.end)
	}
	return found, err
}

// flipped looks for the changed byte of the entry at a place, behind which the next begins at to, or nothing.
func (l *Log) flipped(at, to int64) (Change, bool) {
	sizes := []int64{to - at}
	if to == l.end { // the last entry's stated length may be the damage, and its checksum may end with zeros
		_, stated := l.lengths(at)
		sizes = []int64{int64(stated)}
		for end := to - crc32.Size; end <= to; end++ {
			sizes = append(sizes, end-at)
		}
	}

	for _, size := range sizes {
		if size <= crc32.Size || size > longestBit || l.unwritten(at, at+size) {
			continue
		}
		if c, ok := flippedEntry(bytes.Clone(l.bytes(at, int(size)))); ok {
			return c, true
		}
	}

	return Change{}, false
}

// unwritten tells whether a part of the log was never written. Encrypted bytes hold no such run of zeros.
func (l *Log) unwritten(from, to int64) bool {
	run := 0
	for at := from; at < to; {
		b := l.bytes(at, int(min(pageSize, to-at)))
		for _, v := range b {
			if run++; v != 0 {
				run = 0
			}
			if run == 2*aes.BlockSize {
				return true
			}
		}
		at += int64(len(b))
	}
	return false
}

// window reads a file in large pieces. What the disk cannot read is filled with ones, with which no entry begins.
type window struct {
	r   io.ReaderAt
	end int64
	buf []byte
	at  int64
}

// bytes returns n bytes from at on, valid until the next call; nil where there are not so many.
func (w *window) bytes(at int64, n int) []byte {
	if at < 0 || n < 0 || at+int64(n) > w.end {
		return nil
	}
	if at < w.at || at+int64(n) > w.at+int64(len(w.buf)) {
		w.read(at, int(min(int64(max(n, 1<<20)), w.end-at)))
	}
	return w.buf[at-w.at:][:n]
}

func (w *window) read(at int64, n int) {
	w.buf, w.at = append(w.buf[:0], make([]byte, n)...), at
	if m, err := w.r.ReadAt(w.buf, at); m == n || err == io.EOF {
		return
	}
	for from := 0; from < n; from += pageSize { // a bad sector: all around it can be read
		page := w.buf[from:min(from+pageSize, n)]
		if m, err := w.r.ReadAt(page, at+int64(from)); err != nil && err != io.EOF {
			copy(page[m:], bytes.Repeat([]byte{0xff}, len(page)))
		}
	}
}

// written finds the end of what is not zero: Badger makes its logs larger than what they hold.
func (w *window) written() int64 {
	for to := w.end; to > 0; {
		from := max(0, to-1<<20)
		b := w.bytes(from, int(to-from))
		if bytes.Count(b, []byte{0}) < len(b) {
			return from + int64(len(bytes.TrimRight(b, "\x00")))
		}
		to = from
	}
	return 0
}

// ReadAll reads a file of size bytes. What the disk cannot read is filled with ones.
func ReadAll(r io.ReaderAt, size int64) []byte {
	w := window{r: r, end: size}
	return w.bytes(0, int(size))
}

// flippedEntry finds the one change that makes b a whole entry of a log. It may change b.
func flippedEntry(b []byte) (Change, bool) {
	data := b[:len(b)-crc32.Size]
	c, ok := Flipped(data, binary.BigEndian.Uint32(b[len(data):]))
	if !ok {
		return c, false
	}

	b[c.At] ^= c.Xor
	h, ok := parseHead(b)
	return c, ok && h.total() == len(b)
}
