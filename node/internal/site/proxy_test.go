package site

import (
	"log/slog"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
)

// TestWhatAProxyIsBelieved: the address and the encryption that a proxy on this machine adds; nothing that a browser
// or another machine says of itself.
func TestWhatAProxyIsBelieved(t *testing.T) {
	for _, c := range []struct {
		what, peer, from, proto, address string
		secure                           bool
	}{
		{"a proxy", "127.0.0.1:5000", "203.0.113.7", "https", "203.0.113.7", true},
		{"a proxy of IPv6", "[::1]:5000", "2001:db8::7", "https", "2001:db8::7", true},
		{"with a port", "127.0.0.1:5000", "10.9.9.9, 203.0.113.8:51234", "http", "203.0.113.8", false},
		{"IPv6 with a port", "127.0.0.1:5000", "[2001:db8::7]:443", "http", "2001:db8::7", false},
		{"in brackets and quotes", "127.0.0.1:5000", `"[2001:db8::7]"`, "http", "2001:db8::7", false},
		{"IPv4 written as IPv6", "127.0.0.1:5000", "::ffff:203.0.113.8", "http", "203.0.113.8", false},
		{"a browser that made up an address", "127.0.0.1:5000", "10.9.9.9, 203.0.113.7", "http", "203.0.113.7", false},
		{"another machine", "203.0.113.9:5000", "10.9.9.9", "https", "203.0.113.9", false},
		{"a proxy that says nothing", "127.0.0.1:5000", "", "", "127.0.0.1", false},
		{"a proxy that says nonsense", "127.0.0.1:5000", "unknown", "HTTPS", "127.0.0.1", true},
	} {
		r := httptest.NewRequest(http.MethodGet, "/vi/", nil)
		r.RemoteAddr = c.peer
		if c.from != "" {
			r.Header.Set("X-Forwarded-For", c.from)
			r.Header.Set("X-Forwarded-Proto", c.proto)
		}
		var log strings.Builder
		BehindProxy(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
			if got := (&Request{R: r}).Address(); got != c.address || (r.TLS != nil) != c.secure {
				t.Errorf("%s: address %s, encrypted %v", c.what, got, r.TLS != nil)
			}
		}), slog.New(slog.NewTextHandler(&log, nil))).ServeHTTP(httptest.NewRecorder(), r)
		if warned := strings.Contains(log.String(), "X-Forwarded-For"); warned != (c.address == "127.0.0.1") {
			t.Errorf("%s: the log has %q", c.what, &log)
		}
	}
}
