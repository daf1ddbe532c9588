package intake_test

import (
	"bytes"
	"net/url"
	"slices"
	"testing"
	"time"

	"motcua/node/casework/filing"
	"motcua/node/dossier"
	"motcua/node/store/blob"
	"motcua/node/testkit/officetest"
)

func TestAReplyThatLacksSomethingKeepsTheClockStanding(t *testing.T) {
	p := officetest.NewProvince(t)
	ctx, c, root, portal := t.Context(), p.Citizen("anh"), p.Offices[officetest.Commune], p.Offices[officetest.Island]
	code := p.Accepted(p.HandedIn(c))
	rest := []dossier.Want{{Title: "Sổ đỏ / sổ hồng", Reason: "Thiếu"}, {Field: "reason", Reason: "Chưa rõ"}}
	demand := officetest.Demand(append(rest, officetest.NoForm)...)
	must(t, root.Acts.Ask(ctx, p.Officer(root.Code), root.ChainOf(code), demand, "a"))
	asked := officetest.MustOf(portal.Portal.MyDossier(ctx, c, code))
	p.Now = p.Now.Add(24 * time.Hour)
	id := officetest.MustOf(portal.Drafts.StartReply(ctx, c, code))
	must(t, portal.Drafts.Attach(ctx, c, id, "form", blob.Upload{Name: "a.pdf", Body: bytes.NewReader(officetest.PDF)}))
	officetest.MustOf(portal.Drafts.Submit(ctx, c, id, "vi"))
	p.Carry()
	v := officetest.MustOf(portal.Portal.MyDossier(ctx, c, code))
	if !slices.Equal(v.Ask.Wants, rest) || v.Ask.Until != asked.Ask.Until || v.Due != asked.Due || len(v.Papers) != 2 {
		t.Fatalf("after a part: %+v, due %v, %d papers", v.Ask, v.Due, len(v.Papers))
	}
	p.Now = p.Now.Add(24 * time.Hour)
	p.Replies(portal.Code, c, code)
	p.Carry()
	v = officetest.MustOf(portal.Portal.MyDossier(ctx, c, code))
	if moved := v.Due.Time().Sub(asked.Due.Time()); !v.Ask.ID.IsZero() || moved != 48*time.Hour {
		t.Errorf("after the rest: %+v, the due date moved by %v", v.Ask, moved)
	}
}

func TestACorrectionThatComesAfterTheAcceptanceIsToldAsLost(t *testing.T) {
	p := officetest.NewProvince(t)
	ctx, c, portal := t.Context(), p.Citizen("anh"), p.Offices[officetest.Island]
	alias := p.HandedIn(c)
	for _, reason := range []string{"Kịp thời", "Quá muộn"} {
		p.Carry()
		id := officetest.MustOf(portal.Drafts.StartCorrection(ctx, c, alias))
		officetest.MustOf(portal.Drafts.SaveAnswers(ctx, c, id, url.Values{"reason": {reason}}))
		officetest.MustOf(portal.Drafts.Submit(ctx, c, id, "vi"))
	}
	v := officetest.MustOf(portal.Portal.MyDossier(ctx, c, p.Accepted(alias)))
	if _, lost, err := portal.Drafts.LostReply(c, v.Chain); !lost || !bytes.Contains(v.Answers, []byte("Kịp thời")) {
		t.Errorf("answers %s, told %v, %v", v.Answers, lost, err)
	}
}

func TestAVisitEnds(t *testing.T) {
	p := officetest.NewProvince(t)
	guests := &p.Offices[officetest.Commune].Filing.Guests
	_, token, err := guests.Enter(t.Context(), dossier.Applicant{Name: "Hải"})
	_, before := guests.Visitor(token)
	p.Now = p.Now.Add(filing.VisitLife)
	if _, after := guests.Visitor(token); err != nil || !before || after {
		t.Errorf("holds at first: %v, after its life: %v, %v", before, after, err)
	}
}
