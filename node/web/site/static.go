package site

import (
	"net/http"
	"strconv"
	"sync"

	"motcua/node/web/ui"
)

// serveImmutable serves a file whose address changes with its content, so that browsers may cache it for ever.
func serveImmutable(s ui.Style, mediaType string) http.HandlerFunc {
	zipped := sync.OnceValue(func() []byte { return ZippedBest(s.Bytes) }) // at the first request, and not at the start
	return func(w http.ResponseWriter, r *http.Request) {
		body, h := s.Bytes, w.Header()
		h.Set("Content-Type", mediaType)
		h.Set("Cache-Control", "public, max-age=31536000, immutable")
		h.Set("Vary", "Accept-Encoding")
		if Zips(r) {
			body = zipped()
			h.Set("Content-Encoding", "gzip")
		}
		h.Set("Content-Length", strconv.Itoa(len(body)))
		w.Write(body)
	}
}

func serveFavicon(w http.ResponseWriter, _ *http.Request) {
	w.Header().Set("Content-Type", "image/svg+xml")
	w.Header().Set("Cache-Control", "public, max-age=86400")
	w.Write(ui.Mark())
}
