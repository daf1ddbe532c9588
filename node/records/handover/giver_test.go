package handover_test

import (
	"bytes"
	"slices"
	"strings"
	"syscall"
	"testing"

	"motcua/crypto/digest"
	"motcua/crypto/encrypt"
	"motcua/crypto/signed"
	"motcua/directory"
	"motcua/node/casework/query"
	"motcua/node/casework/slip"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/office"
	"motcua/node/records/handover"
	"motcua/node/store/blob"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/testkit/officetest"
	"motcua/replication"
	"motcua/replication/replicationtest"
	"motcua/replication/spool"
)

// holders are the offices that may write a chain.
func holders(p *officetest.Province, chain digest.Digest) (out []directory.OfficeCode) {
	for c, n := range p.Offices {
		if _, s, err := n.Ledger.ChainHere(chain); err == nil && s.Holds(string(c)) {
			out = append(out, c)
		}
	}
	return out
}

// TestWhatAClosedOfficeHadReachesItsResult: the commune closes while the district has its request; the successor has
// the dossier as soon as it arrives, the report finds it there though it was sent to the commune, and the citizen sees
// one dossier all along.
func TestWhatAClosedOfficeHadReachesItsResult(t *testing.T) {
	p := officetest.NewProvince(t)
	ctx, leader := t.Context(), p.Officer(huyen)
	c, code, h, asked := p.UnderWay()
	p.Carry()
	p.Report()
	p.CloseOffices(map[directory.OfficeCode]directory.OfficeCode{xa: moi})
	must(t, p.Offices[huyen].Acts.Receive(ctx, leader, asked.ID, "d1"))
	p.HandOver(xa, moi)
	if v := p.Offices[xa].Closure(); v.Left != 0 || v.UnderWay != 1 || v.Taken != 0 ||
		v.Decision != "NQ 1667/NQ-UBTVQH15" {
		t.Errorf("under way: %+v", v)
	}
	if who := holders(p, h.State.Chain); len(who) != 0 {
		t.Errorf("handed over and not arrived, it is written by %v", who)
	}
	for at, n := range p.Offices {
		if v, err := n.Portal.MyDossier(p.As(c), c, code); at != moi && (err != nil || v.Office.Code != xa || !v.Fresh) {
			t.Errorf("under way, seen at %s: %s, fresh %v, %v", at, v.Office.Code, v.Fresh, err)
		}
	}
	if err := p.Offices[xa].Acts.Return(ctx, p.Officer(xa), h.State.Chain, dossier.AtDesk,
		"x"); !officetest.Forbidden(err, dossier.RuleHandedOver) {
		t.Errorf("the former office goes on: %v", err)
	}
	result := blob.Upload{Name: "quyết định.pdf", Body: bytes.NewReader(officetest.PDF)}
	must(t, p.Offices[huyen].Acts.Decide(ctx, leader, asked.ID, dossier.Approved, "", &result, "d2"),
		p.Offices[huyen].Acts.Report(ctx, leader, asked.ID, "", "d3"))
	p.Offices[xa].ReceiptsToLose = 1 // the receipt for the hand-over
	for p.Carry() > 0 {
	}
	p.Report()
	if v := p.Offices[xa].Closure(); v.UnderWay != 0 || v.Taken != 1 {
		t.Errorf("acknowledged: %+v", v)
	}
	ready := p.Offices[moi].Only(ledger.BucketReturn)
	if ready.Chain != h.State.Chain || ready.Code != code || ready.Root.Code != moi || ready.Due.Unix() != h.State.Due {
		t.Fatalf("at the successor: %+v", ready)
	}
	if page, err := p.Offices[moi].Lists.List(ctx, p.Officer(moi), query.Filter{Taken: true}); err != nil ||
		len(page.Lines) != 1 {
		t.Errorf("the list of what came: %+v %v", page, err)
	}
	slip, err := p.Offices[moi].Desk.Slip(ctx, p.Officer(moi), code)
	if err != nil || slip.Code != code || slip.Office.Code != xa || slip.Event != h.Chain[0].ID() {
		t.Errorf("the slip at the successor: %+v %v", slip, err)
	}
	must(t, p.Offices[moi].Acts.Return(ctx, p.Officer(moi), h.State.Chain, dossier.Electronic, "r"))
	for p.Carry() > 0 {
	}
	p.Report()
	endedAt(p, c, code, h.State)
}

