package office_test

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"net/url"
	"slices"
	"testing"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/client"
	"motcua/node/casework/query"
	"motcua/node/dossier"
	"motcua/node/dossier/form"
	"motcua/node/store/blob"
	"motcua/node/store/ledger"
	"motcua/node/store/message"
	"motcua/node/testkit/officetest"
	"motcua/replication"
	"motcua/replication/replicationtest"
)

// TestAnApplicantCompletesASubmission: asked before the acceptance, at a portal which the office is cut off from by
// then.
func TestAnApplicantCompletesASubmission(t *testing.T) {
	p := officetest.NewProvince(t)
	ctx, root, officer, c := t.Context(), p.Offices[xa], p.Officer(xa), p.Citizen("anh")
	alias := p.Submit(bien, c)
	p.Carry()
	chain := root.ChainOf(alias)
	if err := root.Acts.Ask(ctx, officer, chain, officetest.Demand(dossier.Want{Field: "salary", Reason: "x"}),
		"a0"); directory.CodeOf(err) != directory.Invalid {
		t.Fatalf("asked for what the form has not: %v", err)
	}
	must(t, root.Acts.Ask(ctx, officer, chain, officetest.Demand(officetest.NoForm, officetest.NoReason), "a1"),
		root.Acts.Ask(ctx, officer, chain, officetest.Demand(officetest.NoForm, officetest.NoReason), "a1"))
	if l := root.Only(ledger.BucketAsked); l.Status != dossier.StatusSupplement || l.Code != alias ||
		directory.DateOf(l.Due) != "2026-12-04" {
		t.Errorf("asked: %+v", l)
	}
	if _, err := root.Acts.Accept(ctx, officer, alias, "a2"); !officetest.Forbidden(err, dossier.RuleAsked) {
		t.Errorf("accepted while it waits: %v", err)
	}
	p.Carry()
	p.Report()
	p.Cut[xa] = true
	v, err := p.Offices[bien].Portal.MyDossier(p.As(c), c, alias)
	if err != nil || v.Status != dossier.StatusSupplement || len(v.Ask.Wants) != 2 ||
		v.Ask.Wants[1] != officetest.NoReason || v.Ask.Note == "" {
		t.Fatalf("seen at its portal: %+v %v", v, err)
	}
	p.Replies(bien, c, alias)
	p.Cut[xa] = false
	p.Carry()
	p.Report()
	if l := root.Only(ledger.BucketNew); l.Status != dossier.StatusResubmitted || !l.Due.IsZero() {
		t.Errorf("completed: %+v", l)
	}
	if v, err = root.Desk.Submission(ctx, officer, alias); err != nil || len(v.Papers) != 2 || !v.Papers[1].Here ||
		v.Papers[1].Added.IsZero() || !bytes.Contains(v.Answers, []byte("hộ nghèo")) {
		t.Errorf("at the desk: %+v %v", v, err)
	}
	if tr, err := p.Offices[huyen].Portal.Track(ctx, alias, "4567"); err != nil ||
		tr.Status != dossier.StatusResubmitted {
		t.Errorf("tracked elsewhere: %+v %v", tr, err)
	}
	code, err := root.Acts.Accept(ctx, officer, alias, "a3")
	must(t, err)
	p.Carry()
	p.Report()
	if v, err = p.Offices[bien].Portal.MyDossier(p.As(c), c, code); err != nil || v.Status != dossier.StatusAccepted ||
		len(v.Papers) != 2 || !bytes.Contains(v.Answers, []byte("hộ nghèo")) {
		t.Errorf("accepted, at the portal: %+v %v", v, err)
	}
	p.SameEverywhere(chain)
}

