package evidence

import (
	"testing"

	"motcua/crypto/cbor"
	"motcua/crypto/digest"
	"motcua/node/dossier"
)

func TestAStatementForAnotherProvinceIsRefused(t *testing.T) {
	w := newWorld(t).live()
	e := w.evidence()
	var said Statement
	w.must(cbor.Unmarshal(e.Statement.Body, &said))
	elsewhere := *e
	elsewhere.Charter.Genesis[0]++
	w.must(elsewhere.Sign(identityOf(xa).Sign, said))
	e.Statement = elsewhere.Statement
	if r, err := e.Check(known()); err != nil || r.Good || r.Faults[0].Code != BadStatement {
		t.Errorf("%v, faults %+v", err, r.Faults)
	}
}

func TestAStatementNamesItsSubmission(t *testing.T) {
	w := newWorld(t).live()
	var accepted dossier.Accepted
	w.must(cbor.Unmarshal(w.root[0].Event.Body, &accepted))
	for named, good := range map[digest.Digest]bool{accepted.Submission.ID(): true, digest.Of(result): false} {
		e := w.evidence()
		e.Chains, e.Seen, e.Entries, e.Submission = nil, nil, nil, &accepted.Submission
		w.must(e.Sign(identityOf(xa).Sign, Statement{Office: xa, At: w.at.UnixMilli(), Submission: named}))
		if r, err := e.Check(known()); err != nil || r.Good != good {
			t.Errorf("want good %t: %v, faults %+v", good, err, r.Faults)
		}
	}
}
