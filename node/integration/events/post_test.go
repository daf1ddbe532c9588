//go:build e2e

// These tests are quick to run but slow to build: for a test inside this package, Go compiles office again.

package events

import (
	"net/http"
	"net/http/httptest"
	"testing"

	"motcua/node/store"
)

// TestWhichAddressesAreTaken judges texts; nothing is connected to.
func TestWhichAddressesAreTaken(t *testing.T) {
	for address, want := range map[string]bool{
		"https://program.invalid/events": true, "http://10.0.0.7:9000": true, "https://192.0.2.1": true,
		"http://192.0.2.1": false, "http://127.0.0.1": false, "http://[::ffff:127.0.0.1]": false,
		"https://[fe80::1]": false, "https://0.0.0.0": false, "ftp://program.invalid": false, "http://": false,
	} {
		if err := checkURL(store.Webhook{URL: address}); (err == nil) != want {
			t.Errorf("%s: %v", address, err)
		}
	}
}

func TestTheAddressIsCheckedAtEachConnection(t *testing.T) {
	own := httptest.NewServer(http.NotFoundHandler())
	defer own.Close()
	for _, allowed := range []bool{false, true} {
		resp, err := new(Webhooks).client(store.Webhook{URL: own.URL, Loopback: allowed}).Get(own.URL)
		if (err == nil) != allowed {
			t.Errorf("loopback allowed %v: %v", allowed, err)
		}
		if err == nil {
			resp.Body.Close()
		}
	}
}

func FuzzCursor(f *testing.F) {
	f.Add("12")
	f.Add("12-00000000000000ff")
	f.Fuzz(func(t *testing.T, s string) {
		if p, ok := parseCursor(s); ok {
			if again, ok := parseCursor(Cursor(p)); !ok || again != p {
				t.Errorf("%q is %v, and then %v", s, p, again)
			}
		}
	})
}
