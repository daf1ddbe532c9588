package web

import (
	"log/slog"
	"net/http"
	"net/http/httptest"
	"net/netip"
	"strings"
	"testing"

	"motcua/node/web/middleware"
	"motcua/node/web/site"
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
		middleware.BehindProxy(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
			if got := (&site.Request{R: r}).Address(); got != c.address || (r.TLS != nil) != c.secure {
				t.Errorf("%s: address %s, encrypted %v", c.what, got, r.TLS != nil)
			}
		}), slog.New(slog.NewTextHandler(&log, nil))).ServeHTTP(httptest.NewRecorder(), r)
		if warned := strings.Contains(log.String(), "X-Forwarded-For"); warned != (c.address == "127.0.0.1") {
			t.Errorf("%s: the log has %q", c.what, &log)
		}
	}
}

func TestOnlyNamedProxiesAreBelieved(t *testing.T) {
	proxies := []netip.Prefix{netip.MustParsePrefix("10.0.0.0/28")}
	for _, c := range []struct{ what, peer, lines, want string }{
		{"a proxy", "10.0.0.5:1", "203.0.113.7", "203.0.113.7"},
		{"on a socket of IPv6", "[::ffff:10.0.0.5]:1", "203.0.113.7", "203.0.113.7"},
		{"a firewall before it", "10.0.0.5:1", "203.0.113.7, 10.0.0.6", "203.0.113.7"},
		{"each adds a line", "10.0.0.5:1", "192.0.2.1\n203.0.113.7\n10.0.0.6", "203.0.113.7"},
		{"a visitor who names a proxy", "10.0.0.5:1", "192.0.2.1, 10.0.0.6, 203.0.113.7", "203.0.113.7"},
		{"a claim before nonsense", "10.0.0.5:1", "192.0.2.1, unknown", "10.0.0.5"},
		{"the proxy's own loopback", "10.0.0.5:1", "192.0.2.1, 127.0.0.1", "10.0.0.5"},
		{"the proxy's neighbour", "10.0.0.16:1", "192.0.2.1", "10.0.0.16"},
		{"this machine", "127.0.0.1:1", "192.0.2.1", "127.0.0.1"},
	} {
		r := httptest.NewRequest(http.MethodGet, "/vi/", nil)
		r.RemoteAddr = c.peer
		r.Header["X-Forwarded-For"] = strings.Split(c.lines, "\n")

		var got string
		note := http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) { got = (&site.Request{R: r}).Address() })
		middleware.TrustProxies(note, proxies, slog.New(slog.DiscardHandler)).ServeHTTP(httptest.NewRecorder(), r)
		if got != c.want {
			t.Errorf("%s: address = %s, want %s", c.what, got, c.want)
		}
	}
}
