package https

import (
	"io"
	"net/http"
	"net/http/httptest"
	"testing"

	"motcua/directory/settings"
	"motcua/node/base/probe"
)

func TestAnAuthorityIsProbedByItsDirectory(t *testing.T) {
	s := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		switch r.Method + " " + r.URL.Path {
		case "GET /directory":
			io.WriteString(w, `{"newOrder": "/order", "newAccount": "/account", "newNonce": "/nonce"}`)
		case "GET /":
			io.WriteString(w, "<html>")
		default:
			panic(http.ErrAbortHandler)
		}
	}))
	defer s.Close()
	for path, want := range map[string]probe.Verdict{"/directory": probe.Agrees, "/": probe.Differs, "/x": probe.Silent} {
		if f := ProbeACME(t.Context(), settings.ACME{URL: s.URL + path}); f[0].Verdict != want {
			t.Errorf("%s: %+v", path, f)
		}
	}
}
