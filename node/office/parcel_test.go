package office_test

import (
	"bytes"
	"errors"
	"slices"
	"testing"
	"time"

	"motcua/crypto/cbor"
	"motcua/crypto/signed"
	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/store"
	"motcua/node/store/blob"
	"motcua/node/store/ledger"
	"motcua/node/store/message"
	"motcua/node/testkit/officetest"
	"motcua/replication"
	"motcua/replication/replicationtest"
	"motcua/replication/spool"
)

// TestUnwelcomeContents: what can never be taken is refused by a receipt that says why, and leaves nothing behind.
func TestUnwelcomeContents(t *testing.T) {
	p := officetest.NewProvince(t)
	_, code, h, asked := p.UnderWay()
	papers := h.State.Submission.Attachments
	honest := message.Request{Root: ledger.Records(h.Chain), Child: asked.ID}
	mutate := func(f func(*message.Request)) message.Request {
		v := honest
		v.Root = append([]signed.Record(nil), honest.Root...)
		f(&v)
		return v
	}
	first, err := dossier.BodyOf[dossier.Accepted](h.Chain[0].Event)
	must(t, err)
	sub := h.State.Submission
	sub.Portal = string(huyen)
	stolen, err := dossier.SignSubmission(p.Offices[bien].Key(), sub)
	must(t, err)
	for name, v := range map[string]struct {
		from, to directory.OfficeCode
		kind     message.Kind
		body     any
		files    []dossier.Attachment
		want     replication.Refusal
	}{
		"a request sent on by another": {bien, huyen, message.KindRequest, honest, papers, replication.Unwelcome},
		"a request for another office": {xa, bien, message.KindRequest, honest, papers, replication.Unwelcome},
		"a request without its papers": {xa, huyen, message.KindRequest, honest, nil, replication.Unwelcome},
		"a shortened chain": {
			xa, huyen, message.KindRequest, mutate(func(v *message.Request) { v.Root = v.Root[:2] }), papers,
			replication.Unwelcome,
		},
		"a chain without its start": {
			xa, huyen, message.KindRequest, mutate(func(v *message.Request) { v.Root = v.Root[1:] }), papers,
			replication.Unwelcome,
		},
		"a changed event": {
			xa, huyen, message.KindRequest, mutate(func(v *message.Request) { v.Root[1].Body = v.Root[2].Body }),
			papers, replication.Unwelcome,
		},
		"a signature of another event": {
			xa, huyen, message.KindRequest,
			mutate(func(v *message.Request) { v.Root[2].Signature = v.Root[1].Signature }), papers,
			replication.Unwelcome,
		},
		"an empty chain": {
			xa, huyen, message.KindRequest, mutate(func(v *message.Request) { v.Root = nil }), papers,
			replication.Unwelcome,
		},
		"another's chain beside it": {
			xa, huyen, message.KindRequest, mutate(func(v *message.Request) { v.Chains = [][]signed.Record{v.Root} }),
			papers, replication.Unwelcome,
		},
		"a report on nothing": {
			huyen, xa, message.KindReport, message.Report{Child: honest.Root}, nil, replication.Unwelcome,
		},
		"a status of another office": {
			huyen, bien, message.KindStatus, message.Status{Chain: honest.Root[:1], Track: directory.Track{},
				Bill: nil}, nil, replication.Unwelcome,
		},
		"a status with too much": {
			xa, bien, message.KindStatus, message.Status{Chain: honest.Root, Track: directory.Track{}, Bill: nil}, nil,
			replication.Unwelcome,
		},
		"a submission of another portal": {
			huyen, xa, message.KindSubmission, message.Submission{Submission: stolen}, nil, replication.Unwelcome,
		},
		"a submission to the wrong place": {bien, huyen, message.KindSubmission,
			message.Submission{Submission: first.Submission}, papers, replication.Unwelcome},
		"another kind's body": {
			bien, huyen, message.KindReport, message.Submission{Submission: stolen}, nil, replication.Unreadable,
		},
	} {
		r, err := p.Send(v.from, v.to, v.kind, v.body, v.files...)
		if err != nil || r.Outcome != replication.Refused || r.Refusal != v.want || r.Note == "" {
			t.Errorf("%s: %+v %v", name, r, err)
		}
	}
	p.CheckEmpty(huyen, bien)
	if p.Carry() == 0 || p.Offices[huyen].Only(ledger.BucketArrived).Code != code {
		t.Error("the honest request no longer arrives")
	}
	if r, err := p.Send(huyen, xa, message.KindSubmission, message.Submission{Submission: first.Submission},
		papers...); err != nil || r.Refusal != replication.Unwelcome {
		t.Errorf("a submission sent on by another office: %+v %v", r, err)
	}
}