// endedAt checks what everyone sees of a dossier that the successor has returned.
func endedAt(p *officetest.Province, c env.Citizen, code string, was dossier.State) {
	t, ctx := p.T, p.T.Context()
	for at, n := range p.Offices {
		v, err := n.Portal.MyDossier(p.As(c), c, code)
		if err != nil || !v.Fresh || v.Status != dossier.StatusReturned || v.Office.Code != moi ||
			len(v.Results) != 1 || v.Due.Time().Unix() != was.Due {
			t.Errorf("seen at %s: %+v %v", at, v, err)
		}
		kinds := map[action.Kind]directory.OfficeCode{}
		for _, e := range v.History {
			kinds[e.Kind] = e.Office.Code
		}
		if kinds[action.Accepted] != xa || kinds[action.HandedOver] != xa || kinds[action.Taken] != moi ||
			kinds[action.Returned] != moi {
			t.Errorf("the history at %s: %+v", at, v.History)
		}
		if tr, err := n.Portal.Track(ctx, code, "4567"); err != nil || tr.Status != dossier.StatusReturned ||
			tr.Office.Code != moi {
			t.Errorf("tracked at %s: %+v %v", at, tr, err)
		}
	}
	if who := holders(p, was.Chain); !slices.Equal(who, []directory.OfficeCode{moi}) {
		t.Errorf("it is written by %v", who)
	}
	p.SameEverywhere(was.Chain)
}

// TestBothChainsOfADossierComeToOneOffice: the commune and the district that it has asked close in favour of one
// office; nobody had taken the request in hand. The successor does both and takes note of the one in the other by
// itself.
func TestBothChainsOfADossierComeToOneOffice(t *testing.T) {
	for _, order := range [][]directory.OfficeCode{{xa, huyen}, {huyen, xa}} {
		p := officetest.NewProvince(t)
		ctx := t.Context()
		_, code, h, asked := p.UnderWay()
		p.Carry()
		p.CloseOffices(map[directory.OfficeCode]directory.OfficeCode{xa: moi, huyen: moi})
		for _, c := range order {
			p.HandOver(c, moi)
			p.Carry()
		}
		both := p.Officer(moi)
		n := p.Offices[moi]
		if l := n.Only(ledger.BucketWork); l.Chain != asked.ID || l.Code != code {
			t.Fatalf("the child at the successor: %+v", l)
		}
		v, err := n.Desk.Dossier(ctx, both, asked.ID)
		if err != nil || v.Next == nil || v.Next.Office.Code != moi ||
			officetest.WhyNot(v.Allowed, action.Decided) != nil {
			t.Errorf("the child on the successor's desk: %+v %+v %v", v.Next, v.Allowed, err)
		}
		result := blob.Upload{Name: "quyết định.pdf", Body: bytes.NewReader(officetest.PDF)}
		must(t, n.Acts.Decide(ctx, both, asked.ID, dossier.Approved, "", &result, "d"),
			n.Acts.Report(ctx, both, asked.ID, "", "e"))
		if n := p.Carry(); n > 1 { // what the portal is told
			t.Errorf("%d parcels, as if the office wrote to itself", n)
		}
		must(t, n.Acts.Return(ctx, both, n.Only(ledger.BucketReturn).Chain, dossier.AtDesk, "f"))
		p.SameEverywhere(h.State.Chain)
		p.SameEverywhere(asked.ID)
	}
}

