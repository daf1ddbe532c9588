package packfile

import (
	"io"
	"os"
	"slices"
	"time"

	"motcua/crypto/digest"
	"motcua/replication/storage/disk"
)

// Format says how one kind of pack is written.
type Format struct {
	Kind    string // in the title
	Version int
	Prefix  string // of a pack's name, before its number
	Size    int64  // a pack that has grown to so many bytes is followed by the next
	Passing bool   // files stay for a short while, so packs get no index
	Mark    byte   // the first byte of every head; not 'x', nor the first of Kind

	// AppendHead appends the head of a file.
	AppendHead func(b []byte, f *File) []byte
	// ParseHead reads the head at the start of b, false if there is none. Behind the end of a pack b has zeros.
	ParseHead func(b [MaxHead]byte, titled bool) (Head, bool)
	// Whole tells whether a file's bytes are those of its head. It is asked when a pack is scanned; nil: they are.
	Whole func(h Head, body []byte) bool
	// Prepare is given the files that are about to be written together. Its error fails them all. It may be nil.
	Prepare func(batch []*File) error
}

// MaxHead bounds a head, in bytes.
const MaxHead = 64

// erased takes the place of the mark of a file that was erased.
const erased = 'x'

// Head is what stands before a file. A format need not have At and Sum.
type Head struct {
	Name   digest.Digest
	Length int64 // of the head
	Size   int64 // of the file
	At     time.Time
	Sum    uint32
}

// readHead reads the head at a place, ErrNotFound where there is none.
func (f *Format) readHead(r io.ReaderAt, at int64, titled bool) (Head, error) {
	var b [MaxHead]byte
	n, err := r.ReadAt(b[:], at)
	if h, ok := f.ParseHead(b, titled); ok && b[0] == f.Mark && h.Length <= int64(n) {
		return h, nil
	}
	if err == nil || err == io.EOF {
		err = ErrNotFound
	}
	return Head{}, err
}

// scan finds the files of a pack that are whole. The others were cut off by a crash before anybody was told yes, or
// are erased or damaged.
func (f *Format) scan(pack *os.File, at int64, titled bool) (found []indexed, err error) {
	info, err := pack.Stat()
	if err != nil {
		return nil, err
	}
	var body []byte
	for at < info.Size() {
		h, err := f.readHead(pack, at, titled)
		end := at + h.Length + h.Size
		whole := err == nil && end <= info.Size()
		if whole && f.Whole != nil {
			body = slices.Grow(body[:0], int(h.Size))[:h.Size]
			_, err := pack.ReadAt(body, at+h.Length)
			whole = err == nil && f.Whole(h, body)
		}
		if whole {
			found, at = append(found, indexed{keyOf(h.Name), uint32(at)}), end
		} else {
			// Heads without a title may lack a checksum, and must not be looked for among other bytes.
			at, titled = disk.NextByte(pack, f.Mark, at+1, info.Size()), true
		}
	}
	return found, nil
}
