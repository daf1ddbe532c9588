package server_test

import (
	"net/http"
	"testing"
	"testing/synctest"
	"time"

	"motcua/directory/server"
)

// TestToolsAreAnsweredWithoutAMajority: they are told that it is missing, and not left to wait.
func TestToolsAreAnsweredWithoutAMajority(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := newWorld(t, addrOf)
		w.startAll()
		must[server.Published](w, names[0], http.MethodPost, "/publish", publication())
		w.stop(names[1])
		w.stop(names[2])
		time.Sleep(time.Minute)
		must[server.Status](w, names[0], http.MethodGet, "/status", nil)
		for _, c := range []struct {
			method, path string
			q            any
		}{
			{http.MethodGet, "/catalogue", nil}, {http.MethodGet, "/publications", nil}, {http.MethodGet, "/tokens", nil},
			{http.MethodPost, "/publish", publication()}, {http.MethodPost, "/token", server.TokenRequest{Office: "H32.22327"}},
			{http.MethodPost, "/revoke", server.RevokeRequest{Office: "H32.22327", Reason: "stolen"}},
			{http.MethodGet, "/account?who=hoa.dienan", nil}, {http.MethodGet, "/accounts?office=H32.22327", nil},
			{http.MethodGet, "/account/policy", nil},
		} {
			begin := time.Now()
			_, status, said := askAdmin[any](w, names[0], c.method, c.path, c.q)
			if d := time.Since(begin); status != http.StatusServiceUnavailable || d > 30*time.Second {
				t.Errorf("%s %s: %d after %v, %s", c.method, c.path, status, d, said)
			}
		}
	})
}
