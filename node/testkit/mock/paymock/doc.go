// Package paymock has mock servers for money: the national payment platform, SePay and Casso.
//
// Each is an http.Handler that speaks the format which its adapter's package comment describes, and shares no code
// with that adapter. Where the sources name no code for a fault, the mock's codes are its own. Faults strike every
// n-th request, so a test is the same each time.
package paymock

import (
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"time"
)

var vietnam = time.FixedZone("", 7*60*60)

type object = map[string]any

func writeJSON(w http.ResponseWriter, status int, v any) {
	w.Header().Set("Content-Type", "application/json")
	w.WriteHeader(status)
	json.NewEncoder(w).Encode(v)
}

// strikes tells whether a fault of every n-th request hits the request with a number. Zero never does.
func strikes(n, request int) bool { return n > 0 && request%n == 0 }

// Direct is a transport that hands each request to a handler, without a network.
type Direct struct{ http.Handler }

// RoundTrip implements [http.RoundTripper].
func (d Direct) RoundTrip(r *http.Request) (*http.Response, error) {
	w := httptest.NewRecorder()
	d.ServeHTTP(w, r)
	return w.Result(), r.Context().Err()
}
