package blob

import (
	"bytes"

	"motcua/crypto/digest"
	"motcua/node/base/cache"
	"motcua/node/document/pdf"
)

// unsignedFiles are the last PDFs that were put and bear no signature.
type unsignedFiles = cache.LRU[digest.Digest, struct{}]

func newUnsignedFiles() unsignedFiles { return cache.NewLRU[digest.Digest, struct{}](4096) }

// IsUnsigned is true if this process has put a PDF lately, and has seen no signature in it. So a page that tells of
// signatures need not read megabytes of scans. False says nothing.
func (s *Store) IsUnsigned(blob digest.Digest) bool {
	_, ok := s.unsigned.Get(blob)
	return ok
}

// markFinder looks for [pdf.SignatureMark] in what is written to it.
type markFinder struct {
	found bool
	end   []byte // of what came before; a mark may begin there
}

func (f *markFinder) Write(b []byte) (int, error) {
	const most = len(pdf.SignatureMark) - 1
	mark := []byte(pdf.SignatureMark)
	seam := append(f.end, b[:min(len(b), most)]...)
	f.found = f.found || bytes.Contains(seam, mark) || bytes.Contains(b, mark)
	last := b
	if len(b) < most {
		last = seam
	}
	f.end = append(seam[:0], last[max(0, len(last)-most):]...)
	return len(b), nil
}