// TestHandOverOutlivesPowerCuts: at every step both machines lose their power, and what was ordered goes on where it
// was.
func TestHandOverOutlivesPowerCuts(t *testing.T) {
	p := officetest.NewProvince(t)
	_, code, h, _ := p.UnderWay()
	p.Carry()
	p.CloseOffices(map[directory.OfficeCode]directory.OfficeCode{xa: moi})
	cut := func() {
		for _, c := range []directory.OfficeCode{xa, moi} {
			p.Offices[c].Close()
			p.Offices[c].Open(c)
		}
	}
	must(t, p.Offices[xa].Giver.Order(t.Context(), p.Admin(xa), moi))
	cut()
	must(t, p.Offices[xa].Giver.GiveAll(t.Context()))
	cut()
	if n := len(replicationtest.Waiting(t, p.Offices[xa].Post.Outbox(), replication.Name(moi), 9)); n != 2 {
		t.Fatalf("%d parcels for the successor after a power cut, want the dossier and its secret", n)
	}
	must(t, p.Offices[xa].Giver.GiveAll(t.Context()))
	p.Offices[xa].ReceiptsToLose = 2
	p.Carry()
	cut()
	if v := p.Offices[xa].Closure(); v.UnderWay != 1 || v.Left != 0 {
		t.Errorf("its receipt was lost: %+v", v)
	}
	p.Carry()
	cut()
	if v := p.Offices[xa].Closure(); v.Taken != 1 || v.UnderWay != 0 {
		t.Errorf("acknowledged: %+v", v)
	}
	if l := p.Offices[moi].Only(ledger.BucketWait); l.Code != code {
		t.Errorf("at the successor: %+v", l)
	}
	if who := holders(p, h.State.Chain); !slices.Equal(who, []directory.OfficeCode{moi}) {
		t.Errorf("it is written by %v", who)
	}
	p.SameEverywhere(h.State.Chain)
}

// TestNotTooMuchIsUnderWay: the next chain goes when a receipt has come.
func TestNotTooMuchIsUnderWay(t *testing.T) {
	p := officetest.NewProvince(t)
	n, c := p.Offices[xa], p.Citizen("anh")
	for range 3 {
		alias := p.Submit(bien, c)
		p.Carry()
		_, err := n.Acts.Accept(t.Context(), p.Officer(xa), alias, alias)
		must(t, err)
	}
	p.Carry()
	p.CloseOffices(map[directory.OfficeCode]directory.OfficeCode{xa: moi})
	n.Giver.SetWindow(2)
	p.HandOver(xa, moi)
	if v := n.Closure(); v.Left != 1 || v.UnderWay != 2 {
		t.Errorf("with the window full: %+v", v)
	}
	p.Carry()
	must(t, n.Giver.GiveAll(t.Context()))
	if v := n.Closure(); v.Left != 0 || v.UnderWay != 1 || v.Taken != 2 {
		t.Errorf("after two receipts: %+v", v)
	}
	if !n.Giver.IsWoken() {
		t.Error("the receipts woke nobody")
	}
}

// TestADecisionPublishedLate: what was accepted on a day on which the office turns out to have been closed goes over
// too, and its further steps are done above the office as it last was.
func TestADecisionPublishedLate(t *testing.T) {
	p := officetest.NewProvince(t)
	p.CloseOffices(map[directory.OfficeCode]directory.OfficeCode{xa: moi})
	late := p.Closed
	p.Closed = nil
	p.UnderWay()
	p.Closed = late
	p.HandOver(xa, moi)
	if v := p.Offices[xa].Closure(); v.Left != 0 || v.UnderWay != 1 {
		t.Errorf("%+v", v)
	}
}

// fullSpool has no room left.
type fullSpool struct{ office.Spool }

func (fullSpool) Pack(
	spool.Draft, *signed.Key, *encrypt.PublicKey, []byte, []replication.File,
) (replication.Parcel, error) {
	return replication.Parcel{}, syscall.ENOSPC
}

// TestWhatIsInTheWayOfAHandOverIsSeen: with a full disk the dossier stays, and whoever looks learns why, until there
// is room.
func TestWhatIsInTheWayOfAHandOverIsSeen(t *testing.T) {
	p := officetest.NewProvince(t)
	ctx, n := t.Context(), p.Offices[xa]
	p.UnderWay()
	p.CloseOffices(map[directory.OfficeCode]directory.OfficeCode{xa: moi})
	must(t, n.Giver.Order(ctx, p.Admin(xa), moi))
	room := n.Post.Spool
	n.Post.Spool = fullSpool{room}
	n.Giver.GiveNow(ctx)
	if v := n.Closure(); v.Left != 1 || !strings.Contains(v.Hindrance, "no space left") {
		t.Errorf("on a full disk: %+v", v)
	}
	n.Post.Spool = room
	n.Giver.GiveNow(ctx)
	if v := n.Closure(); v.UnderWay != 1 || v.Hindrance != "" {
		t.Errorf("with room again: %+v", v)
	}
}

