package web

import (
	"net/http"
	"testing"

	"motcua/crypto/testdata/testenv"
)

// connections is the pool that the browsers and offices of all tests share.
var connections = http.DefaultTransport.(*http.Transport)

func TestMain(m *testing.M) {
	// An httptest.Server that ends closes all idle connections of the default transport. That can break a parallel
	// test's request whose response has no body, so the wrapper hides the method.
	http.DefaultTransport = struct{ http.RoundTripper }{connections}
	testenv.RunWithFewCollections(m)
}
