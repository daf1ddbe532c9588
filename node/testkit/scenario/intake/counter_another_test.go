package intake_test

import (
	"bytes"
	"cmp"
	"net/url"
	"testing"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/dossier/indicator"
	"motcua/node/oversight/statistics"
	"motcua/node/store"
	"motcua/node/store/blob"
	"motcua/node/store/ledger"
	"motcua/node/testkit/officetest"
	"motcua/replication"
)

// forTheCommune receives at the island what the commune is in charge of.
func forTheCommune(p *officetest.Province, procedure string) dossier.State {
	p.T.Helper()
	v := visit(procedure)
	v.InCharge = commune
	return receive(p, island, v)
}

func stateAt(n *officetest.Node, chain digest.Digest) dossier.State {
	return officetest.MustOf(n.Ledger.Load("test", chain)).State
}

func dueFromNow(p *officetest.Province, days uint16) int64 {
	due, _, err := p.Offices[island].Due(p.Now, directory.Limit{Amount: days, Unit: directory.WorkingDay})
	must(p.T, err)
	return due.Unix()
}

func decideAtTheCommune(p *officetest.Province, child digest.Digest) {
	p.T.Helper()
	ctx, acts, officer := p.T.Context(), &p.Offices[commune].Acts, p.Officer(commune)
	result := &blob.Upload{Name: "kết quả.pdf", Body: bytes.NewReader(officetest.PDF)}
	must(p.T, acts.FinishStep(ctx, officer, child, "", ""),
		acts.Decide(ctx, officer, child, dossier.Approved, "", result, ""), acts.Report(ctx, officer, child, "", ""))
}

// arriveUnacknowledged brings the island's parcel to the commune, and loses the receipt.
func arriveUnacknowledged(p *officetest.Province) {
	p.T.Helper()
	var waiting []replication.Parcel
	must(p.T, p.Offices[island].Store.View(func(t *store.Tx) (err error) {
		waiting, err = t.Parcels().Waiting(replication.Name(commune), 1)
		return err
	}))
	officetest.MustOf(p.Take(island, commune, waiting[0]))
}

func TestTheClockStartsWhenTheOfficeInChargeHasTheDossier(t *testing.T) {
	p := counterProvince(t)
	p.Cut[island] = true
	here, there, officer := p.Offices[island], p.Offices[commune], p.Officer(island)
	s := forTheCommune(p, will)
	if s.Code != dossier.NewCode(island, here.Today(), 1) || !s.OnItsWay() {
		t.Fatalf("code %s, due %d", s.Code, s.Due)
	}
	p.Now = p.Now.AddDate(0, 0, 7)
	counted := here.CheckFigures(statistics.Query{From: here.Today(), To: here.Today()})
	if here.Only(ledger.BucketWait).Overdue || counted[indicator.InTime] != 1 {
		t.Errorf("it is late before its clock has started: %v", counted)
	}
	err := here.Acts.Extend(t.Context(), officer, s.Chain, here.Acts.NextDay(5), "Mất mạng", "")
	if !officetest.Forbidden(err, dossier.RuleOnItsWay) {
		t.Errorf("an extension without a date: %v", err)
	}
	p.Cut[island] = false
	p.Carry()
	due, work := dueFromNow(p, 2), there.Only(ledger.BucketWork)
	if s = stateAt(here, s.Chain); s.Due != due || work.Due.Unix() != due || work.Code != s.Code {
		t.Fatalf("due %d here and %d there, want %d", s.Due, work.Due.Unix(), due)
	}
	if v := officetest.MustOf(here.Desk.Dossier(t.Context(), officer, s.Chain)); v.Explanation.Due.Unix() != due {
		t.Errorf("the date does not explain itself: %+v", v.Explanation)
	}
	if news := work.Row.Handling.News; news != string(ledger.NewsArrived) {
		t.Errorf("it is not marked as just arrived: %q", news)
	}
	decideAtTheCommune(p, work.Chain)
	p.Carry()
	must(t, here.Acts.ReturnUnpaid(t.Context(), officer, here.Only(ledger.BucketReturn).Chain, dossier.AtDesk, "x", ""))
	p.SameEverywhere(s.Chain)
}

func TestALateReceiptDoesNotMoveTheStart(t *testing.T) {
	for name, reportFirst := range map[string]bool{"the receipt comes": false, "the report overtakes it": true} {
		t.Run(name, func(t *testing.T) {
			p := counterProvince(t)
			s := forTheCommune(p, will)
			p.Now = p.Now.Add(time.Hour)
			arriveUnacknowledged(p)
			due, events := dueFromNow(p, 2), s.Length+1
			p.Now = p.Now.AddDate(0, 0, 7)
			if reportFirst {
				decideAtTheCommune(p, s.Children[0].ID)
				p.CarryFrom(commune)
				events++
			}
			p.Carry()
			if s = stateAt(p.Offices[island], s.Chain); s.Due != due || s.Length != events {
				t.Errorf("due %d after %d events, want %d after %d", s.Due, s.Length, due, events)
			}
		})
	}
}

