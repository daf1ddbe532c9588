package intake_test

import (
	"bytes"
	"errors"
	"maps"
	"net/url"
	"strings"
	"testing"

	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/result/delivery"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/testkit/officetest"
)

func TestADraftWhoseAnswersFitIsFiledUnderTodaysVersion(t *testing.T) {
	p := officetest.NewProvince(t)
	n, c := p.Offices[officetest.Commune], p.Citizen("anh")
	id := filled(t, n, c, func(*ledger.Draft) {})

	p.Version++
	code := officetest.MustOf(n.Drafts.Submit(t.Context(), c, id, "vi"))
	filedUnder := p.Version
	if v := officetest.MustOf(n.Portal.MyDossier(t.Context(), c, code)); v.ProcVersion != filedUnder {
		t.Errorf("version = %d, want %d", v.ProcVersion, filedUnder)
	}

	p.Version++
	id = officetest.MustOf(n.Drafts.StartCorrection(t.Context(), c, code))
	if v := officetest.MustOf(n.Drafts.View(t.Context(), c, id)); v.Outdated != nil {
		t.Errorf("a correction is outdated: %s", v.Outdated.Why.EN)
	}
}

func TestTheCaseTravelsWithItsDraft(t *testing.T) {
	p := officetest.NewProvince(t)
	c := p.Citizen("anh")
	ctx := p.As(c)
	from, to := p.Offices[officetest.Commune], p.Offices[officetest.Island]
	want := map[string]string{"again": "yes"}
	id := filled(t, from, c, func(d *ledger.Draft) { d.Case = want })

	var file bytes.Buffer
	must(t, from.Filing.Carrier.Write(ctx, &file, c, id, officetest.MustOf(from.Filing.Carrier.Ticket(c, id))))
	read := officetest.MustOf(to.Filing.Carrier.Read(ctx, &file))

	for way, id := range map[string]string{
		"as a file": officetest.MustOf(to.Filing.Carrier.Begin(ctx, c, read, "a")),
		"moved":     officetest.MustOf(to.Filing.Mover.Bring(ctx, c, string(from.Code), id)),
	} {
		if got := officetest.MustOf(to.Drafts.Load(c, id)).Case; !maps.Equal(got, want) {
			t.Errorf("%s: case = %v, want %v", way, got, want)
		}
	}
}

func TestAWayThatTheTermsForbidCountsAsTheDesk(t *testing.T) {
	p := officetest.NewProvince(t)
	c, code, h, asked := p.UnderWay()
	ctx, n, officer := t.Context(), p.Offices[officetest.Commune], p.Officer(officetest.Commune)
	chain, byPost := h.State.Chain, dossier.Delivery{Method: dossier.ByPost, Address: "12 Trần Phú"}
	must(t, n.Returns.Choose(ctx, officer, chain, byPost, ""))
	p.Carry()
	p.Decided(asked.ID)
	p.Carry()

	const onlyHere = `{"procedures": [{"procedure": "1.001776", "ways": ["desk"]}]}`
	p.Annexes = append(p.Annexes, directory.Annex{Name: "cases", Body: []byte(onlyHere)})
	if got := officetest.MustOf(n.Portal.MyDossier(ctx, c, code)).Delivery.Method; got != dossier.AtDesk {
		t.Errorf("way on the pages = %s, want the desk", got)
	}
	if got := n.Routes.DeliveryOf(officetest.MustOf(n.Ledger.Load("test", chain)).State).Method; got != dossier.AtDesk {
		t.Errorf("way in notices = %s, want the desk", got)
	}

	elsewhere := dossier.Delivery{Method: dossier.AtDesk, Desk: string(officetest.Island)}
	for action, err := range map[string]error{
		"the applicant's choice": n.Returns.ChooseMine(ctx, c, code, byPost),
		"the desk's choice":      n.Returns.Choose(ctx, officer, chain, elsewhere, ""),
		"a return by post":       n.Returns.Return(ctx, officer, chain, delivery.Handing{Method: dossier.ByPost}, ""),
		"a return online":        n.Acts.Return(ctx, officer, chain, dossier.Electronic, ""),
	} {
		if rule, ok := errors.AsType[*dossier.Rule](err); !ok || !strings.Contains(rule.Message.EN, "in that way") {
			t.Errorf("%s: got %v, want the way refused", action, err)
		}
	}
	must(t, n.Acts.Return(ctx, officer, chain, dossier.AtDesk, ""))
}

func filled(t *testing.T, n *officetest.Node, c env.Citizen, change func(*ledger.Draft)) string {
	id := officetest.MustOf(n.Drafts.Start(t.Context(), c, "1.001776", officetest.Commune))
	officetest.MustOf(n.Drafts.SaveAnswers(t.Context(), c, id, url.Values{"reason": {"Tuổi cao"}}))
	must(t, n.Drafts.Edit(t.Context(), c, id, func(d *ledger.Draft) error { change(d); return nil }))
	return id
}