// TestLateAndRepeatedContents: an old parcel made anew sets nothing back, and a report counts only from its own
// office, once.
func TestLateAndRepeatedContents(t *testing.T) {
	p := officetest.NewProvince(t)
	ctx, leader := t.Context(), p.Officer(huyen)
	_, code, h, asked := p.UnderWay()
	p.Carry()
	must(t, p.Offices[huyen].Acts.Receive(ctx, leader, asked.ID, "d"),
		p.Offices[huyen].Acts.Decide(ctx, leader, asked.ID, dossier.Rejected, "Chưa đủ tuổi", nil, "e"))
	early, err := p.Offices[huyen].Ledger.Load("test", asked.ID)
	must(t, err)
	must(t, p.Offices[huyen].Acts.Report(ctx, leader, asked.ID, "", "f"))
	kid, err := p.Offices[huyen].Ledger.Load("test", asked.ID)
	must(t, err)
	first, err := dossier.BodyOf[dossier.Accepted](h.Chain[0].Event)
	must(t, err)
	tell := func(from, to directory.OfficeCode, k message.Kind, body any) replication.Outcome {
		r, err := p.Send(from, to, k, body, h.State.Submission.Attachments...)
		must(t, err)
		return r.Outcome
	}
	for name, got := range map[string]replication.Outcome{
		"a report by another office": tell(bien, xa, message.KindReport,
			message.Report{Child: ledger.Records(kid.Chain)}),
		"a report before its end": tell(huyen, xa, message.KindReport,
			message.Report{Child: ledger.Records(early.Chain)}),
		"a report to an office not the root": tell(huyen, bien, message.KindReport,
			message.Report{Child: ledger.Records(kid.Chain)}),
	} {
		if got != replication.Refused {
			t.Errorf("%s: outcome %d", name, got)
		}
	}
	if tell(bien, xa, message.KindSubmission, message.Submission{Submission: first.Submission}) !=
		replication.Delivered || p.Offices[xa].Only(ledger.BucketWait).Code != code {
		t.Error("the submission, come again, set its dossier back")
	}
	for name, got := range map[string]replication.Outcome{
		"the request again": tell(xa, huyen, message.KindRequest,
			message.Request{Root: ledger.Records(h.Chain), Child: asked.ID}),
		"the report":           tell(huyen, xa, message.KindReport, message.Report{Child: ledger.Records(kid.Chain)}),
		"the report once more": tell(huyen, xa, message.KindReport, message.Report{Child: ledger.Records(kid.Chain)}),
	} {
		if got != replication.Delivered {
			t.Errorf("%s: outcome %d", name, got)
		}
	}
	p.Carry()
	ready := p.Offices[xa].Only(ledger.BucketReturn)
	after, err := p.Offices[xa].Ledger.Load("test", ready.Chain)
	if err != nil || ready.Code != code || after.State.Length != h.State.Length+1 {
		t.Errorf("%+v, %d events, want one more than %d: %v", ready, after.State.Length, h.State.Length, err)
	}
	p.CheckEmpty(huyen)
	p.SameEverywhere(asked.ID)
}

// TestNotNow: what a newer edition or program could take is not refused: it is an error, and comes again.
func TestNotNow(t *testing.T) {
	p := officetest.NewProvince(t)
	c := p.Citizen("anh")
	p.Submit(bien, c)
	ps := replicationtest.Waiting(t, p.Offices[bien].Post.Outbox(), replication.Name(xa), 1)
	p.Book.Remove(replication.Name(bien))
	if _, err := p.Take(bien, xa, ps[0]); !errors.Is(err, replication.ErrUnknown) {
		t.Errorf("from an office not known yet: %v", err)
	}
	p.Book.Add(replication.Name(bien), "", p.Offices[bien].Identity.Public())
	b, err := cbor.Marshal(message.Envelope{Version: 1, Kind: 255, Body: cbor.Raw{0xa0}})
	must(t, err)
	later, err := p.Offices[bien].Post.Spool.Pack(draftFor(p, bien, xa), p.Offices[bien].Key(),
		p.Offices[xa].Identity.Seal.Public(), b, nil)
	must(t, err)
	if _, err := p.Take(bien, xa, later); !errors.Is(err, cbor.ErrNewer) {
		t.Errorf("of a kind of a later version: %v", err)
	}
	if p.Carry() != 1 {
		t.Error("the submission no longer arrives")
	}
	p.Offices[xa].Only(ledger.BucketNew)
}

// TestRevokedOffice: what an office signs after its key was revoked is refused; what it signed before still verifies.
func TestRevokedOffice(t *testing.T) {
	p := officetest.NewProvince(t)
	c := p.Citizen("anh")
	p.Submit(bien, c)
	p.Book.Revoke(replication.Name(bien), p.Now.Add(time.Minute))
	if p.Carry() != 1 {
		t.Fatal("signed before the revocation, and not taken")
	}
	p.Offices[xa].Only(ledger.BucketNew)
	p.Now = p.Now.Add(time.Hour)
	p.Submit(bien, c)
	p.Carry()
	p.Offices[xa].Only(ledger.BucketNew) // still one
	_, bad, err := p.Offices[bien].Sendings.ForDesk(p.Officer(bien))
	if err != nil || len(bad) != 1 || bad[0].Kind != "submission" || bad[0].Code == "" || bad[0].To.Code != xa {
		t.Errorf("the desk is not told of the refusal: %+v %v", bad, err)
	}
}

