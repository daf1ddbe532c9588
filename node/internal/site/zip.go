package site

import (
	"bytes"
	"net/http"
	"strings"
	"sync"

	"github.com/klauspost/compress/gzip"
)

// Zips tells whether the browser takes gzip: over a slow line a page is then a third of its size.
func Zips(r *http.Request) bool {
	for part := range strings.SplitSeq(r.Header.Get("Accept-Encoding"), ",") {
		name, q, _ := strings.Cut(strings.TrimSpace(part), ";")
		if name == "gzip" && strings.ReplaceAll(q, " ", "") != "q=0" {
			return true
		}
	}
	return false
}

// zippers are used again, for each takes most of a megabyte.
var zippers = sync.Pool{New: func() any { return gzip.NewWriter(nil) }}

func Zipped(b []byte) []byte {
	out := bytes.NewBuffer(make([]byte, 0, len(b)/3))
	w := zippers.Get().(*gzip.Writer)
	defer zippers.Put(w)
	w.Reset(out)
	w.Write(b) // a buffer takes everything
	w.Close()
	return out.Bytes()
}
