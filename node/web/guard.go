package web

import (
	"net/http"
	"strconv"
	"strings"

	"motcua/node/internal/heavy"
	"motcua/node/page"
	"motcua/node/text"
)

// policy lets a page take its style sheet and nothing else, run nothing, and send forms only back here.
const policy = "default-src 'none'; style-src 'self'; img-src 'self'; form-action 'self'; base-uri 'none'; " +
	"frame-ancestors 'none'"

// scripted is the policy of the few pages that ask a security key: they may run the one script of this server's own.
const scripted = policy + "; script-src 'self'"

// renewed is that of the counter and of the screens of the waiting hall, whose scripts ask this server.
const renewed = scripted + "; connect-src 'self'"

// guard sets the headers of every answer and stops requests that another site makes a browser send.
func (h *host) guard(next http.Handler) http.Handler {
	cross := http.NewCrossOriginProtection()
	cross.SetDenyHandler(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		showStatus(h.newCall(w, r, langOf(r), page.Portal), http.StatusForbidden, "")
	}))
	inner := cross.Handler(next)
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		header := w.Header()
		header.Set("Content-Security-Policy", policy)
		header.Set("X-Content-Type-Options", "nosniff")
		header.Set("X-Frame-Options", "DENY")
		// Under "no-referrer" browsers send "Origin: null" with every form. Over plain HTTP, and in Safari before 16.4,
		// the origin is all that tells our forms from those of another site.
		header.Set("Referrer-Policy", "same-origin")
		header.Set("Cross-Origin-Opener-Policy", "same-origin")
		header.Set("Cross-Origin-Resource-Policy", "same-origin")
		header.Set("Permissions-Policy", "camera=(), microphone=(), geolocation=()")
		if r.TLS != nil {
			header.Set("Strict-Transport-Security", "max-age=31536000")
		}
		inner.ServeHTTP(w, r)
	})
}

func langOf(r *http.Request) text.Lang {
	first, _, _ := strings.Cut(strings.TrimPrefix(r.URL.Path, "/"), "/")
	if l, ok := text.ParseLang(first); ok {
		return l
	}
	return text.VI
}

func (h *host) newCall(w http.ResponseWriter, r *http.Request, l text.Lang, door page.Site) *call {
	return &call{
		here: h.office.Code, now: h.office.Now, log: h.log, framer: h.framer, kept: h.kept, lookup: h.lookup,
		pool: &h.office.Blobs.Heavy, lists: h.office.Routes.SharedLists, w: w, r: r, l: l, door: door,
	}
}

// maxForm bounds the body of a form without files, in bytes: the answers of a form, encoded for the wire.
const maxForm = 512 << 10

// handle runs a handler and shows what went wrong.
func (h *host) handle(l text.Lang, door page.Site, serve handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		c := h.newCall(w, r, l, door)
		c.r = r.WithContext(heavy.WithSender(r.Context(), func() heavy.Sender { return senderOf(c) }))
		defer c.parts.close()
		w.Header().Set("Cache-Control", "no-store")
		if c.clock = h.office.Clock; r.Method == http.MethodPost {
			c.undated = c.clock.Ready() != nil // it may wait for the first comparison, so it comes before any reading
		}
		if err := serve(c); err != nil {
			h.failures.fail(c, err)
		}
	})
}

// serveKept serves bytes whose address changes with them, so that they may be kept for ever.
func serveKept(s page.Style, mediaType string) http.HandlerFunc {
	small := zipped(s.Bytes)
	return func(w http.ResponseWriter, r *http.Request) {
		body, h := s.Bytes, w.Header()
		h.Set("Content-Type", mediaType)
		h.Set("Cache-Control", "public, max-age=31536000, immutable")
		h.Set("Vary", "Accept-Encoding")
		if zips(r) {
			body = small
			h.Set("Content-Encoding", "gzip")
		}
		h.Set("Content-Length", strconv.Itoa(len(body)))
		w.Write(body)
	}
}

func serveMark(w http.ResponseWriter, _ *http.Request) {
	w.Header().Set("Content-Type", "image/svg+xml")
	w.Header().Set("Cache-Control", "public, max-age=86400")
	w.Write(page.Mark())
}
