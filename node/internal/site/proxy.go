package site

import (
	"crypto/tls"
	"log/slog"
	"net"
	"net/http"
	"net/netip"
	"strings"
	"sync"
)

// BehindProxy is middleware that trusts the headers of a reverse proxy on this machine. The last address of
// X-Forwarded-For becomes the remote address, and X-Forwarded-Proto "https" marks the request as encrypted. It
// ignores these headers from other machines. It logs one warning if a local request has no such address.
func BehindProxy(next http.Handler, log *slog.Logger) http.Handler {
	warn := sync.OnceFunc(func() {
		log.Warn("a request has no address in X-Forwarded-For; if it came through the proxy, " +
			"have that write the visitor's address there, or one who guesses passwords slows everybody")
	})
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if local(r.RemoteAddr) {
			r = forwarded(r, warn)
		}
		next.ServeHTTP(w, r)
	})
}

// local tells whether an address is this machine's own.
func local(address string) bool {
	a, err := netip.ParseAddrPort(address)
	return err == nil && a.Addr().Unmap().IsLoopback()
}

// forwarded is the request as the proxy got it.
func forwarded(r *http.Request, noAddress func()) *http.Request {
	out := r.WithContext(r.Context())
	if a, err := forwardedAddress(last(r.Header, "X-Forwarded-For")); err == nil {
		out.RemoteAddr = net.JoinHostPort(a.String(), "0")
	} else {
		noAddress()
	}
	if strings.EqualFold(last(r.Header, "X-Forwarded-Proto"), "https") {
		out.TLS = new(tls.ConnectionState)
	}
	return out
}

// forwardedAddress reads an address as proxies write it: with or without port, brackets and quotes.
func forwardedAddress(s string) (netip.Addr, error) {
	s = strings.Trim(s, `"`)
	if host, _, err := net.SplitHostPort(s); err == nil {
		s = host
	}
	a, err := netip.ParseAddr(strings.Trim(s, "[]"))
	return a.Unmap().WithZone(""), err
}

// last is the last value of a list in a header: the one that the proxy has added, whatever the browser sent before.
func last(h http.Header, name string) string {
	all := h.Values(name)
	if len(all) == 0 {
		return ""
	}
	list := strings.Split(all[len(all)-1], ",")
	return strings.TrimSpace(list[len(list)-1])
}
