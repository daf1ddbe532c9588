package pades

import (
	"crypto/x509"
	"math/rand/v2"
	"reflect"
	"slices"
	"testing"
	"time"
)

func TestWhatWasJudgedBeforeChangesNoJudgement(t *testing.T) {
	o := newOffices()
	brief := o.root.issue("Ngắn", 1, style{}, authority, func(c *x509.Certificate) {
		c.NotBefore, c.NotAfter = signedAt.Add(-3*time.Hour), signedAt.Add(time.Hour)
	})
	signers := []holder{o.signer, o.ca.issue("Khác", 2, style{}), brief.issue("Dưới", 2, style{})}
	roots := []*x509.Certificate{o.root.Certificate, o.ca.Certificate}
	links := []*x509.Certificate{o.ca.Certificate, brief.Certificate}
	var lists []*x509.RevocationList
	for _, b := range [][]byte{o.ca.list(style{}, o.signer), o.root.list(style{}, brief), o.ca.list(style{})} {
		lists = append(lists, must(x509.ParseRevocationList(b)))
	}
	r, known, seen := rand.New(rand.NewPCG(1, 1)), newLineages(), map[Standing]bool{}
	for range 1000 {
		fresh := Trust{Roots: someOf(r, roots), Lists: someOf(r, lists)}
		if r.IntN(4) == 0 {
			fresh.Online = func(_, _ *x509.Certificate) Answer { return Answer{At: signedAt, Revoked: signedAt} }
		}
		used := fresh
		used.known = known
		c, others := signers[r.IntN(len(signers))].Certificate, someOf(r, links)
		at := signedAt.Add(time.Duration(r.IntN(4)-2) * 2 * time.Hour)
		got, want := used.Judge(c, others, at), fresh.Judge(c, others, at)
		if seen[want.Standing] = true; !reflect.DeepEqual(got, want) {
			t.Fatalf("%s at %v: %+v, want %+v", c.Subject.CommonName, at, got, want)
		}
	}
	remembered := known.(interface{ Len() int }).Len()
	if !seen[Trusted] || !seen[Revoked] || !seen[UnknownIssuer] || remembered == 0 {
		t.Errorf("the cases are %v, and %d are remembered", seen, remembered)
	}
}

func someOf[T any](r *rand.Rand, all []T) []T {
	return slices.DeleteFunc(slices.Clone(all), func(T) bool { return r.IntN(3) == 0 })
}

// The list is spoilt after the first judgement. Only a second verification would notice that.
func TestAListIsVerifiedOnce(t *testing.T) {
	o := newOffices()
	trust := trusting(o.ca.Raw, o.ca.list(style{}, o.signer))
	for _, at := range []time.Time{signedAt, signedAt.AddDate(0, 1, 0)} {
		if j := trust.Judge(o.signer.Certificate, nil, at); j.Standing != Revoked {
			t.Errorf("at %v it is %s", at, j.Standing)
		}
		trust.Lists[0].RawTBSRevocationList = nil
	}
}
