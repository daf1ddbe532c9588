package directorytest

import (
	"testing"

	"motcua/crypto/digest"
	"motcua/crypto/signed"
	"motcua/crypto/translog"
	"motcua/directory"
	"motcua/directory/edition"
)

// Edition fills in what an edition has from its genesis, has a majority of the members sign it, and returns the bytes
// that travel.
func Edition(t testing.TB, g directory.Genesis, e edition.Edition) []byte {
	t.Helper()
	e.Version, e.Genesis, e.Province, e.Prefix, e.Members = edition.Version, g.Digest(), g.Province, g.Prefix, g.Members
	b, err := e.Encode()
	if err != nil {
		t.Fatal(err)
	}
	s := edition.Signed{Body: b}
	for n := range edition.Majority(len(g.Members)) {
		r, err := edition.Sign(Identity(10*byte(n+1)).Sign, e.Number, digest.Of(b))
		if err != nil {
			t.Fatal(err)
		}
		s.Cosignatures = append(s.Cosignatures, r)
	}
	out, err := s.Encode()
	if err != nil {
		t.Fatal(err)
	}
	return out
}

// See gives the word of the member of a number that it was shown the head of an office's log, at a time in Unix
// milliseconds.
func See(
	t testing.TB, n byte, g directory.Genesis, office directory.OfficeCode, log translog.Head, at int64,
) signed.Record {
	t.Helper()
	r, err := directory.SignSeen(Identity(10*n).Sign, directory.Seen{
		Version: 1, Genesis: g.Digest(), Office: office, Log: log, At: at,
	})
	if err != nil {
		t.Fatal(err)
	}
	return r
}
