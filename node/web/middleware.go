package web

import (
	"log/slog"
	"net/http"
	"net/netip"

	"motcua/node/web/pages/scan"
	"motcua/node/web/site/middleware"
)

// BehindProxy believes what a reverse proxy on this machine says of a request: the last address of X-Forwarded-For is
// where it comes from, and with X-Forwarded-Proto "https" it came encrypted. What other machines say of themselves is
// not believed. The log is told once when a request comes from this machine without such an address.
func BehindProxy(next http.Handler, log *slog.Logger) http.Handler {
	return middleware.BehindProxy(next, log)
}

// TrustProxies is [BehindProxy] for the proxies in some networks, which may stand in a row. This machine is believed
// only if it is among them.
func TrustProxies(next http.Handler, proxies []netip.Prefix, log *slog.Logger) http.Handler {
	return middleware.TrustProxies(next, proxies, log)
}

// PhonesOnly serves the page that takes pictures and nothing else, so that it can be offered over plain HTTP where
// desk and portal are not.
func PhonesOnly(next http.Handler) http.Handler {
	return scan.PhonesOnly(next)
}