// TestTheClockStandsWhileTheApplicantIsAsked: the district misses something, the commune asks, the applicant replies
// through a third office four working days later, and has the four days back.
func TestTheClockStandsWhileTheApplicantIsAsked(t *testing.T) {
	p := officetest.NewProvince(t)
	ctx, root, district, officer, leader := t.Context(), p.Offices[xa], p.Offices[huyen],
		p.Officer(xa), p.Officer(huyen)
	c := p.Citizen("anh")
	code, err := root.Acts.Accept(ctx, officer, p.Submit(xa, c), "a")
	must(t, err)
	chain := root.ChainOf(code)
	must(t, root.Acts.FinishStep(ctx, officer, chain, "", "b"), root.Acts.Forward(ctx, officer, chain, "", "c"))
	p.Carry()
	kid := district.Only(ledger.BucketArrived).Chain
	must(t, district.Acts.Receive(ctx, leader, kid, "d"),
		district.Acts.SendBack(ctx, leader, kid, []dossier.Want{officetest.NoPlan}, "", "e"))
	p.Carry()
	v, err := root.Desk.Dossier(ctx, officer, chain)
	if err != nil || !slices.Equal(v.Wished, []dossier.Want{officetest.NoPlan}) || v.Next.Step.ID != "approve" ||
		root.Only(ledger.BucketWork).Chain != chain {
		t.Fatalf("sent back: %+v %v", v, err)
	}
	must(t, root.Acts.Ask(ctx, officer, chain, officetest.Demand(v.Wished...), "f"))
	p.Now = p.Now.AddDate(0, 0, 6) // Tuesday: four working days
	p.Replies(huyen, c, code)
	p.Carry()
	v, err = root.Desk.Dossier(ctx, officer, chain)
	want := time.Date(2026, 12, 15, 9, 0, 0, 0, directory.Zone) // the 9th, and four days
	if err != nil || !v.Due.Time().Equal(want) || len(v.Moves) != 1 || !v.Moves[0].Was.Equal(want.AddDate(0, 0, -6)) ||
		v.Explanation.Due.IsZero() {
		t.Fatalf("due %s, want %s: %+v %v", v.Due.Time(), want, v.Moves, err)
	}
	if f := v.Papers[len(v.Papers)-1]; f.Name != "Bản vẽ: tầng 1-2.pdf" || f.Requirement != "" || !f.Here {
		t.Errorf("the paper that the procedure does not know: %+v", f)
	}
	must(t, root.Acts.Extend(ctx, officer, chain, "2026-12-18", "Chờ xác minh thực địa", "g"))
	p.Carry()
	kid = district.Only(ledger.BucketArrived).Chain
	if v, err = district.Desk.Dossier(ctx, leader, kid); err != nil || len(v.Papers) != 2 || !v.Papers[1].Here {
		t.Errorf("at the district, again: %+v %v", v.Papers, err)
	}
	result := blob.Upload{Name: "qđ.pdf", Body: bytes.NewReader(officetest.PDF)}
	must(t, district.Acts.Receive(ctx, leader, kid, "i"), district.Acts.Decide(ctx, leader, kid, dossier.Approved, "",
		&result, "j"), district.Acts.Report(ctx, leader, kid, "", "k"))
	p.Carry()
	must(t, root.Acts.Return(ctx, officer, chain, dossier.AtDesk, "l"))
	p.Report()
	if v, err = p.Offices[bien].Portal.MyDossier(p.As(c), c, code); err != nil || v.Status != dossier.StatusReturned ||
		len(v.Moves) != 2 || v.Moves[1].Reason == "" || len(v.Results) != 1 {
		t.Errorf("in the end: %+v %v", v, err)
	}
	p.SameEverywhere(chain)
	p.SameEverywhere(kid)
}

