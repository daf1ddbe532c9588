package office_test

import (
	"errors"
	"fmt"
	"slices"
	"testing"
	"time"

	"motcua/crypto/cbor"
	"motcua/crypto/digest"
	"motcua/crypto/signed"
	"motcua/directory"
	"motcua/node/casework/query"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/dossier/overview"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/store/message"
	"motcua/node/testkit/officetest"
	"motcua/replication"
)

// another is a submission like one of a dossier, of its own code and without papers.
func another(h ledger.Held, b byte) dossier.Submission {
	s := h.State.Submission
	s.Code, s.Attachments = dossier.SubmissionCode([8]byte{b, 9, 9}), []dossier.Attachment{}
	return s
}

// TestLaterFormatsAreNotRefused: whatever part of a parcel a later version has grown, it is an error that comes again
// after an upgrade, and no receipt is given.
func TestLaterFormatsAreNotRefused(t *testing.T) {
	p := officetest.NewProvince(t)
	_, _, h, asked := p.UnderWay()
	key := p.Offices[bien].Key()
	grown := func(v any) []byte {
		b, err := cbor.Marshal(v)
		must(t, err)
		return b
	}
	submission := func(v any) message.Submission {
		r, err := signed.SignOne(key, dossier.SubmissionLabel, grown(v))
		must(t, err)
		return message.Submission{Submission: r}
	}
	sub := another(h, 1)
	newer := sub
	newer.Version = 2
	e := h.Chain[len(h.Chain)-1].Event
	e.Seq, e.Prev, e.Kind = e.Seq+1, h.State.Head, 77
	next, err := dossier.Sign(p.Offices[xa].Key(), e)
	must(t, err)
	for name, v := range map[string]struct {
		from, to directory.OfficeCode
		kind     message.Kind
		body     any
	}{
		"a submission with a new key": {bien, xa, message.KindSubmission, submission(struct {
			dossier.Submission
			More string `cbor:"99,keyasint"`
		}{sub, "new"})},
		"a submission of format 2": {bien, xa, message.KindSubmission, submission(newer)},
		"a body with a new key": {bien, xa, message.KindSubmission, struct {
			message.Submission
			More string `cbor:"99,keyasint"`
		}{submission(sub), "new"}},
		"an event of a new kind": {xa, huyen, message.KindRequest,
			message.Request{Root: append(ledger.Records(h.Chain), next.Record), Child: asked.ID}},
		"a status of a new name": {xa, bien, message.KindStatus,
			message.Status{Chain: ledger.Records(h.Chain[:1]), Track: directory.Track{
				Code: h.State.Code, Root: xa, Holder: xa, State: "archived", AsOf: h.State.At}, Bill: nil}},
	} {
		if r, err := p.Send(v.from, v.to, v.kind, v.body); !errors.Is(err, cbor.ErrNewer) {
			t.Errorf("%s: %+v %v", name, r, err)
		}
	}
	if r, err := p.Send(bien, xa, message.KindSubmission, submission(sub)); err != nil ||
		r.Outcome != replication.Delivered {
		t.Errorf("today's format: %+v %v", r, err)
	}
}

// TestStatusIsOfItsDossier: the track beside a status fits the chain it came with.
func TestStatusIsOfItsDossier(t *testing.T) {
	p := officetest.NewProvince(t)
	_, _, h, _ := p.UnderWay()
	good := p.Offices[xa].Ledger.TrackOf(h.State, h.Plan)
	good.Checks = nil
	for name, change := range map[string]func(*directory.Track){
		"another code":     func(tr *directory.Track) { tr.Code = "H32.22327-261125-0009" },
		"another root":     func(tr *directory.Track) { tr.Root = huyen },
		"no holder":        func(tr *directory.Track) { tr.Holder = "" },
		"a date of before": func(tr *directory.Track) { tr.AsOf = 0 },
		"a date before 0":  func(tr *directory.Track) { tr.Due = -1 },
	} {
		tr := good
		change(&tr)
		if r, err := p.Send(xa, bien, message.KindStatus, message.Status{Chain: ledger.Records(h.Chain[:1]), Track: tr,
			Bill: nil}); err != nil || r.Refusal != replication.Unwelcome {
			t.Errorf("%s: %+v %v", name, r, err)
		}
	}
	ahead := good
	ahead.AsOf = p.Now.AddDate(1, 0, 0).UnixMilli()
	if r, err := p.Send(xa, bien, message.KindStatus,
		message.Status{Chain: ledger.Records(h.Chain[:1]), Track: ahead, Bill: nil}); err == nil {
		t.Errorf("a word that would outlast all others: %+v", r)
	}
	if r, err := p.Send(xa, bien, message.KindStatus, message.Status{Chain: ledger.Records(h.Chain[:1]), Track: good,
		Bill: nil}); err != nil || r.Outcome != replication.Delivered {
		t.Errorf("%+v %v", r, err)
	}
}

