package recovery_test

import (
	"testing"
	"time"

	"motcua/crypto/cbor"
	"motcua/crypto/signed"
	"motcua/directory"
	"motcua/node/backup/recovery"
	"motcua/node/dossier"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/store/peer"
	"motcua/node/testkit/officetest"
	"motcua/replication"
	"motcua/replication/replicationtest"
)

// TestAnEndedDossierIsSentAnew to a successor whose disk was put back to before it took it, however long ago the
// dossier had ended.
func TestAnEndedDossierIsSentAnew(t *testing.T) {
	p := officetest.NewProvince(t)
	p.Enrol(moi)
	c, code, h := p.Returned()
	heir := p.Offices[moi]
	early := backup(heir)
	p.CloseOffices(map[directory.OfficeCode]directory.OfficeCode{xa: moi})
	p.Now = p.Now.AddDate(0, 3, 0)
	p.HandOver(xa, moi)
	p.Carry()
	restore(heir, early)
	heir.Regainer.SetRemaining(map[replication.Name]int64{
		replication.Name(xa): p.Now.Add(-recovery.RegainMargin).UnixMilli(),
	})
	asksAround(heir)
	p.Carry()
	p.Report()
	p.CheckKeptResult(heir, c, code)
	if v := p.Offices[xa].Closure(); v.Ended != 0 || v.EndedTaken != 1 {
		t.Errorf("it counts twice: %+v", v)
	}
	p.SameEverywhere(h.State.Chain)
}

// TestAHandedOverSubmissionOutlivesLostDisks: the former office, put back to when the submission was still its own,
// learns that it is not and accepts nothing; the successor, put back to before it took it, has it again and accepts
// it.
func TestAHandedOverSubmissionOutlivesLostDisks(t *testing.T) {
	p := officetest.NewProvince(t)
	p.Enrol(moi)
	ctx, old, heir := t.Context(), p.Offices[xa], p.Offices[moi]
	alias := p.Submit(bien, p.Citizen("anh"))
	p.Carry()
	before, early := backup(old), backup(heir)
	p.CloseOffices(map[directory.OfficeCode]directory.OfficeCode{xa: moi})
	p.HandOver(xa, moi)
	for p.Carry() > 0 {
	}
	restore(old, before)
	old.Regainer.SetRemaining(map[replication.Name]int64{replication.Name(moi): 0})
	asksAround(old)
	if _, err := old.Acts.Accept(ctx, p.Officer(xa), alias, "a"); !officetest.Forbidden(err, dossier.RuleOffice) {
		t.Errorf("the former office, put back, accepts: %v", err)
	}
	if v := old.Closure(); v.Left != 0 {
		t.Errorf("it lists what is another's by now: %+v", v)
	}
	restore(heir, early)
	heir.Regainer.SetRemaining(map[replication.Name]int64{replication.Name(bien): 0})
	asksAround(heir)
	if l := heir.Only(ledger.BucketNew); l.Code != alias {
		t.Errorf("the successor, put back, has %+v", l)
	}
	p.AcceptedOnceAt(moi, alias)
	p.SameEverywhere(heir.ChainOf(alias))
}

// FuzzTakeBack: whatever another office answers, nothing is taken back that no known key has signed.
func FuzzTakeBack(f *testing.F) {
	sub, ev := officetest.FixedRecord(f, dossier.SubmissionLabel, "submission"),
		officetest.FixedRecord(f, dossier.EventLabel, "event")
	for _, a := range []peer.Answer{{Version: 1}, {Version: 1, Chain: []signed.Record{ev}, Submission: &sub}} {
		b, err := cbor.Marshal(a)
		if err != nil {
			f.Fatal(err)
		}
		f.Add(b)
	}
	f.Fuzz(func(t *testing.T, b []byte) {
		var a peer.Answer
		if cbor.Unmarshal(b, &a) != nil {
			return
		}
		public := (&officetest.Province{Version: 1, Book: replicationtest.NewBook()}).Tables()
		at := &env.Env{Code: xa, Directory: public, Catalogue: public, Now: time.Now}
		rg := &recovery.Recoverer{Env: at, Ledger: &ledger.Ledger{Env: at}}
		if _, err := rg.RegainChain(a.Chain); err == nil {
			t.Fatal("a chain without keys was taken back")
		}
		if _, err := rg.RegainSubmission(a); err == nil {
			t.Fatal("a submission without keys was taken back")
		}
	})
}

// TestALostReplyComesAgain: the office acknowledged it, and its disk is put back to before that; whether its portal
// has heard of it or not.
func TestALostReplyComesAgain(t *testing.T) {
	for _, heard := range []bool{false, true} {
		p := officetest.NewProvince(t)
		ctx, root, officer, c := t.Context(), p.Offices[xa], p.Officer(xa), p.Citizen("anh")
		alias := p.Submit(bien, c)
		p.Carry()
		code, err := root.Acts.Accept(ctx, officer, alias, "a")
		must(t, err)
		chain := root.ChainOf(code)
		must(t, root.Acts.Ask(ctx, officer, chain, officetest.Demand(officetest.NoForm, officetest.NoReason), "b"))
		p.Carry()
		kept := backup(root)
		p.Replies(bien, c, code)
		p.CarryFrom(bien)
		if heard {
			p.Carry()
		}
		restore(root, kept)
		if l := root.Only(ledger.BucketAsked); l.Code != code {
			t.Fatalf("the backup has the reply already: %+v", l)
		}
		asksAround(root)
		p.Carry()
		v, err := root.Desk.Dossier(ctx, officer, chain)
		if err != nil || v.Status != dossier.StatusAccepted || len(v.Papers) != 2 || !v.Papers[1].Here {
			t.Errorf("heard of at the portal %t: %s, papers %+v, %v", heard, v.Status, v.Papers, err)
		}
		p.SameEverywhere(chain)
	}
}

func TestAChainThatIsTakenBackStillGoesToTheChosenDesk(t *testing.T) {
	p, ctx := officetest.NewProvince(t), t.Context()
	root, officer := p.Offices[xa], p.Officer(xa)
	chain := root.ChainOf(officetest.MustOf(root.Acts.Accept(ctx, officer, p.Submit(xa, p.Citizen("anh")), "")))
	early, there := backup(root), dossier.Delivery{Method: dossier.AtDesk, Desk: string(bien)}
	officetest.Must(t, root.Returns.Choose(ctx, officer, chain, there, ""),
		root.Acts.FinishStep(ctx, officer, chain, "", ""), root.Acts.Forward(ctx, officer, chain, "", ""))
	p.Carry()
	restore(root, early)
	root.Regainer.SetRemaining(map[replication.Name]int64{replication.Name(officetest.District): 0})
	asksAround(root)
	p.Decided(dossier.ChildID(chain, 0))
	p.Carry()
	if waiting := officetest.MustOf(p.Offices[bien].Shelf.Waiting(p.Officer(bien))); len(waiting) != 1 {
		t.Errorf("%d results on the shelf", len(waiting))
	}
}
