package handover_test

import (
	"bytes"
	"io"
	"slices"
	"testing"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/casework/query"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/dossier/overview"
	"motcua/node/records/handover"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/store/message"
	"motcua/node/testkit/officetest"
	"motcua/replication"
	"motcua/replication/replicationtest"
)

// TestAnEndedDossierIsFoundAtTheSuccessor: a year after the reform the machine of the commune is gone. Its successor's
// desk finds the old dossier by code and by name, shows it and gives out the result; so does every portal to the
// citizen, who sees who keeps it.
func TestAnEndedDossierIsFoundAtTheSuccessor(t *testing.T) {
	p := officetest.NewProvince(t)
	ctx, old := t.Context(), p.Offices[xa]
	c, code, h := p.Returned()
	refused := p.Submit(bien, c)
	p.Carry()
	must(t, old.Acts.Refuse(ctx, p.Officer(xa), refused, "Không thuộc thẩm quyền", "n"))
	for p.Carry() > 0 {
	}
	p.CloseOffices(map[directory.OfficeCode]directory.OfficeCode{xa: moi})
	p.HandOver(xa, moi)
	if v := old.Closure(); v.Left != 0 || v.Ended != 2 || v.EndedTaken != 0 {
		t.Errorf("under way: %+v", v)
	}
	if v, err := old.Portal.MyDossier(p.As(c), c, code); err != nil || v.Office.Code != xa || !v.Fresh {
		t.Errorf("under way, its office is %s: %v", v.Office.Code, err)
	}
	old.ReceiptsToLose = 1
	for p.Carry() > 0 {
	}
	p.Report()
	if v := old.Closure(); v.Ended != 0 || v.EndedTaken != 2 || v.Taken != 0 {
		t.Errorf("handed over: %+v", v)
	}
	p.Cut[xa] = true
	p.Now = p.Now.AddDate(1, 0, 0)
	n, who := p.Offices[moi], p.Officer(moi)
	for _, words := range []string{code, h.State.Submission.Code, "nguyen thi anh"} {
		page, err := n.Lists.List(ctx, who, query.Filter{Search: words})
		if i := slices.IndexFunc(page.Lines, func(l query.Line) bool { return l.Code == code }); err != nil || i < 0 ||
			page.Lines[i].Root.Code != moi || page.Lines[i].Overdue {
			t.Errorf("looked for %q: %+v %v", words, page, err)
		}
	}
	v, err := n.Desk.Dossier(ctx, who, h.State.Chain)
	if err != nil || v.Status != dossier.StatusReturned || v.EndedAt.Code != xa || v.Office.Code != moi ||
		len(v.Results) != 1 || !v.Results[0].Here || !v.Papers[0].Here {
		t.Fatalf("at the successor's desk: %+v %v", v, err)
	}
	for _, a := range v.Allowed {
		// It corrects, scans and gives another slip, as in its own ended dossiers.
		if a.Why == nil && !a.Kind.OfPapers() && a.Kind != action.SlipRenewed {
			t.Errorf("the successor may do %d on what has ended", a.Kind)
		}
	}
	if _, r, err := n.Desk.File(ctx, who, h.State.Chain, v.Results[0].Blob); err != nil ||
		!bytes.Equal(officetest.ReadAll(t, r), officetest.PDF) {
		t.Errorf("the result at the desk: %v", err)
	}
	for at, n := range p.Offices {
		if at != xa {
			p.CheckKeptResult(n, c, code)
		}
	}
	if v, err := n.Portal.MyDossier(p.As(c), c, refused); err != nil || v.Status != dossier.StatusRefused ||
		v.Reason == "" || v.Office.Code != moi {
		t.Errorf("what was refused: %s of %s, %v", v.Status, v.Office.Code, err)
	}
	p.SameEverywhere(h.State.Chain)
}

