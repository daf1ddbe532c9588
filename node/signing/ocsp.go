package signing

import (
	"bytes"
	"context"
	"crypto/x509"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"time"

	"golang.org/x/crypto/ocsp"

	"motcua/node/base/httpclient"
	"motcua/node/base/probe"
	"motcua/node/document/pades"
)

// This file is an OCSP client (RFC 6960): it asks an authority whether a certificate is revoked.
//
// It calls the address that the certificate gives, so the caller must trust the issuer. The request holds digests of
// the issuer and the serial number. An answer counts only if the issuer has signed it, or a responder that the issuer
// has certified for that.

// Why there is no answer.
var (
	ErrOCSPUnreachable = errors.New("the authority does not answer")
	ErrOCSPAnswer      = errors.New("the authority's answer does not count")
)

const (
	callTime  = 10 * time.Second
	maxAnswer = 256 << 10
	skew      = 5 * time.Minute // between the clocks
)

// OCSPAddress is where a certificate's issuer answers, "" for nowhere.
func OCSPAddress(c *x509.Certificate) string {
	for _, s := range c.OCSPServer {
		if u, err := url.Parse(s); err == nil && u.Host != "" && (u.Scheme == "http" || u.Scheme == "https") {
			return s
		}
	}
	return ""
}

// AskOCSP asks once. Transport is nil for the network.
func AskOCSP(
	ctx context.Context, transport http.RoundTripper, c, issuer *x509.Certificate, now time.Time,
) (pades.Answer, error) {
	request, err := ocsp.CreateRequest(c, issuer, nil)
	if err != nil {
		return pades.Answer{}, err
	}
	r, err := http.NewRequestWithContext(ctx, http.MethodPost, OCSPAddress(c), bytes.NewReader(request))
	if err != nil {
		return pades.Answer{}, err
	}
	r.Header.Set("Content-Type", "application/ocsp-request")
	res, err := httpclient.Options{Timeout: callTime, MaxAnswer: maxAnswer, Transport: transport}.Client().Do(r)
	if err != nil {
		return pades.Answer{}, fmt.Errorf("%w: %v", ErrOCSPUnreachable, err)
	}
	defer res.Body.Close()
	body, err := io.ReadAll(res.Body)
	if err != nil || res.StatusCode != http.StatusOK {
		return pades.Answer{}, fmt.Errorf("%w: status %d", ErrOCSPUnreachable, res.StatusCode)
	}
	return read(body, c, issuer, now)
}

func read(body []byte, c, issuer *x509.Certificate, now time.Time) (a pades.Answer, _ error) {
	signed, bare := split(body)
	r, err := ocsp.ParseResponseForCert(bare, c, nil)
	status, refused := errors.AsType[ocsp.ResponseError](err)
	switch {
	case refused:
		return a, fmt.Errorf("%w: it says %q", ErrOCSPAnswer, status.Status)
	case err != nil:
		return a, fmt.Errorf("%w: it is no OCSP response about this certificate", ErrOCSPAnswer)
	case !signed.speaksFor(r, issuer, now):
		return a, fmt.Errorf("%w: neither the issuer nor its responder has signed it", ErrOCSPAnswer)
	case r.ThisUpdate.After(now.Add(skew)), !r.NextUpdate.IsZero() && r.NextUpdate.Before(now.Add(-skew)):
		return a, fmt.Errorf("%w: it is not for the present time", ErrOCSPAnswer)
	case r.Status == ocsp.Revoked:
		return pades.Answer{At: r.ThisUpdate, Revoked: r.RevokedAt}, nil
	case r.Status != ocsp.Good:
		return a, fmt.Errorf("%w: it does not know the certificate", ErrOCSPAnswer)
	}
	return pades.Answer{At: r.ThisUpdate}, nil
}

// ProbeOCSP asks about one certificate. The finding does not name it.
func ProbeOCSP(
	ctx context.Context, transport http.RoundTripper, c, issuer *x509.Certificate, now time.Time,
) probe.Finding {
	f := probe.Finding{Check: "asking " + OCSPAddress(c), Verdict: probe.Agrees, Says: "Its signed answer can be read."}
	switch _, err := AskOCSP(ctx, transport, c, issuer, now); {
	case errors.Is(err, ErrOCSPUnreachable):
		f.Verdict, f.Says = probe.Silent, err.Error()
		f.Remedy = "Let the node reach this address, or keep the revocation lists in its folder fresh."
	case err != nil:
		f.Verdict, f.Says = probe.Differs, err.Error()
		f.Remedy = "Check the node's clock. Keep the revocation lists fresh, and send us this report."
	}
	return f
}