// TestWhatIsBroughtToTheDesk: not everybody has a computer.
func TestWhatIsBroughtToTheDesk(t *testing.T) {
	p := officetest.NewProvince(t)
	ctx, root, officer, c := t.Context(), p.Offices[xa], p.Officer(xa), p.Citizen("anh")
	code, err := root.Acts.Accept(ctx, officer, p.Submit(xa, c), "a")
	must(t, err)
	chain := root.ChainOf(code)
	must(t, root.Acts.Ask(ctx, officer, chain, officetest.Demand(officetest.NoReason, officetest.NoPlan), "b"))
	brought := func(files ...*blob.Upload) func() (*blob.Upload, error) {
		return func() (*blob.Upload, error) {
			if len(files) == 0 {
				return nil, nil
			}
			f := files[0]
			files = files[1:]
			return f, nil
		}
	}
	if err := root.Acts.Complete(ctx, officer, chain, url.Values{"reason": {"Người cao tuổi"}}, brought(),
		"c"); directory.CodeOf(err) != directory.Invalid {
		t.Errorf("nothing was brought: %v", err)
	}
	var bad form.Problems
	if err := root.Acts.Complete(ctx, officer, chain, url.Values{"reason": {""}}, brought(), "d"); !errors.As(err,
		&bad) || bad[0].Field != "reason" {
		t.Errorf("an empty answer: %v", err)
	}
	plan := &blob.Upload{Field: query.Slot(1, officetest.NoPlan), Name: "x.pdf", Body: bytes.NewReader(officetest.PDF)}
	must(t, root.Acts.Complete(ctx, officer, chain, url.Values{"reason": {"Hộ nghèo"}}, brought(plan), "e"))
	v, err := root.Desk.Dossier(ctx, officer, chain)
	if err != nil || v.Status != dossier.StatusAccepted || len(v.Papers) != 2 ||
		v.History[len(v.History)-1].Actor != officer.Name {
		t.Errorf("completed at the desk: %+v %v", v, err)
	}
	p.SameEverywhere(chain)
}

func TestADossierIsWithdrawn(t *testing.T) {
	p := officetest.NewProvince(t)
	ctx, root, officer, c := t.Context(), p.Offices[xa], p.Officer(xa), p.Citizen("anh")
	one, two, three := p.Submit(bien, c), p.Submit(bien, c), p.Submit(bien, c)
	p.Carry()
	must(t, p.Offices[bien].Drafts.Withdraw(p.As(c), c, one, "Nộp nhầm", "w"),
		p.Offices[bien].Drafts.Withdraw(p.As(c), c, one, "Nộp nhầm", "w"))
	code, err := root.Acts.Accept(ctx, officer, two, "a")
	must(t, err)
	must(t, root.Acts.Stop(ctx, officer, root.ChainOf(code), dossier.Withdrawn, "", "b"))
	asked := root.ChainOf(three)
	must(t, root.Acts.Ask(ctx, officer, asked, officetest.Demand(officetest.NoForm), "c"))
	if err := root.Acts.Stop(ctx, officer, asked, dossier.Unanswered, "", "d"); !officetest.Forbidden(err,
		dossier.RuleInTime) {
		t.Errorf("given up in time: %v", err)
	}
	p.Now = time.Date(2026, 12, 7, 9, 0, 0, 0, directory.Zone)
	must(t, root.Acts.Stop(ctx, officer, asked, dossier.Unanswered, "", "e"))
	p.Carry()
	p.Carry()
	p.Report()
	for alias, cause := range map[string]dossier.Cause{one: dossier.Withdrawn, two: dossier.Withdrawn,
		three: dossier.Unanswered} {
		for at, n := range p.Offices {
			v, err := n.Portal.MyDossier(p.As(c), c, alias)
			if err != nil || v.Status != dossier.StatusStopped || v.Cause != cause {
				t.Errorf("%s, at %s: %+v %v", alias, at, v, err)
			}
		}
		p.SameEverywhere(root.ChainOf(alias))
	}
	if err := p.Offices[xa].Drafts.Withdraw(p.As(c), c, two, "", "x"); err == nil {
		t.Error("withdrawn twice")
	}
	for _, b := range ledger.Buckets() {
		if l, err := root.Lists.List(ctx, officer, query.Filter{Bucket: b}); err != nil || len(l.Lines) > 0 {
			t.Errorf("list %q: %d lines, %v", b, len(l.Lines), err)
		}
	}
}

