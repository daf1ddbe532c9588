package middleware

import (
	"crypto/tls"
	"log/slog"
	"net"
	"net/http"
	"net/netip"
	"slices"
	"strings"
	"sync"
)

// BehindProxy is [TrustProxies] for a reverse proxy on this machine.
func BehindProxy(next http.Handler, log *slog.Logger) http.Handler {
	loopback := []netip.Prefix{netip.MustParsePrefix("127.0.0.0/8"), netip.MustParsePrefix("::1/128")}
	return TrustProxies(next, loopback, log)
}

// TrustProxies is the middleware that decides a visitor's address. Rate limits, the desk's networks and the journal
// all read the RemoteAddr that it leaves.
//
// A request from one of the proxies takes its address from X-Forwarded-For, and X-Forwarded-Proto "https" marks it as
// encrypted. From anybody else, these headers count for nothing. It logs one warning if a proxy names no visitor.
func TrustProxies(next http.Handler, proxies []netip.Prefix, log *slog.Logger) http.Handler {
	warn := sync.OnceFunc(func() {
		log.Warn("a request has no address in X-Forwarded-For; if it came through the proxy, " +
			"have that write the visitor's address there, or one who guesses passwords slows everybody")
	})
	trusted := func(a netip.Addr) bool {
		return slices.ContainsFunc(proxies, func(p netip.Prefix) bool { return p.Contains(a) })
	}

	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		peer, _ := ParseAddress(r.RemoteAddr) // one that cannot be read is in no network
		if !trusted(peer) {
			next.ServeHTTP(w, r)
			return
		}

		r = r.WithContext(r.Context())
		if visitor := visitorOf(peer, headerList(r.Header, "X-Forwarded-For"), trusted); visitor.IsValid() {
			r.RemoteAddr = net.JoinHostPort(visitor.String(), "0")
		} else {
			warn()
		}
		schemes := headerList(r.Header, "X-Forwarded-Proto")
		if r.TLS == nil && strings.EqualFold(schemes[len(schemes)-1], "https") {
			r.TLS = new(tls.ConnectionState)
		}
		next.ServeHTTP(w, r)
	})
}

// visitorOf follows X-Forwarded-For from its end, where each proxy has added its own peer, to the first address that
// is no proxy's. What stands before that is the visitor's own claim. It returns the zero value if nobody is named.
func visitorOf(proxy netip.Addr, hops []string, trusted func(netip.Addr) bool) (visitor netip.Addr) {
	for _, hop := range slices.Backward(hops) {
		a, err := ParseAddress(hop)
		if err != nil {
			break
		}
		if a.IsLoopback() && !proxy.IsLoopback() { // another machine's loopback must not get the rights of ours
			return proxy
		}

		visitor = a
		if !trusted(a) {
			break
		}
		proxy = a
	}
	return visitor
}

// ParseAddress reads an address as proxies write it: with or without port, brackets and quotes.
func ParseAddress(s string) (netip.Addr, error) {
	s = strings.Trim(s, `"`)
	if host, _, err := net.SplitHostPort(s); err == nil {
		s = host
	}
	a, err := netip.ParseAddr(strings.Trim(s, "[]"))
	return a.Unmap().WithZone(""), err
}

// headerList returns the values of a list in a header, over all its lines. A missing header has one empty value.
func headerList(h http.Header, name string) []string {
	list := strings.Split(strings.Join(h.Values(name), ","), ",")
	for i := range list {
		list[i] = strings.TrimSpace(list[i])
	}
	return list
}