func TestAFastClockInChargeDoesNotPutTheDateOff(t *testing.T) {
	p := counterProvince(t)
	s, now := forTheCommune(p, will), p.Now
	p.Now = now.AddDate(0, 0, 14)
	arriveUnacknowledged(p)
	p.Now = now
	p.Carry()
	if s = stateAt(p.Offices[island], s.Chain); s.Due != dueFromNow(p, 2) {
		t.Errorf("due %s", time.Unix(s.Due, 0))
	}
}

func TestAnInterlinkedDossierGoesOnToTheDistrictOfTheOfficeInCharge(t *testing.T) {
	p := counterProvince(t)
	s, there, officer := forTheCommune(p, allowance), p.Offices[commune], p.Officer(commune)
	p.Carry()
	work := there.Only(ledger.BucketWork)
	p.Cut[island] = true // who only received it is not needed
	must(t, there.Acts.FinishStep(t.Context(), officer, work.Chain, "", ""),
		there.Acts.Forward(t.Context(), officer, work.Chain, "", ""))
	p.Carry()
	p.Decided(p.Offices[district].Only(ledger.BucketArrived).Chain)
	p.Carry()
	must(t, there.Acts.Report(t.Context(), officer, work.Chain, "", ""))
	p.Cut[island] = false
	p.Carry()
	if p.Offices[island].Only(ledger.BucketReturn).Code != s.Code {
		t.Error("the result is not where the dossier was handed in")
	}
}

func TestWhatWasIncompleteIsSentOnOnceItIsAccepted(t *testing.T) {
	p := counterProvince(t)
	v, n, officer := visit(allowance), p.Offices[island], p.Officer(island)
	v.InCharge, v.Wants, v.Until = commune, []dossier.Want{{Requirement: "form", Reason: "Chưa ký"}}, n.Acts.NextDay(7)
	s := receive(p, island, v)
	if s.Code != "" || n.Only(ledger.BucketAsked).Chain != s.Chain || p.Carry() != 0 {
		t.Fatalf("incomplete, and has the code %q or was sent", s.Code)
	}
	none := func() (*blob.Upload, error) { return nil, nil }
	must(t, n.Acts.Complete(t.Context(), officer, s.Chain, url.Values{"note": {"Đã ký"}}, none, ""))
	code := officetest.MustOf(n.Acts.Accept(t.Context(), officer, s.Submission.Code, ""))
	p.Carry()
	if p.Offices[commune].Only(ledger.BucketWork).Code != code || stateAt(n, s.Chain).Due != dueFromNow(p, 10) {
		t.Error("it has not arrived, or has no date")
	}
}

func TestADossierOnItsWayGetsItsDateThoughOfficesClose(t *testing.T) {
	const successor = officetest.Successor
	for name, heirs := range map[string]map[directory.OfficeCode]directory.OfficeCode{
		"the receiving one":  {island: successor},
		"the one in charge":  {commune: successor},
		"both":               {island: successor, commune: successor},
		"one into the other": {island: commune},
	} {
		t.Run(name, func(t *testing.T) {
			p := counterProvince(t)
			s := forTheCommune(p, will)
			p.CloseOffices(heirs)
			for from, to := range heirs {
				p.HandOver(from, to)
			}
			for range 3 {
				p.Carry()
				for from := range heirs {
					must(t, p.Offices[from].Giver.GiveAll(t.Context()))
				}
			}
			got := stateAt(p.Offices[cmp.Or(heirs[island], island)], s.Chain)
			work := p.Offices[cmp.Or(heirs[commune], commune)].Only(ledger.BucketWork)
			if due := dueFromNow(p, 2); got.Due != due || work.Due.Unix() != due {
				t.Errorf("due %d, and %d at the office in charge; want %d", got.Due, work.Due.Unix(), due)
			}
		})
	}
}

func TestWhatIsHandedToTheOfficeInChargeByItsCodeEndsWithADate(t *testing.T) {
	p := counterProvince(t)
	s := forTheCommune(p, will)
	p.CloseOffices(map[directory.OfficeCode]directory.OfficeCode{island: commune})
	must(t, p.Offices[island].Giver.GiveHere(t.Context(), commune, []string{s.Code}))
	p.Carry()
	decideAtTheCommune(p, s.Children[0].ID)
	if done := p.Offices[commune].Only(ledger.BucketReturn); done.Due.Unix() != dueFromNow(p, 2) {
		t.Errorf("due %s", done.Due)
	}
}

func TestTheDistrictReceivesWhatComesBackToIt(t *testing.T) {
	p := counterProvince(t)
	v, here, there := visit(allowance), p.Offices[district], p.Offices[commune]
	v.InCharge = commune
	s, ctx := receive(p, district, v), t.Context()
	p.Carry()
	must(t, there.Acts.FinishStep(ctx, p.Officer(commune), s.Children[0].ID, "", ""),
		there.Acts.Report(ctx, p.Officer(commune), s.Children[0].ID, "", ""))
	p.Carry()
	must(t, here.Acts.Decide(ctx, p.Officer(district), s.Chain, dossier.Rejected, "Không đủ điều kiện", nil, ""))
	if here.Only(ledger.BucketReturn).Code != s.Code {
		t.Error("the answer is not at the desk")
	}
}
