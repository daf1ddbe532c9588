package officetest

import (
	"bytes"
	"context"
	"net/url"
	"slices"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/casework/query"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/dossier/overview"
	"motcua/node/office"
	"motcua/node/store/blob"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
)

// PDF is a small file that is taken as a paper. It has the [SignedMark], so as a result it needs no signature by hand.
var PDF = []byte("%PDF-1.7\n% /ByteRange\n1 0 obj\n<<>>\nendobj\ntrailer\n<<>>\n%%EOF\n")

// Submit hands in at an office for Commune and returns the submission code.
func (p *Province) Submit(at directory.OfficeCode, c env.Citizen) string {
	p.T.Helper()
	ctx, o := p.As(c), p.Offices[at]
	id, err := o.Drafts.Start(ctx, c, "1.001776", Commune)
	Must(p.T, err)
	problems, err := o.Drafts.SaveAnswers(ctx, c, id, url.Values{"reason": {"Người cao tuổi"}})
	if err != nil || len(problems) > 0 {
		p.T.Fatal(problems, err)
	}
	body := append(slices.Clone(PDF), bytes.Repeat([]byte("giấy tờ "), 80_000)...) // several chunks
	Must(p.T, o.Drafts.Attach(ctx, c, id, "form", blob.Upload{
		Name: `C:\giấy\tờ khai.pdf`, Body: bytes.NewReader(body),
	}))
	code, err := o.Drafts.Submit(ctx, c, id, "vi")
	Must(p.T, err)
	if again, err := o.Drafts.Submit(ctx, c, id, "vi"); err != nil || again != code {
		p.T.Fatalf("handed in again: %q %v, want %q", again, err, code)
	}
	return code
}

// HandedIn submits at another commune's portal; the receipt of its parcel is lost once.
func (p *Province) HandedIn(c env.Citizen) (alias string) {
	t, portal := p.T, p.Offices[Island]
	alias = p.Submit(Island, c)
	portal.ReceiptsToLose = 1
	if got := []int{p.Carry(), p.Carry(), p.Carry()}; !slices.Equal(got, []int{1, 1, 0}) {
		t.Fatalf("the submission arrived %v times: it is sent again after its receipt was lost, and then no more", got)
	}
	r, err := portal.Portal.Receipt(t.Context(), c, alias)
	if err != nil || !r.Delivered || r.Status != dossier.StatusSubmitted || len(r.Papers) != 1 ||
		r.Papers[0].Name != "tờ khai.pdf" {
		t.Fatalf("receipt: %+v %v", r, err)
	}
	return alias
}

// Accepted accepts once, however often it is asked.
func (p *Province) Accepted(alias string) (code string) {
	t, ctx, root, officer := p.T, p.T.Context(), p.Offices[Commune], p.Officer(Commune)
	v, err := root.Desk.Submission(ctx, officer, alias)
	if err != nil || v.Allowed[0].Why != nil || !v.Papers[0].Here || v.Due.IsZero() {
		t.Fatalf("submission at the desk: %+v %v", v, err)
	}
	code, err = root.Acts.Accept(ctx, officer, alias, "t1")
	if err != nil || code != "H32.22327-261125-0001" {
		t.Fatalf("accepted as %q: %v", code, err)
	}
	if again, err := root.Acts.Accept(ctx, officer, alias, "t1"); err != nil || again != code {
		t.Fatalf("accepted again as %q: %v", again, err)
	}
	if _, err := root.Acts.Accept(ctx, officer, alias, "t2"); directory.CodeOf(err) != directory.Conflict {
		t.Fatalf("accepted twice: %v", err)
	}
	slip, err := root.Desk.Slip(ctx, officer, code)
	want := time.Date(2026, 12, 9, 9, 0, 0, 0, directory.Zone)
	if err != nil || !slip.Due.Equal(want) || slip.Explanation.Weekends != 4 || slip.Officer != officer.Name {
		t.Fatalf("slip: %+v %v", slip, err)
	}
	p.Carry()
	p.Report()
	return code
}

// AcceptedOnceAt accepts a submission, and checks that nobody can again.
func (p *Province) AcceptedOnceAt(at directory.OfficeCode, alias string) {
	p.T.Helper()
	ctx, n, who := p.T.Context(), p.Offices[at], p.Officer(at)
	v, err := n.Desk.Submission(ctx, who, alias)
	if err != nil || v.Office.Code != at || WhyNot(v.Allowed, action.Accepted) != nil || v.Due.IsZero() ||
		len(v.Papers) != 1 || !v.Papers[0].Here {
		p.T.Fatalf("%s on the desk: %+v %v", alias, v, err)
	}
	code, err := n.Acts.Accept(ctx, who, alias, "a"+alias)
	Must(p.T, err)
	if parsed, err := dossier.ParseCode(code); err != nil || parsed.Office != at {
		p.T.Errorf("accepted as %s: %v", code, err)
	}
	if again, err := n.Acts.Accept(ctx, who, alias, "a"+alias); err != nil || again != code {
		p.T.Errorf("the same act again: %s %v", again, err)
	}
	for _, o := range p.Offices {
		if other, err := o.Acts.Accept(ctx, p.Officer(o.Code), alias, "b"+alias); err == nil {
			p.T.Errorf("%s accepted again at %s, as %s", alias, o.Code, other)
		}
	}
	slip, err := n.Desk.Slip(ctx, who, code)
	if err != nil || slip.Office.Code != at || slip.Officer != who.Name || slip.Received.Sub(p.Now) > time.Second {
		p.T.Errorf("its slip: %+v %v", slip, err)
	}
}

