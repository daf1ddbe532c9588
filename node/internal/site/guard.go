package site

import (
	"net/http"
	"strconv"
	"strings"

	"motcua/node/internal/heavy"
	"motcua/node/internal/ui"
	"motcua/node/text"
)

// PagePolicy lets a page take its style sheet and nothing else, run nothing, and send forms only back here.
const PagePolicy = "default-src 'none'; style-src 'self'; img-src 'self'; form-action 'self'; base-uri 'none'; " +
	"frame-ancestors 'none'"

// ScriptPolicy is the policy of the few pages that ask a security key: they may run the one script of this server's
// own.
const ScriptPolicy = PagePolicy + "; script-src 'self'"

// FetchPolicy is that of the counter and of the screens of the waiting hall, whose scripts ask this server.
const FetchPolicy = ScriptPolicy + "; connect-src 'self'"

// guard sets the headers of every answer and stops requests that another site makes a browser send.
func (h *Host) guard(next http.Handler) http.Handler {
	cross := http.NewCrossOriginProtection()
	cross.SetDenyHandler(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		showStatus(h.newCall(w, r, langOf(r), ui.Portal), http.StatusForbidden, "")
	}))
	inner := cross.Handler(next)
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		header := w.Header()
		header.Set("Content-Security-Policy", PagePolicy)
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

func (h *Host) newCall(w http.ResponseWriter, r *http.Request, l text.Lang, door ui.Site) *Request {
	return &Request{
		Here: h.Office.Code, Now: h.Office.Now, Log: h.log, framer: h.framer, Unsent: h.kept, Lookup: h.Lookup,
		Pool: &h.Office.Blobs.Heavy, Lists: h.Office.Routes.SharedLists, W: w, R: r, Lang: l, Site: door,
	}
}

// MaxForm bounds the body of a form without files, in bytes: the answers of a form, encoded for the wire.
const MaxForm = 512 << 10

// handle runs a handler and shows what went wrong.
func (h *Host) handle(l text.Lang, door ui.Site, serve Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		c := h.newCall(w, r, l, door)
		c.R = r.WithContext(heavy.WithSender(r.Context(), func() heavy.Sender { return senderOf(c) }))
		defer c.Parts.close()
		w.Header().Set("Cache-Control", "no-store")
		if c.Clock = h.Office.Clock; r.Method == http.MethodPost {
			c.undated = c.Clock.Ready() != nil // it may wait for the first comparison, so it comes before any reading
		}
		if err := serve(c); err != nil {
			h.failures.fail(c, err)
		}
	})
}

// serveKept serves bytes whose address changes with them, so that they may be kept for ever.
func serveKept(s ui.Style, mediaType string) http.HandlerFunc {
	small := Zipped(s.Bytes)
	return func(w http.ResponseWriter, r *http.Request) {
		body, h := s.Bytes, w.Header()
		h.Set("Content-Type", mediaType)
		h.Set("Cache-Control", "public, max-age=31536000, immutable")
		h.Set("Vary", "Accept-Encoding")
		if Zips(r) {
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
	w.Write(ui.Mark())
}

// WithFrames is what a policy needs for the viewer's frame, and for the browser's own PDF viewer in that.
const WithFrames = "; frame-src 'self'"
