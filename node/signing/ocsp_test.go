package signing

import (
	"crypto/x509"
	"errors"
	"fmt"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"motcua/node/base/probe"
	"motcua/node/testkit/mock/signmock"
	"motcua/node/testkit/mock/trustmock"
)

func issued() (*trustmock.Authority, *trustmock.Key) {
	ca := trustmock.NewAuthority(trustmock.ECDSA(), time.Now)
	return ca, ca.Issue("Đinh Quang Vinh", trustmock.ECDSA(), func(c *x509.Certificate) {
		c.OCSPServer = []string{"ldap://127.0.0.1", "http://127.0.0.1/ocsp"}
	})
}

func TestOnlyTheIssuersPresentWordCounts(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		ca, key := issued()
		other, _ := issued()
		proper, since := signmock.NewResponder(ca), time.Now().Add(-time.Hour)
		for name, c := range map[string]struct {
			responder *signmock.Responder
			later     time.Duration
			want      error
		}{
			"its responder":     {proper, 0, nil},
			"an old answer":     {proper, 25 * time.Hour, ErrOCSPAnswer},
			"a future answer":   {proper, -time.Hour, ErrOCSPAnswer},
			"another authority": {signmock.NewResponder(other), 0, ErrOCSPAnswer},
			"a subscriber": {signmock.NewResponder(ca, func(c *x509.Certificate) { c.ExtKeyUsage = nil }), 0,
				ErrOCSPAnswer},
			"an ended one": {signmock.NewResponder(ca, func(c *x509.Certificate) { c.NotAfter = since }), 0,
				ErrOCSPAnswer},
		} {
			c.responder.Revoke(key, since)
			a, err := AskOCSP(t.Context(), signmock.Transport{Handler: c.responder}, key.Chain[0], ca.Root,
				time.Now().Add(c.later))
			if !errors.Is(err, c.want) || a.Revoked.Equal(since) != (c.want == nil) {
				t.Errorf("%s: %v, %v", name, a, err)
			}
		}
	})
}

func TestProbe(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		ca, key := issued()
		responder := signmock.NewResponder(ca)
		for fault, want := range map[signmock.Fault]probe.Verdict{
			signmock.None: probe.Agrees, signmock.Busy: probe.Differs, signmock.OtherFormat: probe.Differs,
			signmock.Down: probe.Silent, signmock.Silent: probe.Silent,
		} {
			responder.SetFault(fault)
			f := ProbeOCSP(t.Context(), signmock.Transport{Handler: responder}, key.Chain[0], ca.Root, time.Now())
			if f.Verdict != want || strings.Contains(fmt.Sprint(f), "Vinh") {
				t.Errorf("%q: %+v", fault, f)
			}
		}
	})
}