// TestAReplyIsOfTheApplicant: another office's node could make one up for anybody.
func TestAReplyIsOfTheApplicant(t *testing.T) {
	p := officetest.NewProvince(t)
	ctx, root, officer, c := t.Context(), p.Offices[xa], p.Officer(xa), p.Citizen("anh")
	chain := root.ChainOf(p.Submit(xa, c))
	must(t, root.Acts.Ask(ctx, officer, chain, officetest.Demand(officetest.NoForm), "a"))
	ask := officetest.MustOf(root.Portal.MyDossier(p.As(c), c, root.Only(ledger.BucketAsked).Code)).Ask.ID
	good := dossier.Reply{
		Version: 1, Chain: chain, Ask: ask, Portal: string(bien), At: p.Now.UnixMilli(), Account: c.ID, Note: "đây",
		Proof: directory.ShowVoucher(client.VoucherIn(p.As(c)), fmt.Sprint("send ", bien, " ", chain)),
	}
	for what, r := range map[string]dossier.Reply{
		"of a stranger":        altered(good, func(r *dossier.Reply) { r.Account = "stranger" }),
		"of nobody":            altered(good, func(r *dossier.Reply) { r.Account = "" }),
		"to another question":  altered(good, func(r *dossier.Reply) { r.Ask = chain }),
		"through another door": altered(good, func(r *dossier.Reply) { r.Portal = string(huyen) }),
		"to no dossier":        altered(good, func(r *dossier.Reply) { r.Chain = digest.Of([]byte("x")) }),
	} {
		signed, err := dossier.SignReply(p.Offices[bien].Key(), r)
		must(t, err)
		if v, err := p.Send(bien, xa, message.KindReply, message.Reply{Reply: signed}); err == nil && v.Refusal == "" {
			t.Errorf("a reply %s was taken", what)
		}
	}
	signed, err := dossier.SignReply(p.Offices[huyen].Key(), altered(good, func(r *dossier.Reply) {
		r.Portal, r.Chain = string(huyen), p.Offices[bien].ChainOf(p.Submit(bien, c))
	}))
	must(t, err)
	if v, err := p.Send(huyen, bien, message.KindReply, message.Reply{Reply: signed}); err != nil || v.Refusal == "" {
		t.Errorf("a reply about a submission to another office: %+v %v", v, err)
	}
	signed, err = dossier.SignReply(p.Offices[bien].Key(), good)
	must(t, err)
	if v, err := p.Send(bien, xa, message.KindReply, message.Reply{Reply: signed}); err != nil || v.Refusal != "" {
		t.Errorf("the honest reply that the others are made from: %+v %v", v, err)
	}
}

func altered[T any](v T, f func(*T)) T {
	f(&v)
	return v
}

