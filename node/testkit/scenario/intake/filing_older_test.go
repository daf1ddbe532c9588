package intake_test

import (
	"context"
	"errors"
	"io"
	"net/url"
	"sync/atomic"
	"testing"

	"motcua/node/base/i18n"
	"motcua/node/casework/consultation"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/dossier/form"
	"motcua/node/oversight/complaint"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/store/peer"
	"motcua/node/testkit/officetest"
	"motcua/replication"
)

// olderCommune has the commune answer questions of a topic as release 0.1 does.
type olderCommune struct {
	officetest.Peers
	asked atomic.Int32
}

func (o *olderCommune) Ask(
	ctx context.Context, to replication.Name, q peer.Question,
) (peer.Answer, io.ReadCloser, error) {
	if to == replication.Name(officetest.Commune) && q.Kind == peer.AskTopic {
		o.asked.Add(1)
		q.Kind = peer.AskSheet // it looks for the dossier before it looks at the kind
	}
	return o.Peers.Ask(ctx, to, q)
}

func besideAnOlderCommune(t *testing.T) (*officetest.Province, *officetest.Node, *olderCommune) {
	p := officetest.NewProvince(t)
	portal, older := p.Offices[officetest.Island], &olderCommune{Peers: p.Peers(officetest.Island)}
	portal.Asker.Peers = older
	return p, portal, older
}

func refusedWith(t *testing.T, err error, key string) {
	t.Helper()
	if rule, ok := errors.AsType[*dossier.Rule](err); !ok || rule.Message.EN != i18n.EN.T(key) {
		t.Errorf("got %v, want %s", err, key)
	}
}

func filled(t *testing.T, n *officetest.Node, c env.Citizen, change func(*ledger.Draft)) string {
	id := officetest.MustOf(n.Drafts.Start(t.Context(), c, "1.001776", officetest.Commune))
	officetest.MustOf(n.Drafts.SaveAnswers(t.Context(), c, id, url.Values{"reason": {"Tuổi cao"}}))
	must(t, n.Drafts.Edit(t.Context(), c, id, func(d *ledger.Draft) error { change(d); return nil }))
	return id
}

func TestApplicantsAreToldWhatAnOlderNodeCannotTake(t *testing.T) {
	p, portal, _ := besideAnOlderCommune(t)
	ctx, c, online := t.Context(), p.Citizen("anh"), dossier.Delivery{Method: dossier.Electronic}
	alias := p.HandedIn(c)
	_, err := portal.Drafts.StartCorrection(ctx, c, alias)
	refusedWith(t, err, "older.correction")
	refusedWith(t, portal.Returns.ChooseMine(ctx, c, p.Accepted(alias), online), "older.delivery")

	_, err = portal.Complaints.File(ctx, complaint.Filing{To: string(officetest.Commune)}, "")
	if f, ok := errors.AsType[form.Problems](err); !ok || f[0].Message.EN != i18n.EN.T("older.complaint") {
		t.Errorf("a complaint: %v", err)
	}

	_, err = portal.Drafts.Submit(ctx, c, filled(t, portal, c, func(d *ledger.Draft) {
		d.Office = string(portal.Code)
		d.Delivery = dossier.Delivery{Method: dossier.AtDesk, Desk: string(officetest.Commune)}
	}), "vi")
	refusedWith(t, err, "older.desk")

	id := filled(t, portal, c, func(d *ledger.Draft) { d.Delivery = online })
	_, err = portal.Drafts.Submit(ctx, c, id, "vi")
	refusedWith(t, err, "older.delivery")
	p.Cut[portal.Code] = true
	if _, err = portal.Drafts.Submit(ctx, c, id, "vi"); err != nil {
		t.Errorf("a cut line keeps the draft back: %v", err)
	}
}

func TestAnOlderKeeperIsAskedOnceADay(t *testing.T) {
	p, portal, older := besideAnOlderCommune(t)
	pointers := &portal.Filing.Pointers
	pointers.Offices = func() []replication.Name { return []replication.Name{replication.Name(officetest.Commune)} }
	filled(t, portal, p.Citizen("anh"), func(*ledger.Draft) {})
	for range 5 {
		must(t, pointers.Announce(t.Context()))
	}
	if n := older.asked.Load(); n != 2 {
		t.Errorf("asked %d times, want once for the account and once for the code", n)
	}
}

func TestAnAskedOfficeWritesNothingThatAnOlderRootCannotRead(t *testing.T) {
	p := officetest.NewProvince(t)
	_, _, _, asked := p.UnderWay()
	p.Carry()
	n, on := p.Offices[officetest.District], consultation.On{Actor: p.Officer(officetest.District), Chain: asked.ID}
	n.Asker.Peers = &olderCommune{Peers: p.Peers(n.Code)}
	must(t, n.Acts.Receive(t.Context(), on.Actor, on.Chain, ""))
	refer := func() error {
		return n.Liaison.Refer(t.Context(), on, action.Referred, consultation.Addressee{Name: "Công an xã"},
			"Có cư trú không?")
	}
	refusedWith(t, refer(), "older.asker")
	n.Asker.Peers = p.Peers(n.Code)
	must(t, refer())
}