// TestForkIsKept: a second version of a chain is evidence, and what was held stays.
func TestForkIsKept(t *testing.T) {
	p := officetest.NewProvince(t)
	ctx := t.Context()
	c, officer := p.Citizen("anh"), p.Officer(xa)
	code, err := p.Offices[xa].Acts.Accept(ctx, officer, p.Submit(xa, c), "a")
	must(t, err)
	chain := p.Offices[xa].ChainOf(code)
	must(t, p.Offices[xa].Acts.FinishStep(ctx, officer, chain, "", "b"))
	before, err := p.Offices[xa].Ledger.Load("test", chain)
	must(t, err)
	must(t, p.Offices[xa].Acts.Forward(ctx, officer, chain, "", "c"))
	p.Carry()
	e, err := dossier.Forward(before.State, before.Plan, p.Offices[xa].Act(officer), "khác", 1_796_000_000)
	must(t, err)
	other, err := dossier.Sign(p.Offices[xa].Key(), e)
	must(t, err)
	forked := append(ledger.Records(before.Chain), other.Record)
	asked, _ := dossier.BodyOf[dossier.Requested](e)
	r, err := p.Send(xa, huyen, message.KindRequest, message.Request{Root: forked, Child: asked.Child},
		before.State.Submission.Attachments...)
	if err != nil || r.Outcome != replication.Delivered {
		t.Fatalf("%+v %v", r, err)
	}
	must(t, p.Offices[huyen].Store.View(func(tx *store.Tx) error {
		held, _, err := ledger.ReadChain(tx, chain)
		forks, ferr := tx.Forks(chain, 10)
		if len(held) != 3 || held[2].ID() == other.ID() || len(forks) != 1 || forks[0].ID() != other.ID() {
			t.Errorf("held %d events, %d forks", len(held), len(forks))
		}
		return errors.Join(err, ferr)
	}))
}

func draftFor(p *officetest.Province, from, to directory.OfficeCode) (d spool.Draft) {
	return spool.Draft{
		From: replication.Name(from), To: replication.Name(to), Created: p.Now, Expires: p.Now.Add(time.Hour),
	}
}

// TestPortalHearsOfADecisionElsewhere: when the district has decided, the portal knows that the result is ready, with
// the root out of reach too.
func TestPortalHearsOfADecisionElsewhere(t *testing.T) {
	p := officetest.NewProvince(t)
	ctx, leader := t.Context(), p.Officer(huyen)
	c := p.Citizen("anh")
	alias := p.Submit(bien, c)
	p.Carry()
	code := p.Accepted(alias)
	chain := p.Offices[xa].ChainOf(code)
	must(t, p.Offices[xa].Acts.FinishStep(ctx, p.Officer(xa), chain, "", "a"),
		p.Offices[xa].Acts.Forward(ctx, p.Officer(xa), chain, "", "b"))
	p.Carry()
	p.Now = p.Now.Add(time.Hour)
	kid := p.Offices[huyen].Only(ledger.BucketArrived).Chain
	must(t, p.Offices[huyen].Acts.Receive(ctx, leader, kid, "c"))
	must(t, p.Offices[huyen].Acts.Decide(ctx, leader, kid, dossier.Approved, "",
		&blob.Upload{Name: "kết quả.pdf", Body: bytes.NewReader(officetest.PDF)}, "d"))
	must(t, p.Offices[huyen].Acts.Report(ctx, leader, kid, "", "e"))
	p.Carry()
	p.Carry()
	p.Cut[xa], p.Cut[bien] = true, true
	if v, err := p.Offices[bien].Portal.MyDossier(p.As(c), c, code); err != nil ||
		v.Status != dossier.StatusDone || v.Fresh {
		t.Errorf("at the portal: %s, fresh %v, %v", v.Status, v.Fresh, err)
	}
}

// TestReceiptsAreBoundToTheLog: each bears the head of all that the office had signed before, which grows with every
// act.
func TestReceiptsAreBoundToTheLog(t *testing.T) {
	p := officetest.NewProvince(t)
	c := p.Citizen("anh")
	var sizes []uint64
	for range 2 {
		p.Submit(bien, c)
		for _, parcel := range replicationtest.Waiting(t, p.Offices[bien].Post.Outbox(), replication.Name(xa), 9) {
			v, err := p.Take(bien, xa, parcel)
			must(t, err)
			if v.Log == nil {
				t.Fatal("a receipt is bound to no log")
			}
			sizes = append(sizes, v.Log.Size)
		}
	}
	if slices.Max(sizes) <= sizes[0] { // the first parcel may come again, and gets its receipt again
		t.Errorf("the log had %v entries", sizes)
	}
}
