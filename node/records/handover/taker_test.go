package handover_test

import (
	"slices"
	"testing"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/store/ledger"
	"motcua/node/testkit/officetest"
	"motcua/replication"
	"motcua/replication/replicationtest"
)

// TestASuccessorThatClosesToo takes what is still on its way to it, hands it on, and a report finds it though the
// former office knows of the first successor alone.
func TestASuccessorThatClosesToo(t *testing.T) {
	p := officetest.NewProvince(t)
	_, code, h, asked := p.UnderWay()
	p.Carry()
	p.CloseOffices(map[directory.OfficeCode]directory.OfficeCode{xa: moi})
	p.HandOver(xa, moi)
	p.Closed[moi] = []directory.OfficeCode{bien}
	p.Carry()
	p.HandOver(moi, bien)
	p.Cut[huyen] = true
	for p.Carry() > 0 {
	}
	p.Cut[huyen] = false
	p.Decided(asked.ID)
	for p.Carry() > 0 {
	}
	if l := p.Offices[bien].Only(ledger.BucketReturn); l.Code != code {
		t.Errorf("at the last successor: %+v", l)
	}
	if who := holders(p, h.State.Chain); !slices.Equal(who, []directory.OfficeCode{bien}) {
		t.Errorf("it is written by %v", who)
	}
}

// TestAReportOutrunsTheEdition: the district hears from the former office that the dossier is another's before it has
// the edition that says so. The report waits for that edition; it is lost to nobody, and goes to nobody whom the
// directory does not name.
func TestAReportOutrunsTheEdition(t *testing.T) {
	p := officetest.NewProvince(t)
	_, code, _, asked := p.UnderWay()
	p.Carry()
	p.Cut[huyen] = true
	p.Decided(asked.ID)
	p.CloseOffices(map[directory.OfficeCode]directory.OfficeCode{xa: moi})
	p.HandOver(xa, moi)
	p.Carry()
	closed, district := p.Closed, p.Offices[huyen]
	report := replicationtest.Waiting(t, district.Post.Outbox(), replication.Name(xa), 9)[0]
	p.Closed = nil
	v := report.Answer(replication.HandedOver, string(moi), p.Now.Unix())
	signed, err := v.Sign(p.Offices[xa].Key())
	must(t, err)
	if err := district.Post.Outbox().Settle(t.Context(), report, signed, v); err == nil {
		t.Error("settled by an answer that the directory does not bear out yet")
	}
	if _, bad, err := district.Sendings.Unsettled(); err != nil || len(bad) > 0 {
		t.Errorf("a person is to see to it: %+v %v", bad, err)
	}
	p.Closed, p.Cut[huyen] = closed, false
	for p.Carry() > 0 {
	}
	if l := p.Offices[moi].Only(ledger.BucketReturn); l.Code != code {
		t.Errorf("at the successor: %+v", l)
	}
}

// TestWhatIsTakenTwiceCountsOnce: the successor lost a dossier and has it sent anew; nothing else may pass for
// acknowledged by that.
func TestWhatIsTakenTwiceCountsOnce(t *testing.T) {
	p := officetest.NewProvince(t)
	_, _, h, _ := p.UnderWay()
	p.Carry()
	p.CloseOffices(map[directory.OfficeCode]directory.OfficeCode{xa: moi})
	p.HandOver(xa, moi)
	n := p.Offices[xa]
	first := replicationtest.Waiting(t, n.Post.Outbox(), replication.Name(moi), 9)[0]
	p.Carry()
	must(t, n.Post.SendAnew(t.Context(), string(moi), []digest.Digest{first.ID()}))
	if len(replicationtest.Waiting(t, n.Post.Outbox(), replication.Name(moi), 9)) != 1 {
		t.Fatal("nothing was sent anew")
	}
	p.Carry()
	if v := n.Closure(); v.UnderWay != 0 || v.Taken != 1 {
		t.Errorf("one chain %s was handed over: %+v", h.State.Chain.Short(), v)
	}
}
