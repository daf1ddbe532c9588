package signing

import (
	"crypto"
	"crypto/rsa"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/asn1"
	"slices"
	"time"

	"golang.org/x/crypto/ocsp"
)

// The library x/crypto/ocsp takes the first enclosed certificate for the signer's, and knows no RSA-PSS. So it gets an
// answer without certificates, and the signature is checked here.

// envelope is OCSPResponse of RFC 6960, 4.2.1.
type envelope struct {
	Status asn1.Enumerated
	Body   struct {
		Type  asn1.ObjectIdentifier
		Bytes []byte
	} `asn1:"explicit,tag:0"`
}

// signedAnswer is BasicOCSPResponse.
type signedAnswer struct {
	Data         asn1.RawValue
	Algorithm    pkix.AlgorithmIdentifier
	Signature    asn1.BitString
	Certificates []asn1.RawValue `asn1:"explicit,tag:0,optional"`
}

// maxEnclosed bounds the certificates that are tried.
const maxEnclosed = 10

// split reads an answer, and also returns it without its certificates. What it cannot read, it returns unchanged.
func split(body []byte) (s signedAnswer, bare []byte) {
	var e envelope
	if !decode(body, &e) || !decode(e.Body.Bytes, &s) {
		return signedAnswer{}, body
	}
	without := s
	without.Certificates = nil
	// A failure leaves no bytes, which package ocsp refuses.
	e.Body.Bytes, _ = asn1.Marshal(without)
	bare, _ = asn1.Marshal(e)
	return s, bare
}

func decode(der []byte, v any) bool {
	rest, err := asn1.Unmarshal(der, v)
	return err == nil && len(rest) == 0
}

// speaksFor tells whether the issuer has signed the answer, or a responder that the issuer has certified.
func (s signedAnswer) speaksFor(r *ocsp.Response, issuer *x509.Certificate, now time.Time) bool {
	for _, raw := range s.Certificates[:min(len(s.Certificates), maxEnclosed)] {
		c, err := x509.ParseCertificate(raw.FullBytes)
		if err == nil && isResponder(c, issuer, now) && s.signedBy(r, c) {
			return true
		}
	}
	return s.signedBy(r, issuer)
}

func isResponder(c, issuer *x509.Certificate, now time.Time) bool {
	return slices.Contains(c.ExtKeyUsage, x509.ExtKeyUsageOCSPSigning) &&
		!now.Before(c.NotBefore) && !now.After(c.NotAfter) &&
		issuer.CheckSignature(c.SignatureAlgorithm, c.RawTBSCertificate, c.Signature) == nil
}

var oidPSS = asn1.ObjectIdentifier{1, 2, 840, 113549, 1, 1, 10}

// signedBy takes RSA-PSS with any of three hashes, and a salt of any length.
func (s signedAnswer) signedBy(r *ocsp.Response, c *x509.Certificate) bool {
	key, isRSA := c.PublicKey.(*rsa.PublicKey)
	if !isRSA || !s.Algorithm.Algorithm.Equal(oidPSS) {
		return r.CheckSignatureFrom(c) == nil
	}
	return slices.ContainsFunc([]crypto.Hash{crypto.SHA256, crypto.SHA384, crypto.SHA512}, func(hash crypto.Hash) bool {
		h := hash.New()
		h.Write(r.TBSResponseData)
		return rsa.VerifyPSS(key, hash, h.Sum(nil), r.Signature, nil) == nil
	})
}
