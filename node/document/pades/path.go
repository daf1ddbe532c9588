package pades

import (
	"bytes"
	"cmp"
	"crypto"
	"crypto/ed25519"
	"crypto/x509"
	"crypto/x509/pkix"
	"slices"
	"strings"
	"time"
)

// maxLinks bounds the signatures that are tried on the way from one certificate to the roots.
const maxLinks = 100

// ancestry is a certificate with the authorities above it, as far as their signatures hold.
type ancestry struct {
	all    []*x509.Certificate // the certificate itself first
	issuer map[*x509.Certificate]*x509.Certificate
}

// ancestryOf looks for the issuers of a certificate among the candidates, and for theirs.
func ancestryOf(c *x509.Certificate, candidates []*x509.Certificate) ancestry {
	a, tried := ancestry{[]*x509.Certificate{c}, map[*x509.Certificate]*x509.Certificate{}}, 0
	for i := 0; i < len(a.all); i++ {
		c := a.all[i]
		for _, issuer := range candidates {
			if !bytes.Equal(c.RawIssuer, issuer.RawSubject) || c.Equal(issuer) {
				continue
			}
			if tried++; tried > maxLinks {
				return ancestry{all: a.all[:1]} // a part of it could end below an authority that is revoked
			}
			if !may(issuer, x509.KeyUsageCertSign) ||
				!hasSigned(issuer, c.SignatureAlgorithm, c.RawTBSCertificate, c.Signature) {
				continue
			}
			a.issuer[c] = cmp.Or(a.issuer[c], issuer)
			if !slices.ContainsFunc(a.all, issuer.Equal) {
				a.all = append(a.all, issuer)
			}
		}
	}
	return a
}

// may tells whether a certificate is an authority's, with a key for this use (RFC 5280, 4.2.1.3 and 4.2.1.9).
func may(c *x509.Certificate, use x509.KeyUsage) bool {
	return (c.IsCA || c.Version < 3) && (c.KeyUsage == 0 || c.KeyUsage&use != 0)
}

// paths are the ways to a root that keep all rules of RFC 5280 at a time: dates, lengths, names and policies.
//
// Package x509 knows those rules, but refuses SHA-1 and RSA without NULL in a certificate. So it gets copies, in which
// each key has a stand-in, and each signature that [ancestryOf] has verified is made again by its issuer's stand-in.
func (a ancestry) paths(roots []*x509.Certificate, at time.Time) [][]*x509.Certificate {
	o := x509.VerifyOptions{
		Roots: x509.NewCertPool(), Intermediates: x509.NewCertPool(),
		CurrentTime: clockAt(at), KeyUsages: []x509.ExtKeyUsage{x509.ExtKeyUsageAny},
	}
	copies := make([]*x509.Certificate, len(a.all))
	for i, c := range a.all {
		x := *c
		x.PublicKey, x.SignatureAlgorithm, x.Signature = standIn(c).Public(), x509.PureEd25519, nil
		if issuer := a.issuer[c]; issuer != nil {
			x.Signature = ed25519.Sign(standIn(issuer), c.RawTBSCertificate)
		}
		copies[i] = &x
		o.Intermediates.AddCert(&x)
		if slices.ContainsFunc(roots, c.Equal) {
			o.Roots.AddCert(&x)
		}
	}
	paths, _ := copies[0].Verify(o) // none with an error
	for _, path := range paths {
		for i, x := range path {
			path[i] = a.all[slices.IndexFunc(a.all, x.Equal)]
		}
	}
	return paths
}

// clockAt is a time for package x509, to which the zero time would mean the clock's.
func clockAt(at time.Time) time.Time { return at.Add(time.Nanosecond) }

// standIn is no secret: it signs only the copies in [ancestry.paths].
func standIn(c *x509.Certificate) ed25519.PrivateKey {
	return ed25519.NewKeyFromSeed(sum(crypto.SHA256, c.RawSubjectPublicKeyInfo))
}

// Issuer is an authority as a certificate names it. Both texts are a stranger's: show them, and never fetch.
type Issuer struct {
	Name    string `json:"name"`
	Address string `json:"address,omitempty"` // of its certificate
}

// gap tells why there is no path: an authority is missing, or a trusted one is named that has not signed.
// It tells neither of a certificate that has signed itself, or whose path breaks a rule.
func (a ancestry) gap(roots []*x509.Certificate) (missing Issuer, disowned bool) {
	if slices.ContainsFunc(a.all, func(c *x509.Certificate) bool { return slices.ContainsFunc(roots, c.Equal) }) {
		return missing, false
	}
	top := a.all[len(a.all)-1]
	name := shownName(top.Issuer)
	if slices.ContainsFunc(roots, func(r *x509.Certificate) bool { return shownName(r.Subject) == name }) {
		return missing, true
	}
	if top == a.all[0] && bytes.Equal(top.RawIssuer, top.RawSubject) {
		return missing, false
	}
	missing.Name = name
	if i := slices.IndexFunc(top.IssuingCertificateURL, isWebAddress); i >= 0 {
		missing.Address = top.IssuingCertificateURL[i]
	}
	return missing, false
}

func shownName(n pkix.Name) string { return plain(cmp.Or(n.CommonName, n.String())) }

// isWebAddress is false for an address that could not be shown whole and as it is, or that holds a sentence.
func isWebAddress(s string) bool {
	odd := func(r rune) bool { return r <= ' ' || r > '~' || strings.ContainsRune(`"<>\`, r) }
	web := strings.HasPrefix(s, "http://") || strings.HasPrefix(s, "https://")
	return web && len(s) <= 200 && !strings.ContainsFunc(s, odd)
}

// restsOnSHA1 tells whether a path has a link by SHA-1. A root is trusted by itself, so its signature is no link.
func restsOnSHA1(path []*x509.Certificate) bool {
	return slices.ContainsFunc(path[:len(path)-1], func(c *x509.Certificate) bool { return isSHA1(c.SignatureAlgorithm) })
}

func isSHA1(a x509.SignatureAlgorithm) bool { return a == x509.SHA1WithRSA || a == x509.ECDSAWithSHA1 }
