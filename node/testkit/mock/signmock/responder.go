package signmock

import (
	"crypto/x509"
	"io"
	"net/http"
	"sync"
	"time"

	"golang.org/x/crypto/ocsp"

	"motcua/node/testkit/mock/trustmock"
)

// Responder answers OCSP requests for an authority, with a key that the authority has certified for that.
type Responder struct {
	ca  *trustmock.Authority
	key *trustmock.Key

	mu      sync.Mutex
	revoked map[string]time.Time // by serial number
	fault   Fault
}

// NewResponder makes a responder. With edits, its certificate differs from a proper one.
func NewResponder(ca *trustmock.Authority, edits ...func(*x509.Certificate)) *Responder {
	proper := func(c *x509.Certificate) { c.ExtKeyUsage = []x509.ExtKeyUsage{x509.ExtKeyUsageOCSPSigning} }
	key := ca.Issue("OCSP thử nghiệm", trustmock.ECDSA(), append([]func(*x509.Certificate){proper}, edits...)...)
	return &Responder{ca: ca, key: key, revoked: map[string]time.Time{}}
}

// Revoke revokes a key since a time. The zero time lifts that.
func (o *Responder) Revoke(k *trustmock.Key, since time.Time) {
	o.mu.Lock()
	defer o.mu.Unlock()
	o.revoked[k.Chain[0].SerialNumber.String()] = since
}

// SetFault sets Down, Silent, Busy, OtherFormat or None.
func (o *Responder) SetFault(f Fault) {
	o.mu.Lock()
	defer o.mu.Unlock()
	o.fault = f
}

func (o *Responder) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	body, _ := io.ReadAll(io.LimitReader(r.Body, 8<<10))
	request, err := ocsp.ParseRequest(body)
	if err != nil || r.Header.Get("Content-Type") != "application/ocsp-request" {
		w.Write(ocsp.MalformedRequestErrorResponse)
		return
	}
	o.mu.Lock()
	fault, since := o.fault, o.revoked[request.SerialNumber.String()]
	o.mu.Unlock()
	if fault == Busy {
		w.Write(ocsp.TryLaterErrorResponse)
		return
	}
	if fault.answers(w, r) {
		return
	}
	answer := ocsp.Response{
		Status: ocsp.Good, SerialNumber: request.SerialNumber, Certificate: o.key.Chain[0], RevokedAt: since,
		ThisUpdate: o.ca.Now(), NextUpdate: o.ca.Now().Add(24 * time.Hour),
	}
	if !since.IsZero() {
		answer.Status = ocsp.Revoked
	}
	b, err := ocsp.CreateResponse(o.ca.Root, o.key.Chain[0], answer, o.key.Private)
	if err != nil {
		b = ocsp.InternalErrorErrorResponse
	}
	w.Header().Set("Content-Type", "application/ocsp-response")
	w.Write(b)
}
