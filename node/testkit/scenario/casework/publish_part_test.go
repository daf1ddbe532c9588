package casework_test

import (
	"bytes"
	"context"
	"testing"
	"time"

	"motcua/crypto/signed"
	"motcua/directory"
	"motcua/node/casework/consultation"
	"motcua/node/dossier/action"
	"motcua/node/oversight/statistics/publish"
	"motcua/node/store/peer"
	"motcua/node/testkit/officetest"
)

func TestOnlyAPartThatItsOfficeSignedIsKept(t *testing.T) {
	const topic = "published/parts"
	type question struct {
		Signed map[directory.OfficeCode]int64 `cbor:"1,keyasint,omitempty"`
	}
	p := officetest.NewProvince(t)
	p.Chart()
	accepted(p, 6)
	p.Now = day(time.December, 15)
	ctx, o, portal := t.Context(), p.Offices[commune], p.Offices[island]
	must(t, o.Public.Sign(ctx))
	wantStated := func(when string, s *publish.Service, want bool) {
		t.Helper()
		if _, got := of(s.Held()).Offices[commune].Part(december); got != want {
			t.Errorf("%s: stated = %t, want %t", when, got, want)
		}
	}
	changed := of(peer.Call[[]signed.Record](ctx, &portal.Asker, string(commune), topic, question{}))
	id := latest(t, o, commune, december).ID
	changed[0].Body = bytes.Replace(changed[0].Body, id[:4], []byte("else"), 1)
	upgraded := o.Answers.Topics[topic]

	delete(o.Answers.Topics, topic)
	must(t, portal.Public.Ask(ctx, commune))
	latest(t, portal, commune, december)
	wantStated("from an older release", &portal.Public, false)

	o.Answers.Topics[topic] = peer.Serving(func(context.Context, string, question) ([]signed.Record, error) {
		return changed, nil
	})
	if portal.Public.Ask(ctx, commune) == nil {
		t.Error("a changed part is not refused")
	}
	wantStated("changed", &portal.Public, false)

	o.Answers.Topics[topic] = upgraded
	must(t, portal.Public.Ask(ctx, commune))
	wantStated("as signed", &portal.Public, true)
	wantStated("after a restart", &publish.Service{Env: portal.Public.Env}, true)
}

// The dossiers are due on 9 December. The district has two days for each, and lets all of them lie.
func TestForwardingLateShiftsNoBlame(t *testing.T) {
	p := officetest.NewProvince(t)
	p.Chart()
	ctx, o, who := t.Context(), p.Offices[commune], p.Officer(commune)
	for i, chain := range accepted(p, 7) {
		switch i {
		case 5:
			p.Now = day(time.December, 8) // both are late
		case 6:
			p.Now = day(time.December, 14) // only the commune is
		}
		must(t, o.Acts.FinishStep(ctx, who, chain, "", "s"+chain.Short()))
		must(t, o.Acts.Forward(ctx, who, chain, "", "f"+chain.Short()))
		p.Carry()
	}
	p.Now = day(time.December, 15)
	must(t, o.Public.Sign(ctx), p.Offices[district].Public.Sign(ctx), o.Public.Ask(ctx, district))
	portal := p.Offices[island]
	must(t, portal.Public.Ask(ctx, commune))
	if n := latest(t, portal, commune, december).Figures.Overdue; n != 7 {
		t.Errorf("overdue dossiers = %d, want 7", n)
	}
	parts := map[directory.OfficeCode]publish.Part{commune: {Elsewhere: 5}, district: {InTime: 1, Overdue: 6}}
	for office, want := range parts {
		want.Version = latest(t, portal, office, december).ID
		if got, _ := of(portal.Public.Held()).Offices[office].Part(december); got != want {
			t.Errorf("the part of %s = %+v, want %+v", office, got, want)
		}
	}
}

// The dossiers are due on 9 December. The police are asked about each, and never answer.
func TestTimeAtAnOutsideBodyIsNotTheOfficesDelay(t *testing.T) {
	p := officetest.NewProvince(t)
	p.Chart()
	ctx, o, who := t.Context(), p.Offices[commune], p.Officer(commune)
	for i, chain := range accepted(p, 7) {
		if i == 5 {
			p.Now = day(time.December, 14) // these were late before anybody was asked
		}
		police := consultation.Addressee{Name: "Công an xã", Day: "2026-12-31"}
		must(t, o.Liaison.Refer(ctx, consultation.On{Actor: who, Chain: chain}, action.Referred, police, "Cư trú?"))
	}

	p.Now = day(time.December, 15)
	must(t, o.Public.Sign(ctx))
	if got, _ := of(o.Public.Held()).Offices[commune].Part(december); got.Elsewhere != 5 {
		t.Errorf("late elsewhere = %d, want 5", got.Elsewhere)
	}
}
