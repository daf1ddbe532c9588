package site

import (
	"net/http"

	"motcua/node/web/ui"
)

// PagePolicy is the Content-Security-Policy of a page. It allows styles and images from this server, forms that are
// sent to it, and no script.
const PagePolicy = "default-src 'none'; style-src 'self'; img-src 'self'; form-action 'self'; base-uri 'none'; " +
	"frame-ancestors 'none'"

// ScriptPolicy is [PagePolicy] for pages that run this server's own scripts, such as those that use a security key.
const ScriptPolicy = PagePolicy + "; script-src 'self'"

// FetchPolicy is [ScriptPolicy] for pages whose scripts send requests to this server: forms, the counter, and the
// screens of the waiting hall.
const FetchPolicy = ScriptPolicy + "; connect-src 'self'"

// WithFrames is added to a policy to allow the viewer's frame, and the browser's own PDF viewer in it.
const WithFrames = "; frame-src 'self'"

// guard is middleware that sets the security headers and refuses cross-site requests.
func (h *Host) guard(next http.Handler) http.Handler {
	cross := http.NewCrossOriginProtection()
	cross.SetDenyHandler(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		r.Header.Del("Accept") // answered like a program: another site's post has no cookies, and must set none
		showStatus(h.newRequest(w, r, langOf(r), ui.Portal), http.StatusForbidden, "")
	}))
	inner := cross.Handler(next)
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		setSecurityHeaders(w.Header(), r)
		inner.ServeHTTP(w, r)
	})
}

func setSecurityHeaders(header http.Header, r *http.Request) {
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
}