// TestTheUnfinishedGoesFirst: what has ended is sent when nothing else waits, a few at a time, and what arrives later
// overtakes it.
func TestTheUnfinishedGoesFirst(t *testing.T) {
	p := officetest.NewProvince(t)
	const atOnce = 3
	ctx, old, c := t.Context(), p.Offices[xa], p.Citizen("anh")
	old.Giver.SetWindow(atOnce * handover.EndedShare)
	for range atOnce + 2 {
		alias := p.Submit(xa, c)
		must(t, old.Acts.Refuse(ctx, p.Officer(xa), alias, "Không thuộc thẩm quyền", alias))
	}
	p.Submit(xa, c)
	p.CloseOffices(map[directory.OfficeCode]directory.OfficeCode{xa: moi})
	p.HandOver(xa, moi)
	if v := old.Closure(); v.UnderWay != 1 || v.Ended != atOnce+2 {
		t.Errorf("%+v", v)
	}
	p.Now = p.Now.Add(time.Hour)
	arrived(p, old, c)
	must(t, old.Giver.GiveAll(ctx))
	secrets := slices.Repeat([]string{"message"}, 2+atOnce) // one goes ahead of each dossier
	if got, want := kindsFor(p, old, moi), slices.Concat(secrets, []string{"hand_over", "hand_over"},
		slices.Repeat([]string{"ended"}, atOnce)); !slices.Equal(got, want) {
		t.Errorf("in the outbox: %v", got)
	}
	for range 3 {
		p.Carry()
		must(t, old.Giver.GiveAll(ctx))
	}
	if v := old.Closure(); v.Ended != 0 || v.EndedTaken != atOnce+2 || v.Taken != 2 {
		t.Errorf("at the end: %+v", v)
	}
}

// arrived has a submission come to an office that has closed, from a portal that did not know yet.
func arrived(p *officetest.Province, n *officetest.Node, c env.Citizen) {
	p.T.Helper()
	closed, now := p.Closed, p.Now
	p.Closed, p.Now = nil, officetest.LastOpen.Time()
	p.Submit(n.Code, c)
	p.Closed, p.Now = closed, now
}

// kindsFor are the kinds of what waits for an office, in the order in which it is sent.
func kindsFor(p *officetest.Province, n *officetest.Node, to directory.OfficeCode) (out []string) {
	p.T.Helper()
	for _, parcel := range replicationtest.Waiting(p.T, n.Post.Outbox(), replication.Name(to), 100) {
		must(p.T, n.Store.View(func(t *store.Tx) error {
			o, err := t.Parcels().Outgoing(parcel.ID())
			out = append(out, o.Kind)
			return err
		}))
	}
	return out
}

// TestEndedDossiersOutliveReformsAndLosses: the district keeps its part too; both machines lose their power at every
// step, one paper is lost, and the successor closes in its turn. The last one has everything that there is.
func TestEndedDossiersOutliveReformsAndLosses(t *testing.T) {
	p := officetest.NewProvince(t)
	ctx := t.Context()
	c, code, h := p.Returned()
	lost := h.State.Submission.Attachments[0].Blob
	for _, n := range p.Offices {
		_, err := n.Blobs.Sweep(ctx, time.Now().Add(time.Hour), func(d digest.Digest) (bool, error) {
			return d != lost, nil
		})
		must(t, err)
	}
	kid := h.State.Children[0].ID
	p.CloseOffices(map[directory.OfficeCode]directory.OfficeCode{xa: moi, huyen: moi})
	cut := func(codes ...directory.OfficeCode) {
		for _, c := range codes {
			p.Offices[c].Close()
			p.Offices[c].Open(c)
		}
	}
	for _, from := range []directory.OfficeCode{huyen, xa} {
		must(t, p.Offices[from].Giver.Order(ctx, p.Admin(from), moi), p.Offices[from].Giver.ListEnded(ctx))
		cut(from, moi)
		must(t, p.Offices[from].Giver.GiveAll(ctx))
		cut(from, moi)
		must(t, p.Offices[from].Giver.GiveAll(ctx))
		p.Carry()
		cut(from, moi)
		if v := p.Offices[from].Closure(); v.Ended != 0 || v.EndedTaken != 1 {
			t.Errorf("%s: %+v", from, v)
		}
	}
	p.Report()
	heir, who := p.Offices[moi], p.Officer(moi)
	if v, err := heir.Desk.Dossier(ctx, who, kid); err != nil || v.EndedAt.Code != huyen ||
		v.Status != dossier.StatusReported || !v.Results[0].Here {
		t.Errorf("the district's part: %+v %v", v, err)
	}
	p.CheckKeptResult(heir, c, code)
	p.Closed[moi] = []directory.OfficeCode{bien}
	p.HandOver(moi, bien)
	for p.Carry() > 0 {
	}
	p.Report()
	if v := heir.Closure(); v.Ended != 0 || v.EndedTaken != 2 {
		t.Errorf("handed on: %+v", v)
	}
	last := p.Offices[bien]
	if v, err := last.Desk.Dossier(ctx, p.Officer(bien), h.State.Chain); err != nil || v.EndedAt.Code != xa ||
		v.Office.Code != bien || !v.Results[0].Here || v.Papers[0].Here {
		t.Errorf("at the last successor: %+v %v", v, err)
	}
	p.SameEverywhere(h.State.Chain)
	p.SameEverywhere(kid)
}

