package casework_test

import (
	"slices"
	"testing"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/casework/reuse"
	"motcua/node/dossier"
	"motcua/node/integration/national"
	"motcua/node/records/privacy"
	ot "motcua/node/testkit/officetest"
)

var licenceFee = directory.Fee{Name: directory.Text{VI: "Lệ phí"}, Amount: 40_000}

// givesResult checks every way by which the applicant may get a result, with its office on and off.
func (w *copyWorld) givesResult(result digest.Digest, want bool) {
	w.T.Helper()
	ctx := w.As(w.who)
	check := func(n *ot.Node, way string, got bool) {
		w.T.Helper()
		if got != want {
			w.T.Errorf("%s, office off %t: %s = %t, want %t", n.Code, w.Cut[ot.Commune], way, got, want)
		}
	}
	atPortal := func(n *ot.Node) {
		w.T.Helper()
		check(n, "listed", len(ot.MustOf(n.Portal.MyDossier(ctx, w.who, w.code)).Results) > 0)
		_, file, err := n.Portal.File(ctx, w.who, w.code, result)
		if err == nil {
			file.Close()
		}
		check(n, "opens", err == nil)
	}

	w.switchOff()
	atPortal(w.centre)

	w.Cut[ot.Commune] = false
	for _, n := range []*ot.Node{w.office, w.centre, w.Offices[ot.District]} {
		atPortal(n)
	}

	held := ot.MustOf(w.office.Whom.Finder.Holder.List(ctx, string(ot.Commune), reuse.ClaimOf(w.who)))
	isResult := func(p reuse.Paper) bool { return p.Result }
	check(w.office, "offered for reuse", slices.ContainsFunc(held[0].Papers, isResult))

	who := privacy.Own(w.who)
	content, _, err := w.office.Personal.Content(ctx, who, ot.MustOf(w.office.Personal.Survey(ctx, who)).Dossiers[0])
	ot.Must(w.T, err)
	check(w.office, "among the personal data", len(content.Sheet.Results) > 0)
}

func TestAResultWaitsForItsFee(t *testing.T) {
	for name, release := range map[string]func(*copyWorld, directory.Account) error{
		"paid": func(w *copyWorld, officer directory.Account) error {
			paid := dossier.Paid{Amount: licenceFee.Amount, Means: dossier.Cash, Series: "AA/26P", Number: "1"}
			return w.office.Acts.Pay(w.T.Context(), officer, w.chain, paid, "")
		},
		"waived": func(w *copyWorld, officer directory.Account) error {
			return w.office.Acts.Charge(w.T.Context(), officer, w.chain, nil, "Hộ nghèo", "")
		},
		"returned with a reason": func(w *copyWorld, officer directory.Account) error {
			return w.office.Acts.ReturnUnpaid(w.T.Context(), officer, w.chain, dossier.AtDesk, "Nộp sau", "")
		},
	} {
		t.Run(name, func(t *testing.T) {
			w := newCopyWorld(t, licenceFee)
			_, result := w.decide()
			w.givesResult(result, false)

			ot.Must(t, release(w, w.Officer(ot.Commune)))
			w.givesResult(result, true)
		})
	}
}

func TestTrackingTellsOfTheFeeAtAnyPortal(t *testing.T) {
	for name, fee := range map[string]directory.Fee{"set": licenceFee, "not set": {Name: licenceFee.Name, ByRule: true}} {
		t.Run(name, func(t *testing.T) {
			w := newCopyWorld(t, fee)
			_, result := w.decide()
			w.givesResult(result, false)

			for _, n := range []*ot.Node{w.office, w.centre} {
				track := ot.MustOf(n.Portal.Track(t.Context(), w.code, w.who.Phone[len(w.who.Phone)-4:]))
				if track.Owed != fee.Amount || track.FeeUnset != fee.ByRule {
					t.Errorf("%s: owed = %d, not set = %t, want %+v", n.Code, track.Owed, track.FeeUnset, fee)
				}
			}
		})
	}
}

func TestTheNoticeOfAResultNamesTheFee(t *testing.T) {
	w := &copyWorld{Province: ot.NewProvince(t)}
	w.Fees = []directory.Fee{licenceFee}
	w.office = w.Offices[ot.Commune]
	box := tells(w.Province)
	alias := w.Submit(ot.Commune, addressed(w.Province))
	w.chain = w.office.ChainOf(ot.MustOf(w.office.Acts.Accept(t.Context(), w.Officer(ot.Commune), alias, "a")))
	tellAll(w.office, t.Context())
	box.got = nil

	w.Now = w.Now.Add(time.Minute)
	w.decide()
	tellAll(w.office, t.Context())
	box.says("Cần nộp phí 40.000 đồng trước khi nhận", "Can nop phi 40.000 dong truoc khi nhan")
}

func TestTheNationalPortalGetsAResultOnceItIsPaid(t *testing.T) {
	w := newWorld(t)
	w.Fees = []directory.Fee{licenceFee}
	_, code, held, asked := w.UnderWay()
	w.Carry()
	w.Decided(asked.ID)
	equal(t, "results while unpaid", len(w.shows(code, national.Done).Results), 0)

	paid := dossier.Paid{Amount: licenceFee.Amount, Means: dossier.Cash, Series: "AA/26P", Number: "1"}
	ot.Must(t, w.commune.Acts.Pay(t.Context(), w.officer, held.State.Chain, paid, ""))
	equal(t, "results once paid", len(w.shows(code, national.Done).Results), 1)
}