// TestADividedOffice: where several take over, the admin says which dossier goes to whom, and a wrong code hands over
// none.
func TestADividedOffice(t *testing.T) {
	p := officetest.NewProvince(t)
	ctx, n := t.Context(), p.Offices[xa]
	c := p.Citizen("anh")
	var codes []string
	for range 2 {
		alias := p.Submit(bien, c)
		p.Carry()
		code, err := n.Acts.Accept(ctx, p.Officer(xa), alias, alias)
		must(t, err)
		codes = append(codes, code)
	}
	p.CloseOffices(nil)
	p.Closed[xa] = []directory.OfficeCode{moi, bien}
	for what, wrong := range map[string][]string{
		"one unknown here": {codes[0], "H32.22327-261125-0099"}, "no code": {codes[0], "hồ sơ"},
		"too many": slices.Repeat(codes, handover.MaxHandedOver),
	} {
		if err := n.Giver.Give(ctx, p.Admin(xa), moi, wrong); directory.CodeOf(err) != directory.Invalid {
			t.Errorf("%s: %v", what, err)
		}
	}
	if err := n.Giver.Give(ctx, p.Officer(xa), moi, codes); directory.CodeOf(err) != directory.Denied {
		t.Errorf("by an officer: %v", err)
	}
	if err := n.Giver.GiveHere(ctx, huyen, codes); directory.CodeOf(err) != directory.Conflict {
		t.Errorf("to somebody else: %v", err)
	}
	if v := n.Closure(); v.Left != 2 || v.UnderWay != 0 || len(v.To) != 2 {
		t.Fatalf("before: %+v", v)
	}
	must(t, n.Giver.Give(ctx, p.Admin(xa), moi, codes[:1]), n.Giver.GiveHere(ctx, bien, codes[1:]),
		n.Giver.GiveAll(ctx))
	for p.Carry() > 0 {
	}
	for i, heir := range []directory.OfficeCode{moi, bien} {
		if l := p.Offices[heir].Only(ledger.BucketWork); l.Code != codes[i] {
			t.Errorf("at %s: %+v", heir, l)
		}
	}
	if v := n.Closure(); v.Left != 0 || v.Taken != 2 || v.Ordered.Code != "" {
		t.Errorf("after: %+v", v)
	}
}

// TestNobodyTakesOverWhatWasNotOffered: a peer that says it has taken over what was only asked of it gets nothing by
// that.
func TestNobodyTakesOverWhatWasNotOffered(t *testing.T) {
	p := officetest.NewProvince(t)
	_, code, _, _ := p.UnderWay()
	n := p.Offices[xa]
	ps := replicationtest.Waiting(t, n.Post.Outbox(), replication.Name(huyen), 1)
	v := ps[0].Answer("", "", p.Now.Unix())
	v.Outcome = replication.TakenOver
	signed, err := v.Sign(p.Offices[huyen].Key())
	must(t, err, n.Post.Outbox().Settle(t.Context(), ps[0], signed, v))
	if l := n.Only(ledger.BucketWait); l.Code != code || l.Root.Code != xa {
		t.Errorf("it has become the dossier of %s", l.Root.Code)
	}
	if v, err := n.Giver.Ordered(); v != (handover.Order{}) || err != nil {
		t.Errorf("something was handed over: %+v, %v", v, err)
	}
}

func TestTheSecretOfASlipGoesToTheSuccessor(t *testing.T) {
	p := officetest.NewProvince(t)
	_, _, h, _ := p.UnderWay()
	secret, err := slip.Issue(t.Context(), p.Offices[xa].Env, h.State.Chain, 0)
	must(t, err)

	p.CloseOffices(map[directory.OfficeCode]directory.OfficeCode{xa: moi})
	p.HandOver(xa, moi)
	for p.Carry() > 0 {
	}

	for office, want := range map[directory.OfficeCode]bool{moi: true, huyen: false} { // both have the whole chain
		held, err := slip.Secrets(p.Offices[office].Env, h.State.Chain, 0)
		must(t, err)
		if slip.Fits(held, secret) != want {
			t.Errorf("the secret fits at %s: %v, want %v", office, !want, want)
		}
	}
}
