package casework_test

import (
	"testing"

	"motcua/node/dossier"
	"motcua/node/result/delivery"
	"motcua/node/store/ledger"
	ot "motcua/node/testkit/officetest"
)

func TestEndingWaitsForNoConsultedOffice(t *testing.T) {
	s := open(t).handsIn("2.001023", commune, commune)
	d := s.at(commune).consults(by(district, "2026-12-02"))
	s.Cut[district] = true
	d.did(d.n.Acts.Stop(d.ctx, d.Actor, d.Chain, dossier.Withdrawn, "", ""))
	d.expects("status", d.sees().Status, dossier.StatusStopped)
	s.Cut[district] = false
	d.did(nil).CheckEmpty(commune, district)
	d.did(d.n.Endings.Reopen(d.ctx, d.Actor, d.Chain, "", "Xin tiếp tục", "")).checks().lists(ledger.BucketWork)
	s.SameEverywhere(s.root)
}

func TestEndingInPartsAtAnotherDesk(t *testing.T) {
	s := open(t).handsIn("2.001023", commune, commune)
	d, far := s.at(commune), s.at(island)
	collects := func(parts, onPaper int) {
		i := ot.MustOf(far.n.Shelf.Item(d.ctx, far.Actor, s.root))
		far.expects("parts", len(i.Offer.Parts), parts).expects("on paper", len(i.Offer.OnPaper), onPaper)
		far.expects("files", len(i.Offer.Results), parts)
		in := delivery.Handing{Collector: dossier.Collector{Identity: "056150000123"}, Unpaid: "Được miễn"}
		far.did(far.n.Shelf.HandOut(d.ctx, far.Actor, s.root, i.Length, in, ""))
	}
	there := dossier.Delivery{Method: dossier.AtDesk, Desk: string(island)}
	d.did(d.n.Returns.Choose(d.ctx, d.Actor, d.Chain, there, "")).checks().approves()
	collects(1, 0)
	d.inVain(dossier.RuleNoPart).handsOut("birth").writesOut().typesAnswer(insurance, "TE1565620012345")
	s.on("2026-11-26")
	collects(0, 1)
	d.expects("status", d.sees().Status, dossier.StatusReturned)
}

func TestEndingWithAllResultsRecalled(t *testing.T) {
	s := open(t).handsIn("2.001023", island, commune)
	s.at(commune).checks().approves().writesOut().scansAnswer(insurance, dossier.Objects).reports().recalls()
	d, in := s.at(island), delivery.Handing{Method: dossier.AtDesk, Unpaid: words}
	d.inVain(dossier.RuleAllRecalled).did(d.n.Returns.Return(d.ctx, d.Actor, d.Chain, in, ""))
	d.inVain(dossier.RuleAllRecalled).did(d.n.Acts.ReturnUnpaid(d.ctx, d.Actor, d.Chain, in.Method, words, ""))
	d.reopens("birth").did(d.n.Endings.Discontinue(d.ctx, d.Actor, d.Chain, dossier.InError, words, ""))
	d.expects("status", d.state().Status, dossier.StatusStopped)
}

func TestEndingElsewhereBringsAPartThatWasCorrected(t *testing.T) {
	s := open(t).handsIn("2.001023", commune, commune)
	d, far := s.at(commune), s.at(island)
	d.checks().approves().handsOut("birth").writesOut().scansAnswer(insurance, dossier.Agrees)
	files := func() int { return len(ot.MustOf(far.n.Shelf.Item(d.ctx, far.Actor, s.root)).Offer.Results) }
	there := dossier.Delivery{Method: dossier.AtDesk, Desk: string(island)}
	d.did(d.n.Returns.Choose(d.ctx, d.Actor, d.Chain, there, "")).expects("files", files(), 1)
	d.corrects().expects("files", files(), 2)
}
