package handover_test

import (
	"bytes"
	"slices"
	"testing"

	"motcua/directory"
	"motcua/node/casework/query"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/dossier/overview"
	"motcua/node/store/blob"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/testkit/officetest"
	"motcua/replication"
	"motcua/replication/replicationtest"
)

// TestWhatNobodyAcceptedGoesToTheSuccessor: one submission was handed in at another portal, one at the commune's own,
// one at the successor's, one is still on its way when the commune hands over. Each keeps its code, is accepted once,
// by the successor under a code of its own, and the citizen's page follows it from every office to the result.
func TestWhatNobodyAcceptedGoesToTheSuccessor(t *testing.T) {
	p := officetest.NewProvince(t)
	p.Enrol(moi)
	ctx, old, heir, c := t.Context(), p.Offices[xa], p.Offices[moi], p.Citizen("anh")
	aliases := []string{p.Submit(bien, c), p.Submit(xa, c), p.Submit(moi, c)}
	p.Carry()
	p.Cut[bien] = true
	late := p.Submit(bien, c)
	p.Report()
	p.CloseOffices(map[directory.OfficeCode]directory.OfficeCode{xa: moi})
	if v := old.Closure(); v.Left != 3 || v.Submissions != 3 {
		t.Errorf("to be handed over: %+v", v)
	}
	p.HandOver(xa, moi)
	for _, alias := range aliases {
		if _, err := old.Acts.Accept(ctx, p.Officer(xa), alias, "x"+alias); !officetest.Forbidden(err,
			dossier.RuleHandedOver) {
			t.Errorf("the former office accepts %s: %v", alias, err)
		}
		if err := old.Acts.Refuse(ctx, p.Officer(xa), alias, "muộn", "y"+alias); !officetest.Forbidden(err,
			dossier.RuleHandedOver) {
			t.Errorf("the former office refuses %s: %v", alias, err)
		}
		if _, err := heir.Acts.Accept(ctx, p.Officer(moi), alias, "z"+alias); err == nil {
			t.Errorf("%s is accepted before it has arrived", alias)
		}
	}
	p.Cut[bien] = false
	p.Carry()
	must(t, old.Giver.GiveAll(ctx))
	old.ReceiptsToLose = 1
	for p.Carry() > 0 {
	}
	p.Report()
	if v := old.Closure(); v.Left != 0 || v.Submissions != 0 || v.UnderWay != 0 || v.Taken != 4 {
		t.Errorf("handed over: %+v", v)
	}
	for _, alias := range append(aliases, late) {
		seenEverywhere(p, c, alias, dossier.StatusSubmitted, moi)
		p.AcceptedOnceAt(moi, alias)
	}
	for p.Carry() > 0 {
	}
	p.Report()
	for _, alias := range append(aliases, late) {
		seenEverywhere(p, c, alias, dossier.StatusAccepted, moi)
		toItsResult(p, c, alias)
	}
}

// seenEverywhere checks what the citizen is told of a submission, wherever he asks, signed in and not.
func seenEverywhere(
	p *officetest.Province, c env.Citizen, alias string, want dossier.Status, at directory.OfficeCode,
) {
	p.T.Helper()
	for seen, n := range p.Offices {
		v, err := n.Portal.MyDossier(p.As(c), c, alias)
		if err != nil || !v.Fresh || v.Status != want || v.Office.Code != at || v.Holder.Code != at ||
			v.Alias != alias || v.Accepted.IsZero() != (want == dossier.StatusSubmitted) {
			p.T.Errorf("%s, seen at %s: %s of %s, fresh %v, accepted %s, %v", alias, seen, v.Status, v.Office.Code,
				v.Fresh, v.Accepted.Time(), err)
		}
		if !slices.ContainsFunc(v.History, func(e overview.Event) bool {
			return e.Kind == action.Taken && e.Office.Code == at
		}) {
			p.T.Errorf("%s, seen at %s: nothing tells why it is there: %+v", alias, seen, v.History)
		}
		if tr, err := n.Portal.Track(p.T.Context(), alias, "4567"); err != nil || tr.Status != want ||
			tr.Office.Code != at {
			p.T.Errorf("%s, tracked at %s: %+v %v", alias, seen, tr, err)
		}
		list, _, err := n.Portal.MyDossiers(p.T.Context(), c)
		if i := slices.IndexFunc(list, func(m query.Track) bool {
			return m.Alias == alias ||
				m.Code == alias
		}); err != nil || i < 0 || list[i].Status != want || list[i].Office.Code != at {
			p.T.Errorf("%s in the list at %s: %+v %v", alias, seen, list, err)
		}
	}
}

// toItsResult does all the steps of a dossier of the successor.
func toItsResult(p *officetest.Province, c env.Citizen, alias string) {
	p.T.Helper()
	ctx, n, who, leader := p.T.Context(), p.Offices[moi], p.Officer(moi), p.Officer(huyen)
	chain := n.ChainOf(alias)
	must(p.T, n.Acts.FinishStep(ctx, who, chain, "", "s"+alias), n.Acts.Forward(ctx, who, chain, "", "f"+alias))
	p.Carry()
	kid := p.Offices[huyen].Only(ledger.BucketArrived).Chain
	result := blob.Upload{Name: "quyết định.pdf", Body: bytes.NewReader(officetest.PDF)}
	must(p.T, p.Offices[huyen].Acts.Receive(ctx, leader, kid, "r"+alias),
		p.Offices[huyen].Acts.Decide(ctx, leader, kid, dossier.Approved, "", &result, "d"+alias),
		p.Offices[huyen].Acts.Report(ctx, leader, kid, "", "e"+alias))
	p.Carry()
	must(p.T, n.Acts.Return(ctx, who, chain, dossier.Electronic, "h"+alias))
	for p.Carry() > 0 {
	}
	p.Report()
	seenEverywhere(p, c, alias, dossier.StatusReturned, moi)
	p.SameEverywhere(chain)
}

// TestASubmissionIsHandedOnAndRefused: the successor closes too; the one that is left refuses, and everybody is told
// why.
func TestASubmissionIsHandedOnAndRefused(t *testing.T) {
	p := officetest.NewProvince(t)
	ctx, c := t.Context(), p.Citizen("anh")
	alias := p.Submit(bien, c)
	p.Carry()
	p.CloseOffices(map[directory.OfficeCode]directory.OfficeCode{xa: moi})
	p.HandOver(xa, moi)
	for p.Carry() > 0 {
	}
	p.Closed[moi] = []directory.OfficeCode{huyen}
	must(t, p.Offices[moi].Giver.Give(ctx, p.Admin(moi), huyen, []string{alias}))
	for p.Carry() > 0 {
	}
	p.Report()
	seenEverywhere(p, c, alias, dossier.StatusSubmitted, huyen)
	must(t, p.Offices[huyen].Acts.Refuse(ctx, p.Officer(huyen), alias, "Không thuộc thẩm quyền", "r"))
	for p.Carry() > 0 {
	}
	p.Report()
	for at, n := range p.Offices {
		if v, err := n.Portal.MyDossier(p.As(c), c, alias); err != nil || v.Status != dossier.StatusRefused ||
			v.Reason == "" || !v.Accepted.IsZero() {
			t.Errorf("seen at %s: %s %q %v", at, v.Status, v.Reason, err)
		}
	}
	if n := len(replicationtest.Waiting(t, p.Offices[xa].Post.Outbox(), replication.Name(moi), 9)); n != 0 {
		t.Errorf("%d parcels wait", n)
	}
}
