package pades

import (
	"bytes"
	"crypto/sha256"
	"crypto/x509"
	"fmt"
	"slices"
	"time"

	"motcua/node/base/cache"
)

// lineage is the part of a judgement that verifies signatures. A revocation list may have megabytes, and the pages of
// a desk judge the same few certificates again and again.
//
// The functions here take all certificates at hand: the roots, those that may link to them, and last the one to be
// judged. A lineage names them by their places, for a certificate keeps the file in memory that it has come from.
type lineage struct {
	path   []int                    // the longest to a root; nil for none
	onSHA1 bool                     // every path has a link by SHA-1
	lists  [][]*x509.RevocationList // those that each issuer on the path has signed
}

// lineages are the last ones that led to a root, by [Trust.grounds].
type lineages = cache.LRU[[sha256.Size]byte, lineage]

func newLineages() lineages { return cache.NewLRU[[sha256.Size]byte, lineage](256) }

// lineageOf finds the way from a certificate to a root. Where there is none, the ancestry tells how far it goes.
func (t Trust) lineageOf(all []*x509.Certificate, at time.Time) (lineage, ancestry) {
	if t.known == nil {
		return t.trace(all, at)
	}
	name := t.grounds(all, at)
	if l, ok := t.known.Get(name); ok {
		return l, ancestry{}
	}
	l, a := t.trace(all, at)
	if l.path != nil {
		t.known.Add(name, l)
	}
	return l, a
}

// grounds is a digest of what a lineage depends on. A list counts by its signature, and the time only by which
// certificates are valid at it.
func (t Trust) grounds(all []*x509.Certificate, at time.Time) [sha256.Size]byte {
	h, at := sha256.New(), clockAt(at)
	fmt.Fprintln(h, len(t.Roots), len(all))
	for _, c := range all {
		fmt.Fprintln(h, at.Before(c.NotBefore) || at.After(c.NotAfter), len(c.Raw))
		h.Write(c.Raw)
	}
	for _, list := range t.Lists {
		fmt.Fprintln(h, len(list.Signature))
		h.Write(list.Signature)
	}
	return [sha256.Size]byte(h.Sum(nil))
}

func (t Trust) trace(all []*x509.Certificate, at time.Time) (l lineage, a ancestry) {
	a = ancestryOf(all[len(all)-1], all[:len(all)-1])
	paths := a.paths(t.Roots, at)
	if len(paths) == 0 {
		return l, a
	}
	l.onSHA1 = !slices.ContainsFunc(paths, func(p []*x509.Certificate) bool { return !restsOnSHA1(p) })
	for i, c := range slices.MaxFunc(paths, func(a, b []*x509.Certificate) int { return len(a) - len(b) }) {
		if l.path = append(l.path, slices.IndexFunc(all, c.Equal)); i > 0 {
			l.lists = append(l.lists, t.listsOf(c))
		}
	}
	return l, a
}

func (t Trust) listsOf(issuer *x509.Certificate) (out []*x509.RevocationList) {
	for _, list := range t.Lists {
		if bytes.Equal(list.RawIssuer, issuer.RawSubject) && may(issuer, x509.KeyUsageCRLSign) &&
			hasSigned(issuer, list.SignatureAlgorithm, list.RawTBSRevocationList, list.Signature) {
			out = append(out, list)
		}
	}
	return out
}
