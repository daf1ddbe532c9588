package office_test

import (
	"bytes"
	"testing"
	"time"

	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/store"
	"motcua/node/store/blob"
	"motcua/node/store/ledger"
	"motcua/node/store/message"
	"motcua/node/testkit/officetest"
	"motcua/replication"
	"motcua/replication/replicationtest"
)

// TestAReportThatWaitsGoesToTheSuccessor, which may be the office itself, or one whose predecessor's machine is no
// more.
func TestAReportThatWaitsGoesToTheSuccessor(t *testing.T) {
	for what, c := range map[string]struct {
		heirs map[directory.OfficeCode]directory.OfficeCode
		off   bool // the commune's machine is no more when the report is sent
	}{
		"refused by the former office":   {map[directory.OfficeCode]directory.OfficeCode{xa: moi}, false},
		"whose machine is no more":       {map[directory.OfficeCode]directory.OfficeCode{xa: moi}, true},
		"the district itself":            {map[directory.OfficeCode]directory.OfficeCode{xa: huyen}, false},
		"the district, with no machine ": {map[directory.OfficeCode]directory.OfficeCode{xa: huyen}, true},
	} {
		p := officetest.NewProvince(t)
		ctx, leader, district := t.Context(), p.Officer(huyen), p.Offices[huyen]
		_, _, h, asked := p.UnderWay()
		p.Carry()
		result := blob.Upload{Name: "quyết định.pdf", Body: bytes.NewReader(officetest.PDF)}
		p.Cut[huyen] = true
		must(t, district.Acts.Receive(ctx, leader, asked.ID, "a"), district.Acts.Decide(ctx, leader, asked.ID,
			dossier.Approved, "", &result, "b"), district.Acts.Report(ctx, leader, asked.ID, "", "c"))
		p.CloseOffices(c.heirs)
		heir := c.heirs[xa]
		p.HandOver(xa, heir)
		p.Cut[huyen], p.Cut[xa] = false, c.off
		if c.off { // the hand-over itself comes on a stick, after the report
			p.Book.Revoke(replication.Name(xa), p.Now.Add(time.Hour))
			p.Now = p.Now.Add(2 * time.Hour)
			district.Post.Repack(ctx)
			for _, early := range replicationtest.Waiting(t, district.Post.Outbox(), replication.Name(moi), 9) {
				if r, err := p.Take(huyen, moi, early); err == nil {
					t.Errorf("%s: a report before its dossier gets the answer %+v", what, r)
				}
			}
			for _, parcel := range replicationtest.Waiting(t, p.Offices[xa].Post.Outbox(), replication.Name(heir), 2) {
				p.Deliver(p.Offices[xa], p.Offices[heir], parcel) // the dossier's secret, and the dossier
			}
		}
		for range 4 {
			p.Carry()
			district.Post.Repack(ctx)
		}
		for _, n := range p.Offices {
			if _, bad, err := n.Sendings.Unsettled(); err != nil || len(bad) > 0 {
				t.Errorf("%s: %s has troubles: %+v %v", what, n.Code, bad, err)
			}
		}
		if l := p.Offices[heir].Only(ledger.BucketReturn); l.Chain != h.State.Chain {
			t.Errorf("%s: at the successor: %+v", what, l)
		}
	}
}

