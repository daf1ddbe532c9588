// Package signmock has mocks of the outside systems that officials sign with, in their own formats and with their
// faults: [PC] for VGCA Sign Service, [Phone] for VNPT SmartCA and Viettel MySign, and [Responder] for OCSP.
//
// Each is an [http.Handler], safe for concurrent use. None shares a type of the wire with a client. Where the code of
// a refusal is not known, a comment says so.
package signmock

import (
	"net/http"
	"net/http/httptest"
)

// Transport serves every request by a handler in the same process, whatever its host is.
type Transport struct{ http.Handler }

// RoundTrip implements [http.RoundTripper]. A request that has ended meanwhile gets no answer.
func (t Transport) RoundTrip(r *http.Request) (*http.Response, error) {
	w := httptest.NewRecorder()
	if t.ServeHTTP(w, r); r.Context().Err() != nil {
		return nil, r.Context().Err()
	}
	return w.Result(), nil
}

type object = map[string]any