// TestSecondEndIsKept: an office that ends a chain twice is found out: the second end is refused, and kept, and shown.
func TestSecondEndIsKept(t *testing.T) {
	p := officetest.NewProvince(t)
	ctx, leader := t.Context(), p.Officer(huyen)
	_, _, h, asked := p.UnderWay()
	p.Carry()
	must(t, p.Offices[huyen].Acts.Receive(ctx, leader, asked.ID, "r"),
		p.Offices[huyen].Acts.Decide(ctx, leader, asked.ID, dossier.Rejected, "Chưa đủ tuổi", nil, "d"))
	before, err := p.Offices[huyen].Ledger.Load("test", asked.ID)
	must(t, err)
	must(t, p.Offices[huyen].Acts.Report(ctx, leader, asked.ID, "", "e"))
	p.Carry()
	e, err := dossier.Record(action.Reported, before.State, before.Plan, p.Offices[huyen].Act(leader), "khác")
	must(t, err)
	other, err := dossier.Sign(p.Offices[huyen].Key(), e)
	must(t, err)
	r, err := p.Send(huyen, xa, message.KindReport,
		message.Report{Child: append(ledger.Records(before.Chain), other.Record)})
	if err != nil || r.Refusal != replication.Unwelcome {
		t.Fatalf("%+v %v", r, err)
	}
	must(t, p.Offices[xa].Store.View(func(tx *store.Tx) error {
		forks, err := tx.Forks(asked.ID, 10)
		if len(forks) != 1 || forks[0].ID() != other.ID() {
			t.Errorf("kept: %d", len(forks))
		}
		return err
	}))
	v, err := p.Offices[xa].Desk.Dossier(ctx, p.Officer(xa), h.State.Chain)
	if err != nil || v.Forks != 1 {
		t.Errorf("the root's page shows %d forks: %v", v.Forks, err)
	}
}

// TestForksOfTheRootAreShownToTheAskedOffice: the page of a child shows contradictions in the root's chain.
func TestForksOfTheRootAreShownToTheAskedOffice(t *testing.T) {
	p := officetest.NewProvince(t)
	_, _, h, asked := p.UnderWay()
	p.Carry()
	e := h.Chain[1].Event
	e.At++
	other, err := dossier.Sign(p.Offices[xa].Key(), e)
	must(t, err)
	must(t, p.Offices[huyen].Store.Update(t.Context(), func(tx *store.Tx) error {
		return p.Offices[huyen].Ledger.PutCopy(tx, []dossier.Signed{h.Chain[0], other})
	}))
	v, err := p.Offices[huyen].Desk.Dossier(t.Context(), p.Officer(huyen), asked.ID)
	if err != nil || v.Forks != 1 {
		t.Errorf("%d forks: %v", v.Forks, err)
	}
}

// TestLooksTravel: who looked at the asked office, and who printed a slip, is on the applicant's page.
func TestLooksTravel(t *testing.T) {
	p := officetest.NewProvince(t)
	ctx, leader := t.Context(), p.Officer(huyen)
	c, code, h, asked := p.UnderWay()
	p.Carry()
	_, err := p.Offices[huyen].Desk.Dossier(ctx, leader, asked.ID)
	must(t, err)
	if _, err := p.Offices[huyen].Desk.Slip(ctx, leader, code); directory.CodeOf(err) != directory.NotFound {
		t.Errorf("the slip of another office's dossier: %v", err)
	}
	printer := p.Staff("may-in", xa, directory.DeskOfficer)
	_, err = p.Offices[xa].Desk.Slip(ctx, printer, code)
	must(t, err)
	must(t, p.Offices[huyen].Acts.Receive(ctx, leader, asked.ID, "r"),
		p.Offices[huyen].Acts.Decide(ctx, leader, asked.ID, dossier.Rejected, "Chưa đủ tuổi", nil, "d"),
		p.Offices[huyen].Acts.Report(ctx, leader, asked.ID, "", "e"))
	p.Carry()
	v, err := p.Offices[bien].Portal.MyDossier(p.As(c), c, h.State.Code)
	must(t, err)
	for _, want := range []string{"H32.568 " + leader.Name, "H32.22327 " + printer.Name} {
		if !slices.ContainsFunc(v.Looks, func(l query.Look) bool {
			return fmt.Sprint(l.ShownBy.Code, " ", l.Name) == want && l.Purpose == ledger.LookWork
		}) {
			t.Errorf("no look of %s in %+v", want, v.Looks)
		}
	}
}

