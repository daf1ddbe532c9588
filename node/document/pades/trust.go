package pades

import (
	"crypto/x509"
	"encoding/pem"
	"errors"
	"slices"
	"time"

	"motcua/directory/input"
)

// Trust is what a reader has from elsewhere. The zero Trust trusts nobody.
type Trust struct {
	Roots []*x509.Certificate // of authorities; each is trusted by itself
	// Lists are known by their signatures once [Trust.Add] has been called: do not change one in its place.
	Lists []*x509.RevocationList
	// Online returns what an issuer has last answered about a certificate, and must not wait. It is asked only about
	// certificates on a path to a root. It may be nil.
	Online func(c, issuer *x509.Certificate) Answer

	known lineages // nil until Add is called
}

// Answer is an issuer's word on one certificate (OCSP, RFC 6960). It is zero where there is none.
type Answer struct {
	At      time.Time // when it was known to be right
	Revoked time.Time // zero for a good certificate
}

// Add adds the authorities' certificates and the revocation lists in a file, which is PEM or DER. It may be a bundle
// of PKCS #7 (.p7b), as some authorities publish them.
func (t *Trust) Add(file []byte) error {
	t.known = newLineages()
	for _, b := range unbundled(Blocks(file)) {
		if list, err := x509.ParseRevocationList(b); err == nil {
			t.Lists = append(t.Lists, list)
		} else if c, err := x509.ParseCertificate(b); err != nil {
			return errors.New("it holds neither certificates nor revocation lists in PEM or DER")
		} else if c.Version == 3 && !c.IsCA {
			return errors.New("it holds a signer's certificate; put that of the authority that issued it")
		} else {
			t.Roots = append(t.Roots, c)
		}
	}
	return nil
}

// unbundled puts the certificates of a bundle in its place. A bundle is signed data without a signer.
func unbundled(blocks [][]byte) (out [][]byte) {
	for _, b := range blocks {
		top := readValue(b, 0)
		certificates := top.at(1, 0).tagged(tagZero).parts()
		if top.at(0).oid() != idSignedData || len(certificates) == 0 || len(top.at(1, 0, -1).body) > 0 {
			out = append(out, b)
			continue
		}
		for _, v := range slices.Concat(certificates, top.at(1, 0).tagged(tagOne).parts()) {
			out = append(out, v.raw)
		}
	}
	return out
}

// Blocks returns the contents of a PEM file, or else the file itself.
func Blocks(file []byte) (out [][]byte) {
	for b, rest := pem.Decode(input.Decode(file)); b != nil; b, rest = pem.Decode(rest) {
		out = append(out, b.Bytes)
	}
	if out == nil {
		return [][]byte{file}
	}
	return out
}

// Standing is what a certificate was worth when it signed.
type Standing string

// The standings.
const (
	Trusted       Standing = "trusted"
	NoRoots       Standing = "no_roots" // the reader trusts nobody
	UnknownIssuer Standing = "unknown_issuer"
	NotValidThen  Standing = "not_valid_then"
	NotForSigning Standing = "not_for_signing"
	Revoked       Standing = "revoked"
	// RevokedSince and ExpiredSince: no time stamp proves that the signature was made before that.
	RevokedSince Standing = "revoked_since"
	ExpiredSince Standing = "expired_since"
)

// Judgement is what is known of a certificate at a time.
type Judgement struct {
	Standing Standing  `json:"certificate,omitempty"`
	Revoked  time.Time `json:"revoked_at,omitzero"` // it or one of its issuers, perhaps later
	// ListedAt is the date of the issuer's newest revocation list or [Answer], and List that list; zero for none.
	ListedAt time.Time `json:"revocations_as_of,omitzero"`
	List     []byte    `json:"-"`
	// SHA1Certificate: it is signed with SHA-1, or an authority on its path is. SHA1List: that list is.
	SHA1Certificate bool `json:"sha1_certificate,omitempty"`
	SHA1List        bool `json:"sha1_revocation_list,omitempty"`
	// Missing is the authority that the path to a root lacks. Disowned: the reader trusts an authority of the name
	// that the certificate gives, but that one has not signed it.
	Missing  Issuer `json:"missing_issuer,omitzero"`
	Disowned bool   `json:"not_signed_by_issuer,omitempty"`
}

// Judge judges a certificate at a time. The others may link it to a root. A Trusted one may rest on SHA-1: see
// [Judgement].
func (t Trust) Judge(c *x509.Certificate, others []*x509.Certificate, at time.Time) Judgement {
	switch {
	case at.Before(c.NotBefore) || at.After(c.NotAfter):
		return Judgement{Standing: NotValidThen}
	case c.KeyUsage != 0 && c.KeyUsage&(x509.KeyUsageDigitalSignature|x509.KeyUsageContentCommitment) == 0:
		return Judgement{Standing: NotForSigning}
	}
	all := slices.Concat(t.Roots, others, []*x509.Certificate{c})
	l, a := t.lineageOf(all, at)
	if l.path == nil {
		j := Judgement{Standing: UnknownIssuer, SHA1Certificate: isSHA1(c.SignatureAlgorithm) || restsOnSHA1(a.all)}
		j.Missing, j.Disowned = a.gap(t.Roots)
		if len(t.Roots) == 0 {
			j.Standing = NoRoots
		}
		return j
	}
	j := t.revocations(l, all)
	if j.Standing, j.SHA1Certificate = Trusted, l.onSHA1; !j.Revoked.IsZero() && !j.Revoked.After(at) {
		j.Standing = Revoked
	}
	return j
}

func (t Trust) revocations(l lineage, all []*x509.Certificate) (j Judgement) {
	for i, lists := range l.lists {
		c, issuer := all[l.path[i]], all[l.path[i+1]]
		for _, list := range lists {
			if i == 0 && list.ThisUpdate.After(j.ListedAt) {
				j.ListedAt, j.List, j.SHA1List = list.ThisUpdate, list.Raw, isSHA1(list.SignatureAlgorithm)
			}
			for _, e := range list.RevokedCertificateEntries {
				earlier := j.Revoked.IsZero() || e.RevocationTime.Before(j.Revoked)
				if earlier && e.SerialNumber.Cmp(c.SerialNumber) == 0 {
					j.Revoked = e.RevocationTime
				}
			}
		}
		if t.Online != nil {
			j.add(t.Online(c, issuer), i == 0)
		}
	}
	return j
}

// add counts an answer about the signer's own certificate, or about an issuer's. No answer lifts what a list says.
func (j *Judgement) add(a Answer, own bool) {
	if own && a.At.After(j.ListedAt) {
		j.ListedAt, j.SHA1List = a.At, false
	}
	if !a.Revoked.IsZero() && (j.Revoked.IsZero() || a.Revoked.Before(j.Revoked)) {
		j.Revoked = a.Revoked
	}
}
