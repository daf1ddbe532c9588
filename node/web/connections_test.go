package web

import "net/http"

// connections is the pool that the browsers and offices of all tests share.
var connections = wrapDefaultTransport()

// An httptest.Server that ends closes all idle connections of the default transport. That can break a parallel test's
// request whose response has no body, so the wrapper hides the method.
func wrapDefaultTransport() *http.Transport {
	pool := http.DefaultTransport.(*http.Transport)
	http.DefaultTransport = struct{ http.RoundTripper }{pool}
	return pool
}
