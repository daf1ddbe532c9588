package signing

import (
	"crypto"
	"crypto/rand"
	"crypto/rsa"
	"crypto/sha256"
	"crypto/x509"
	"encoding/asn1"
	"testing"
	"time"

	"golang.org/x/crypto/ocsp"

	"motcua/node/testkit/mock/trustmock"
)

func TestAnyEnclosedResponderMaySignAlsoWithPSS(t *testing.T) {
	must := func(b []byte, err error) []byte {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
		return b
	}
	ca, key := issued()
	responder := ca.Issue("OCSP", trustmock.RSA(), func(c *x509.Certificate) {
		c.ExtKeyUsage = []x509.ExtKeyUsage{x509.ExtKeyUsageOCSPSigning}
	})
	now := time.Now()
	plain := must(ocsp.CreateResponse(ca.Root, responder.Chain[0], ocsp.Response{
		Status: ocsp.Revoked, SerialNumber: key.Chain[0].SerialNumber, RevokedAt: now, ThisUpdate: now,
	}, responder.Private))
	s, _ := split(plain)
	counts := func(what string, want bool) {
		t.Helper()
		var e envelope
		decode(plain, &e)
		e.Body.Bytes = must(asn1.Marshal(s))
		a, err := read(must(asn1.Marshal(e)), key.Chain[0], ca.Root, now)
		if got := !a.Revoked.IsZero(); got != want {
			t.Errorf("%s: revoked = %v, %v; want %v", what, got, err, want)
		}
	}
	counts("no certificate", false)
	s.Certificates = []asn1.RawValue{{FullBytes: ca.Root.Raw}, {FullBytes: responder.Chain[0].Raw}}
	counts("the responder's certificate second", true)
	s.Signature.Bytes[9]++
	counts("a wrong signature", false)
	sum := sha256.Sum256(s.Data.FullBytes)
	s.Algorithm.Algorithm = oidPSS
	s.Signature.Bytes = must(responder.Private.Sign(rand.Reader, sum[:], &rsa.PSSOptions{Hash: crypto.SHA256}))
	counts("PSS", true)
	s.Signature.Bytes[9]++
	counts("a wrong signature with PSS", false)
}
