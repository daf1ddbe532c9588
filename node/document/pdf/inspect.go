package pdf

import (
	"bytes"
	"compress/flate"
	"io"
	"regexp"
)

// Viewers repair much that this package cannot read. So Inspect parses nothing: it looks for the parts without which
// no viewer shows a page.

// The bounds of the search in object streams.
const (
	maxPacks       = 2000
	maxPackedBytes = 8 << 20
)

var (
	pageTreeMark = regexp.MustCompile(`/Pages[\x00\s]*[0-9%<]`)
	pageMark     = regexp.MustCompile(`/Page[\x00\s/>%]`)
)

// Inspect finds out whether a file lacks a part that every viewer needs. It fails with [ErrCutShort], [ErrNoPages] or
// [ErrNoObjects]. Otherwise it counts the objects that call themselves pages, as far as it sees them: at least 1.
func Inspect(b []byte) (pages int, err error) {
	last := lastObject(b)
	if last < 0 {
		return 0, ErrNoObjects
	}
	hasRoot := has(b, "/Root")
	// A linearized file has a trailer at its beginning too, so viewers do without its last cross-reference stream.
	ends := endsAfter(b[last:]) || has(b[:min(len(b), 2048)], "/Linearized") && has(b[last:], "/XRef")
	if !ends || !hasRoot && !has(b[last:], "%%EOF") {
		return 0, ErrCutShort
	}
	packed, all := unpackAll(b)
	hasTree, hasContents := false, false
	for _, part := range [][]byte{b, packed} {
		pages += len(pageMark.FindAllIndex(part, maxParts))
		hasTree, hasContents = hasTree || pageTreeMark.Match(part), hasContents || has(part, "/Contents")
	}
	if !hasRoot || all && (!hasTree || pages == 0 && !hasContents) {
		return 0, ErrNoPages
	}
	return max(pages, 1), nil
}

func has(b []byte, mark string) bool { return bytes.Contains(b, []byte(mark)) }

// lastObject is the offset of the last object that is a dictionary with a key, or a stream; -1 for none.
func lastObject(b []byte) int {
	const white = "\x00\t\n\f\r "
	for at := bytes.LastIndex(b, []byte("obj")); at >= 0; at = bytes.LastIndex(b[:at], []byte("obj")) {
		rest, ok := bytes.CutPrefix(bytes.TrimLeft(b[at+len("obj"):], white), []byte("<<"))
		if ok && bytes.HasPrefix(bytes.TrimLeft(rest, white), []byte("/")) {
			return at
		}
	}
	return -1
}

// endsAfter tells whether the bytes from the last object on have a part of a file's end: a table, a trailer, the last
// line, or the whole of a cross-reference stream.
func endsAfter(last []byte) bool {
	for _, mark := range []string{"%%EOF", "startxref", "trailer", "\nxref", "\rxref"} {
		if has(last, mark) {
			return true
		}
	}
	return has(last, "/XRef") && has(last, "endstream")
}

// unpackAll inflates the object streams as far as each can be read. All is false where some may hold more.
func unpackAll(b []byte) (packed []byte, all bool) {
	const mark, headSize = "/ObjStm", 512
	var out bytes.Buffer
	encrypted, from := has(b, "/Encrypt"), 0
	for range maxPacks {
		i := bytes.Index(b[from:], []byte(mark))
		if i < 0 {
			return out.Bytes(), true
		}
		before := b[max(from, from+i-headSize) : from+i]
		after, data, _ := bytes.Cut(b[from+i:], []byte("stream"))
		head := string(before[bytes.LastIndex(before, []byte("obj"))+1:]) + string(after[:min(len(after), headSize)])
		if encrypted || !onlyFlate([]byte(head)) {
			break
		}
		packed := bytes.NewReader(bytes.TrimLeft(data, " \r\n"))
		packed.Seek(2, io.SeekStart) // the header of zlib; viewers ignore its checksum too
		out.ReadFrom(io.LimitReader(flate.NewReader(packed), int64(maxPackedBytes-out.Len())))
		if out.Len() >= maxPackedBytes {
			break
		}
		out.WriteByte('\n')
		from = len(b) - packed.Len()
	}
	return out.Bytes(), false
}

func onlyFlate(head []byte) bool {
	return has(head, "/FlateDecode") && bytes.Count(head, []byte("Decode")) == 1
}