// TestBroughtLooksAreBounded: an office brings its own looks only, and none from the future.
func TestBroughtLooksAreBounded(t *testing.T) {
	p := officetest.NewProvince(t)
	n := p.Offices[xa]
	root := digest.Of([]byte("root"))
	good := overview.Look{
		Chain: root, At: 5, Account: "a", Name: "A", Role: "desk", Office: string(huyen), Purpose: ledger.LookWork,
	}
	ahead, other, foreign := good, good, good
	ahead.At, ahead.Account = p.Now.AddDate(9, 0, 0).UnixMilli(), "b"
	other.Chain, foreign.Office = digest.Of([]byte("x")), string(xa)
	must(t, n.Store.Update(t.Context(), func(tx *store.Tx) error {
		return n.Looks.Put(tx, root, []overview.Look{good, ahead, other, foreign, good}, string(huyen))
	}))
	must(t, n.Store.View(func(tx *store.Tx) error {
		ls, err := tx.Looks(root, 10)
		if len(ls) != 2 || ls[0].At != p.Now.UnixMilli() || ls[1] != good {
			t.Errorf("%+v", ls)
		}
		return err
	}))
	var many []overview.Look
	for i := range int64(2 * ledger.MaxLooks) {
		good.At = 10 + i
		many = append(many, good)
	}
	own := overview.Look{Chain: root, At: 4, Account: "o", Office: string(xa), Purpose: ledger.LookWork}
	must(t, n.Store.Update(t.Context(), func(tx *store.Tx) error {
		return errors.Join(tx.PutLook(own), n.Looks.Put(tx, root, many, string(huyen)))
	}))
	must(t, n.Store.View(func(tx *store.Tx) error {
		ls, err := ledger.LooksAt(tx, root)
		ls = ledger.FairShare(ls, ledger.MaxLooks+1, func(l overview.Look) string { return l.Office })
		if len(ls) != ledger.MaxLooks+1 || !slices.Contains(ls, own) {
			t.Errorf("%d looks; the look here is among them: %v", len(ls), slices.Contains(ls, own))
		}
		return err
	}))
}

// TestFastPortal: a portal whose clock is fast does not outdate what the office in charge says next.
func TestFastPortal(t *testing.T) {
	p := officetest.NewProvince(t)
	_, _, h, _ := p.UnderWay()
	sub := another(h, 2)
	sub.At = p.Now.Add(time.Hour).UnixMilli()
	r, err := dossier.SignSubmission(p.Offices[bien].Key(), sub)
	must(t, err)
	n := p.Offices[xa]
	bring := func() {
		_, err := p.Send(bien, xa, message.KindSubmission, message.Submission{Submission: r})
		must(t, err)
	}
	bring()
	p.Now = p.Now.Add(time.Minute)
	must(t, n.Acts.Refuse(t.Context(), p.Officer(xa), sub.Code, "không", "q"))
	p.Now = p.Now.Add(time.Minute)
	bring() // again: it changes nothing
	must(t, n.Store.View(func(tx *store.Tx) error {
		ts, err := tx.Tracks().Pending("", 10)
		i := slices.IndexFunc(ts, func(tr directory.Track) bool { return tr.Code == sub.Code })
		if i < 0 || ts[i].State != string(dossier.StatusRefused) {
			t.Errorf("the directory will be told %+v", ts)
		}
		return err
	}))
}