// TestHandOverRules: who may order it, when, and what nobody takes.
func TestHandOverRules(t *testing.T) {
	p := officetest.NewProvince(t)
	ctx := t.Context()
	_, _, h, _ := p.UnderWay()
	p.Carry()
	n := p.Offices[xa]
	if _, closes, err := n.Giver.Closure(); closes || err != nil {
		t.Errorf("an office that does not close: %v %v", closes, err)
	}
	day := p.Now
	p.CloseOffices(map[directory.OfficeCode]directory.OfficeCode{xa: moi})
	for what, c := range map[string]struct {
		who  directory.Account
		to   directory.OfficeCode
		at   time.Time
		want directory.Code
	}{
		"by an officer":        {p.Officer(xa), moi, p.Now, directory.Denied},
		"to somebody else":     {p.Admin(xa), huyen, p.Now, directory.Conflict},
		"before it has closed": {p.Admin(xa), moi, day, directory.Conflict},
	} {
		p.Now = c.at
		if err := n.Giver.Order(ctx, c.who, c.to); directory.CodeOf(err) != c.want {
			t.Errorf("ordered %s: %v", what, err)
		}
		must(t, n.Giver.GiveAll(ctx))
		if v := n.Closure(); v.Left != 1 || len(v.To) != 1 || v.To[0].Code != moi || v.Past != (c.at != day) {
			t.Errorf("%s: %+v", what, v)
		}
		p.Now = time.Date(2026, 12, 1, 9, 0, 0, 0, directory.Zone)
	}
	p.HandOver(xa, moi)
	closed := p.Closed
	p.Closed = nil
	ps := replicationtest.Waiting(t, n.Post.Outbox(), replication.Name(moi), 2)[1:] // the first is its secret
	if _, err := p.Take(xa, moi, ps[0]); err == nil {
		t.Error("taken over though the directory says nothing of it")
	}
	p.Closed = closed
	body := message.HandOver{Chain: ledger.Records(h.Chain)}
	if r, err := p.Send(xa, moi, message.KindHandOver, body, h.State.Submission.Attachments...); err != nil ||
		r.Refusal != replication.Unwelcome {
		t.Errorf("a chain that is not handed over: %+v %v", r, err)
	}
	if chain, _, err := n.Ledger.ChainHere(h.State.Chain); err != nil {
		t.Error(err)
	} else if r, err := p.Send(huyen, moi, message.KindHandOver, message.HandOver{Chain: ledger.Records(chain)},
		h.State.Submission.Attachments...); err != nil || r.Refusal != replication.Unwelcome {
		t.Errorf("sent on by another office: %+v %v", r, err)
	}
	if r, err := p.Take(xa, moi, ps[0]); err != nil || r.Outcome != replication.TakenOver || r.Log == nil {
		t.Errorf("the receipt of a chain that was taken over: %+v %v", r, err)
	}
	anew, err := n.Post.PackAnew(ctx, store.Waiting{
		ID: ps[0].ID(), To: "H32.22333", About: h.State.Chain, Kind: message.KindHandOver.String(),
	})
	must(t, err)
	if r, err := p.Take(xa, moi, anew.Parcel); err != nil || r.Outcome != replication.TakenOver {
		t.Errorf("packed anew: %+v %v", r, err)
	}
	if chain, s, err := p.Offices[moi].Ledger.ChainHere(h.State.Chain); err != nil || len(chain) != len(h.Chain)+2 ||
		s.Office != string(moi) {
		t.Errorf("after both: %d events, %v", len(chain), err)
	}
}

// TestAReportToADividedOfficeThatIsNoMore goes to the one of its successors that the directory says has the dossier,
// and to no other. So does a message about it.
func TestAReportToADividedOfficeThatIsNoMore(t *testing.T) {
	p := officetest.NewProvince(t)
	_, code, h, asked := p.UnderWay()
	p.Carry()
	p.Cut[huyen] = true
	p.Decided(asked.ID)
	district := p.Offices[huyen]
	var c ledger.Change
	must(t, district.Post.Send(t.Context(), &c, string(xa), "greeting", ledger.ForRoot(h.State.Chain, "chào")))
	officetest.MustOf(district.Post.Commit(t.Context(), c))
	p.CloseOffices(nil)
	hearGreetings(p.Offices[bien])
	p.Closed[xa] = []directory.OfficeCode{moi, bien}
	must(t, p.Offices[xa].Giver.Give(t.Context(), p.Admin(xa), bien, []string{code}))
	for p.Carry() > 0 {
	}
	p.Book.Revoke(replication.Name(xa), p.Now.Add(time.Hour))
	p.Now = p.Now.Add(2 * time.Hour)
	p.Cut[xa], p.Cut[huyen] = true, false
	district.Post.Repack(t.Context())
	if n := len(replicationtest.Waiting(t, district.Post.Outbox(), replication.Name(xa), 9)); n != 2 {
		t.Errorf("%d parcels wait while nobody knows who has the dossier, want 2", n)
	}
	p.Report()
	district.Post.Repack(t.Context())
	if n := len(replicationtest.Waiting(t, district.Post.Outbox(), replication.Name(moi), 9)); n != 0 {
		t.Errorf("%d parcels for the successor that has not the dossier", n)
	}
	p.Carry()
	if l := p.Offices[bien].Only(ledger.BucketReturn); l.Code != code {
		t.Errorf("at the successor that has it: %+v", l)
	}
	if got := heard(t, p.Offices[bien]); len(got) != 1 {
		t.Errorf("messages at the successor that has it: %q", got)
	}
}