// TestOnlyWhatHasEndedIsKept: nobody gets rid of what is unfinished by saying that it has ended, nor of what is
// another office's.
func TestOnlyWhatHasEndedIsKept(t *testing.T) {
	p := officetest.NewProvince(t)
	_, _, h, _ := p.UnderWay()
	p.Carry()
	p.CloseOffices(map[directory.OfficeCode]directory.OfficeCode{xa: moi})
	body := message.HandOver{Chain: ledger.Records(h.Chain)}
	if r, err := p.Send(xa, moi, message.KindEnded, body, h.State.Submission.Attachments...); err != nil ||
		r.Refusal != replication.Unwelcome {
		t.Errorf("an unfinished chain: %+v %v", r, err)
	}
	q := officetest.NewProvince(t)
	_, _, h = q.Returned()
	chain, _, err := q.Offices[xa].Ledger.ChainHere(h.State.Chain)
	must(t, err)
	body.Chain = ledger.Records(chain)
	q.Enrol(moi)
	if _, err := q.Send(xa, moi, message.KindEnded, body, h.State.Submission.Attachments...); err == nil {
		t.Error("taken though the directory does not say that its office has closed")
	}
	q.CloseOffices(map[directory.OfficeCode]directory.OfficeCode{huyen: moi})
	if _, err := q.Send(huyen, moi, message.KindEnded, body, h.State.Submission.Attachments...); err == nil {
		t.Error("taken from an office that has not taken over from the one at which it ended")
	}
}

func TestAnUnfinishedDossierIsHandedOverWithoutALostFile(t *testing.T) {
	p := officetest.NewProvince(t)
	_, _, h, _ := p.UnderWay()
	p.Carry()
	lost := h.State.Submission.Attachments[0].Blob
	file := officetest.MustOf(p.Offices[xa].Blobs.Raw(t.Context(), lost))
	backup := officetest.MustOf(io.ReadAll(file))
	must(t, file.Close())
	for _, n := range p.Offices {
		must(t, n.Blobs.Remove(t.Context(), lost))
	}
	p.CloseOffices(map[directory.OfficeCode]directory.OfficeCode{xa: moi})
	p.HandOver(xa, moi)
	p.Carry()
	heir := p.Offices[moi]
	if _, s, err := heir.Ledger.ChainHere(h.State.Chain); err != nil || !s.Holds(string(moi)) {
		t.Fatalf("the dossier is at %q: %v", s.Office, err)
	}
	files := []overview.File{{Blob: lost}}
	must(t, heir.Mender.Mark(t.Context(), files))
	if !files[0].Lost {
		t.Error("the successor does not call the file lost")
	}

	// The closed office's backup was only out of reach.
	must(t, p.Offices[xa].Blobs.PutSealed(t.Context(), bytes.NewReader(backup), lost, int64(len(backup))))
	if err := heir.Mender.Mend(t.Context(), lost); err != nil || !heir.Blobs.IsWhole(t.Context(), lost) {
		t.Errorf("the file does not follow its dossier: %v", err)
	}
}