// TestAReplyFindsTheSuccessor: two replies lie at a portal without a line while the commune that asked hands over and
// closes.
func TestAReplyFindsTheSuccessor(t *testing.T) {
	p := officetest.NewProvince(t)
	p.Enrol(moi)
	ctx, root, heir, officer, c := t.Context(), p.Offices[xa], p.Offices[moi], p.Officer(xa), p.Citizen("anh")
	alias, early, other := p.Submit(bien, c), p.Submit(bien, c), p.Submit(bien, c)
	p.Carry()
	code, err := root.Acts.Accept(ctx, officer, alias, "a")
	must(t, err)
	must(t, root.Acts.Ask(ctx, officer, root.ChainOf(code), officetest.Demand(officetest.NoForm), "b"),
		root.Acts.Ask(ctx, officer, root.ChainOf(early), officetest.Demand(officetest.NoReason), "c"),
		root.Acts.Ask(ctx, officer, root.ChainOf(other), officetest.Demand(officetest.NoForm), "d"))
	p.Carry()
	p.Report()
	p.Cut[huyen] = false
	p.Replies(huyen, c, other) // a portal that has no copy of it
	p.Cut[huyen] = true
	p.Cut[bien] = true
	p.Replies(bien, c, code)
	p.Replies(bien, c, early)
	p.CloseOffices(map[directory.OfficeCode]directory.OfficeCode{xa: moi})
	p.HandOver(xa, moi)
	for p.Carry() > 0 {
	}
	if l, err := heir.Lists.List(ctx, p.Officer(moi), query.Filter{Bucket: ledger.BucketAsked}); err != nil ||
		len(l.Lines) != 3 {
		t.Fatalf("asked, at the successor: %+v %v", l, err)
	}
	p.Cut[bien] = false
	for p.Carry() > 0 {
	}
	p.Report()
	if l := heir.Only(ledger.BucketWork); l.Code != code || l.Status != dossier.StatusAccepted {
		t.Errorf("the dossier: %+v", l)
	}
	if l := heir.Only(ledger.BucketNew); l.Code != early || l.Status != dossier.StatusResubmitted {
		t.Errorf("the submission: %+v", l)
	}
	p.Book.Revoke(replication.Name(xa), p.Now.Add(time.Minute)) // its machine is no more
	p.Cut[huyen] = false
	p.Offices[huyen].Post.Repack(ctx)
	for p.Carry() > 0 {
	}
	if l, err := heir.Lists.List(ctx, p.Officer(moi), query.Filter{Bucket: ledger.BucketNew}); err != nil ||
		len(l.Lines) != 2 {
		t.Errorf("from a third portal, after the end of the machine: %+v %v", l, err)
	}
	if s, _, err := p.Offices[bien].Sendings.ForDesk(p.Officer(bien)); err != nil || len(s) > 0 {
		t.Errorf("still waiting at the portal: %+v %v", s, err)
	}
	p.SameEverywhere(root.ChainOf(code))
	p.SameEverywhere(root.ChainOf(early))
}

// TestARefusalEndsTheQuestion: it is offered while the applicant is asked.
func TestARefusalEndsTheQuestion(t *testing.T) {
	p := officetest.NewProvince(t)
	ctx, root, officer, c := t.Context(), p.Offices[xa], p.Officer(xa), p.Citizen("anh")
	alias := p.Submit(bien, c)
	p.Carry()
	must(t, root.Acts.Ask(ctx, officer, root.ChainOf(alias), officetest.Demand(officetest.NoForm), "a"),
		root.Acts.Refuse(ctx, officer, alias, "Không thuộc diện", "b"))
	p.Carry()
	p.Report()
	for at, n := range p.Offices {
		if v, err := n.Portal.MyDossier(p.As(c), c, alias); err != nil || v.Status != dossier.StatusRefused ||
			!v.Ask.ID.IsZero() {
			t.Errorf("at %s: %+v %v", at, v, err)
		}
		if list, _, err := n.Portal.MyDossiers(ctx, c); err != nil || len(list) != 1 ||
			list[0].Status != dossier.StatusRefused {
			t.Errorf("listed at %s: %+v %v", at, list, err)
		}
	}
}