// UnderWay is a dossier whose request to the district waits in the root's outbox.
func (p *Province) UnderWay() (c env.Citizen, code string, h ledger.Held, asked dossier.Child) {
	p.T.Helper()
	ctx, n, officer := p.T.Context(), p.Offices[Commune], p.Officer(Commune)
	c = p.Citizen("anh")
	alias := p.Submit(Island, c)
	p.Carry()
	code, err := n.Acts.Accept(ctx, officer, alias, "a")
	Must(p.T, err)
	chain := n.ChainOf(code)
	Must(p.T, n.Acts.FinishStep(ctx, officer, chain, "", "b"), n.Acts.Forward(ctx, officer, chain, "", "c"))
	h, err = n.Ledger.Load("test", chain)
	Must(p.T, err)
	asked, _ = h.State.Open()
	return c, code, h, asked
}

// ForwardedWhileCutOff forwards with the root's line cut, and heals it.
func (p *Province) ForwardedWhileCutOff(c env.Citizen, code string, chain digest.Digest) {
	t, ctx, root, officer := p.T, p.T.Context(), p.Offices[Commune], p.Officer(Commune)
	Must(t, root.Acts.FinishStep(ctx, officer, chain, "Đủ giấy tờ", "t3"))
	p.Cut[Commune] = true
	Must(t, root.Acts.Forward(ctx, officer, chain, "Kính chuyển", "t4"),
		root.Acts.Forward(ctx, officer, chain, "Kính chuyển", "t4"))
	if p.Carry() != 0 {
		t.Fatal("a parcel crossed a cut line")
	}
	desk, err := root.Desk.Dossier(ctx, officer, chain)
	if err != nil || desk.Status != dossier.StatusWaiting || len(desk.Sending) != 1 || len(desk.Children) != 1 ||
		!desk.Children[0].Acked.IsZero() {
		t.Fatalf("waiting for the line: %+v %v", desk, err)
	}
	if desk.Holder.Code != District || desk.Steps[1].State != overview.StepSent {
		t.Errorf("holder %s, steps %+v", desk.Holder.Code, desk.Steps)
	}
	mine, err := p.Offices[District].Portal.MyDossier(p.As(c), c, code)
	if err != nil || mine.Fresh || mine.Source != query.FromDirectory || mine.Code != code {
		t.Errorf("with the root cut off, seen from the district: %+v %v", mine, err)
	}
	p.Cut[Commune] = false
	if p.Carry() != 1 {
		t.Fatal("the request did not arrive once the line was back")
	}
	if desk, err = root.Desk.Dossier(ctx, officer, chain); err != nil || len(desk.Sending) != 0 ||
		desk.Children[0].Acked.IsZero() {
		t.Errorf("after it arrived: %+v %v", desk, err)
	}
}

// Decided has the district take a child in hand, decide and report, with a result.
func (p *Province) Decided(kid digest.Digest) {
	p.T.Helper()
	ctx, leader, n := p.T.Context(), p.Officer(District), p.Offices[District]
	Must(p.T, n.Acts.Receive(ctx, leader, kid, "r"),
		n.Acts.Decide(ctx, leader, kid, dossier.Approved, "",
			&blob.Upload{Name: "kết quả.pdf", Body: bytes.NewReader(PDF)}, "d"),
		n.Acts.Report(ctx, leader, kid, "", "e"))
}