// TestUnknownProcedureCanBeRefused: a submission that nobody here can plan does not stand on the desk for ever.
func TestUnknownProcedureCanBeRefused(t *testing.T) {
	p := officetest.NewProvince(t)
	ctx, officer := t.Context(), p.Officer(xa)
	_, _, h, _ := p.UnderWay()
	sub := another(h, 3)
	sub.ProcVersion = 9
	r, err := dossier.SignSubmission(p.Offices[bien].Key(), sub)
	must(t, err)
	_, err = p.Send(bien, xa, message.KindSubmission, message.Submission{Submission: r})
	must(t, err)
	v, err := p.Offices[xa].Desk.Submission(ctx, officer, sub.Code)
	if err != nil || v.Allowed[0].Why == nil || v.Allowed[1].Why != nil {
		t.Fatalf("%+v %v", v.Allowed, err)
	}
	if _, err := p.Offices[xa].Acts.Accept(ctx, officer, sub.Code, "never"); err == nil {
		t.Error("accepted without a plan")
	}
	must(t, p.Offices[xa].Acts.Refuse(ctx, officer, sub.Code, "Không có thủ tục này", "refusal"))
	if page, err := p.Offices[xa].Lists.List(ctx, officer, query.Filter{Bucket: ledger.BucketNew}); err != nil ||
		len(page.Lines) > 0 {
		t.Errorf("still on the desk: %+v %v", page, err)
	}
	c := env.Citizen{ID: sub.Applicant.Account, SignedInAt: xa}
	got, err := p.Offices[xa].Portal.MyDossier(p.As(c), c, sub.Code)
	if err != nil || got.Status != dossier.StatusRefused || got.Reason == "" {
		t.Errorf("%+v %v", got, err)
	}
}

// TestSquattedCode: an office's node that sends on the code of somebody else's submission hides it from nobody,
// neither from its applicant nor from the desk, which cannot take the one for the other.
func TestSquattedCode(t *testing.T) {
	p := officetest.NewProvince(t)
	ctx, officer, n := t.Context(), p.Officer(xa), p.Offices[xa]
	c := p.Citizen("anh")
	p.Cut[bien] = true // the genuine one is late
	alias := p.Submit(bien, c)
	p.Cut[bien] = false
	sub := dossier.Submission{
		Version: 1, Code: alias, Procedure: "1.001776", ProcVersion: 1, Office: string(xa),
		Portal: string(huyen), At: 1,
		Answers: []byte("{}"), Attachments: []dossier.Attachment{}, Applicant: dossier.Applicant{
			Account: "kẻ", Name: "Kẻ Gian", Identity: "056199000009", Phone: "0909999999",
		},
	}
	sub.Applicant.Account = "h1"
	r, err := dossier.SignSubmission(p.Offices[huyen].Key(), sub)
	must(t, err)
	if got, err := p.Send(huyen, xa, message.KindSubmission, message.Submission{Submission: r}); err != nil ||
		got.Outcome != replication.Delivered {
		t.Fatal(got, err)
	}
	if p.Carry() != 1 {
		t.Fatal("the genuine submission does not arrive")
	}
	page, err := n.Lists.List(ctx, officer, query.Filter{Bucket: ledger.BucketNew})
	if err != nil || len(page.Lines) != 2 || page.Lines[0].Code == page.Lines[1].Code {
		t.Fatalf("%+v %v", page.Lines, err)
	}
	for _, l := range page.Lines {
		v, err := n.Desk.Submission(ctx, officer, l.Code)
		if err != nil || v.Chain != l.Chain || v.Alias != l.Code {
			t.Errorf("%s opens %s: %v", l.Code, v.Applicant.Name, err)
		}
		if l.Applicant == c.Name {
			_, err := n.Acts.Accept(ctx, officer, l.Code, "genuine")
			must(t, err)
		}
	}
	if _, err := n.Acts.Accept(ctx, officer, alias+"~0000000000000000",
		"none"); directory.CodeOf(err) != directory.NotFound {
		t.Errorf("a code that means neither: %v", err)
	}
	for _, at := range []directory.OfficeCode{xa, bien} {
		if v, err := p.Offices[at].Portal.MyDossier(p.As(c), c, alias); err != nil || v.Status != dossier.StatusAccepted {
			t.Errorf("at %s: %+v %v", at, v.Status, err)
		}
		if v, err := p.Offices[at].Portal.Track(ctx, alias, "4567"); err != nil || v.Status != dossier.StatusAccepted {
			t.Errorf("track at %s: %+v %v", at, v.Status, err)
		}
	}
}