// TestAWithdrawalThatOvertakes: a small parcel never waits for a large one.
func TestAWithdrawalThatOvertakes(t *testing.T) {
	p := officetest.NewProvince(t)
	portal, c := p.Offices[bien], p.Citizen("anh")
	alias := p.Submit(bien, c)
	must(t, portal.Drafts.Withdraw(p.As(c), c, alias, "Nộp nhầm", "w"))
	if err := portal.Drafts.Withdraw(p.As(c), c, alias, "Nộp nhầm", "w2"); directory.CodeOf(err) != directory.Conflict {
		t.Errorf("withdrawn twice: %v", err)
	}
	ps := replicationtest.Waiting(t, portal.Post.Outbox(), replication.Name(xa), 9)
	if len(ps) != 2 {
		t.Fatalf("%d parcels wait", len(ps))
	}
	slices.SortFunc(ps, func(a, b replication.Parcel) int {
		return cmp.Compare(a.Manifest.Bytes(), b.Manifest.Bytes())
	})
	if _, err := p.Take(bien, xa, ps[0]); err == nil {
		t.Error("a withdrawal of what has not arrived is answered for good")
	}
	p.Patient = true
	for p.Carry(); p.Carry() > 0; {
	}
	v, err := portal.Portal.MyDossier(p.As(c), c, alias)
	if err != nil || v.Status != dossier.StatusStopped || v.Cause != dossier.Withdrawn {
		t.Errorf("in the end: %+v %v", v, err)
	}
}

// TestAReplyThatComesTooLate: papers come in beside what was brought to the desk; where the dossier has ended they
// cannot, and their applicant is told.
func TestAReplyThatComesTooLate(t *testing.T) {
	p := officetest.NewProvince(t)
	ctx, root, portal, officer, c := t.Context(), p.Offices[xa], p.Offices[bien], p.Officer(xa), p.Citizen("anh")
	one, two := p.Submit(bien, c), p.Submit(bien, c)
	p.Carry()
	first, second := root.ChainOf(one), root.ChainOf(two)
	must(t, root.Acts.Ask(ctx, officer, first, officetest.Demand(officetest.NoForm, officetest.NoPlan), "a"),
		root.Acts.Ask(ctx, officer, second, officetest.Demand(officetest.NoForm), "b"))
	p.Carry()
	p.Cut[bien] = true
	p.Replies(bien, c, one)
	p.Replies(bien, c, two)
	none := func() (*blob.Upload, error) { return nil, nil }
	must(t, root.Acts.Complete(ctx, officer, first, url.Values{"note": {"Đã đối chiếu bản chính tại quầy"}}, none, "c"))
	must(t, root.Acts.Refuse(ctx, officer, two, "Không thuộc diện", "d"))
	p.Cut[bien] = false
	for p.Carry() > 0 {
	}
	if v, err := root.Desk.Submission(ctx, officer, one); err != nil || v.Status != dossier.StatusResubmitted ||
		len(v.Papers) != 3 || !v.Papers[2].Here {
		t.Errorf("beside what was brought: %+v %v", v, err)
	}
	if _, lost, err := portal.Drafts.LostReply(c, first); lost || err != nil {
		t.Errorf("taken in, and said to be lost: %v", err)
	}
	if r, lost, err := portal.Drafts.LostReply(c, second); !lost || err != nil || r.Withdraw {
		t.Errorf("not taken in, and nothing is said: %+v %v", r, err)
	}
}

func TestDaysThatCanBeChosen(t *testing.T) {
	p := officetest.NewProvince(t)
	ctx, root, officer := t.Context(), p.Offices[xa], p.Officer(xa)
	code, err := root.Acts.Accept(ctx, officer, p.Submit(xa, p.Citizen("anh")), "a")
	must(t, err)
	chain := root.ChainOf(code)
	// none, yesterday, a Sunday, hardly ever
	for _, day := range []directory.Date{"", "2026-11-24", "2026-12-20", "9999-12-20"} {
		if err := root.Acts.Extend(ctx, officer, chain, day, "Chờ", "b"+string(day)); !officetest.Forbidden(err,
			dossier.RuleDate) {
			t.Errorf("put off to %q: %v", day, err)
		}
		d := officetest.Demand(officetest.NoForm)
		if d.Until = day; !officetest.Forbidden(root.Acts.Ask(ctx, officer, chain, d, "c"+string(day)),
			dossier.RuleDate) {
			t.Errorf("asked until %q", day)
		}
	}
}