// DecidedAtTheDistrict receives, decides with a result and reports.
func (p *Province) DecidedAtTheDistrict(code string) (kid digest.Digest) {
	t, ctx, district, leader := p.T, p.T.Context(), p.Offices[District], p.Officer(District)
	arrived := district.Only(ledger.BucketArrived)
	if arrived.Code != code || arrived.Root.Code != Commune {
		t.Errorf("arrived: %+v", arrived)
	}
	v, err := district.Desk.Dossier(ctx, leader, arrived.Chain)
	if err != nil || v.Allowed[0].Why != nil || v.Allowed[0].Kind != action.Received || !v.Papers[0].Here {
		t.Fatalf("arrived: %+v %v", v, err)
	}
	Must(t, district.Acts.Receive(ctx, leader, arrived.Chain, "d1"),
		district.Acts.Receive(ctx, leader, arrived.Chain, "d1"))
	result := blob.Upload{Name: "quyết định.pdf", Body: bytes.NewReader(PDF)}
	Must(t, district.Acts.Decide(ctx, leader, arrived.Chain, dossier.Approved, "", &result, "d2"))
	if v, err = district.Desk.Dossier(ctx, leader, arrived.Chain); err != nil || len(v.Results) != 1 ||
		!v.Results[0].Here || v.Status != dossier.StatusDecided {
		t.Errorf("decided: %+v %v", v, err)
	}
	Must(t, district.Acts.Report(ctx, leader, arrived.Chain, "", "d3"))
	if got := []int{p.Carry(), p.Carry()}; !slices.Equal(got, []int{2, 0}) {
		t.Fatalf("%v parcels arrived: the report, and then what the portal is told", got)
	}
	return arrived.Chain
}

// Returned is a dossier, handed in at another portal, that has come to its end.
func (p *Province) Returned() (c env.Citizen, code string, h ledger.Held) {
	p.T.Helper()
	c, code, h, asked := p.UnderWay()
	p.Carry()
	p.Decided(asked.ID)
	p.Carry()
	Must(p.T, p.Offices[Commune].Acts.Return(p.T.Context(), p.Officer(Commune), h.State.Chain, dossier.AtDesk, "r"))
	for p.Carry() > 0 {
	}
	p.Report()
	return c, code, h
}

// What an applicant may be asked for: a paper of the procedure, an answer of its form, and another paper.
var (
	NoForm   = dossier.Want{Requirement: "form", Reason: "Thiếu chữ ký"}
	NoReason = dossier.Want{Field: "reason", Reason: "Ghi rõ thuộc diện nào"}
	NoPlan   = dossier.Want{Title: "Bản vẽ: tầng 1/2", Reason: "Chưa nộp"}
)

// Demand asks for some things by 4 December 2026.
func Demand(wants ...dossier.Want) office.Demand {
	return office.Demand{Wants: wants, Until: "2026-12-04", Note: "Nộp qua cổng hoặc tại Bộ phận Một cửa"}
}

// Replies answers everything that an applicant is asked for, at a portal.
func (p *Province) Replies(at directory.OfficeCode, c env.Citizen, code string) {
	p.T.Helper()
	ctx, o := p.As(c), p.Offices[at]
	id, err := o.Drafts.StartReply(ctx, c, code)
	Must(p.T, err)
	if again, err := o.Drafts.StartReply(ctx, c, code); err != nil || again != id {
		p.T.Fatalf("begun again: %q %v", again, err)
	}
	d, err := o.Drafts.View(ctx, c, id)
	Must(p.T, err)
	for i, w := range d.Ask.Wants {
		if w.Field != "" {
			problems, err := o.Drafts.SaveAnswers(ctx, c, id, url.Values{w.Field: {"Người cao tuổi, hộ nghèo"}})
			if err != nil || len(problems) > 0 {
				p.T.Fatal(problems, err)
			}
			continue
		}
		Must(p.T, o.Drafts.Attach(ctx, c, id, query.Slot(i, w), blob.Upload{
			Name: "scan 7.pdf", Body: bytes.NewReader(append(slices.Clone(PDF), byte(i))),
		}))
	}
	got, err := o.Drafts.Submit(ctx, c, id, "vi")
	if again, errAgain := o.Drafts.Submit(ctx, c, id, "vi"); err != nil || errAgain != nil ||
		got != again || got != code {
		p.T.Fatalf("replied: %q %v, again %q %v, want %q", got, err, again, errAgain, code)
	}
}

// HandOver orders a hand-over and carries it out, without carrying parcels.
func (p *Province) HandOver(from, to directory.OfficeCode) {
	p.T.Helper()
	n := p.Offices[from]
	Must(p.T, n.Giver.Order(p.T.Context(), p.Admin(from), to))
	for range 2 { // the second time there is nothing left
		Must(p.T, n.Giver.GiveAll(p.T.Context()))
	}
}

// EnterAlone records an entry in a ministry's register without its result, as during a posting or by release 0.7.
func EnterAlone(
	ctx context.Context, o *office.Office, actor directory.Account, chain digest.Digest, entry dossier.Registered,
	file *blob.Upload,
) error {
	acts := office.Batches{Acts: &o.Acts}
	return acts.Do(ctx, actor, action.Registered, chain, "", func(b *ledger.Batch, by dossier.Act) (err error) {
		if entry.File, err = acts.Seal(ctx, *file); err != nil {
			return err
		}
		e, err := dossier.RecordEntry(b.State, b.Plan, by, entry)
		if err != nil {
			return err
		}
		return acts.Add(ctx, b, e)
	})
}
