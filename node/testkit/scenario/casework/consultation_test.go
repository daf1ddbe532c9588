package casework_test

import (
	"cmp"
	"errors"
	"testing"

	"motcua/directory"
	"motcua/directory/catalogue/course"
	"motcua/node/casework/consultation"
	"motcua/node/dossier"
	"motcua/node/store"
	"motcua/node/store/ledger"
	"motcua/node/store/message"
	ot "motcua/node/testkit/officetest"
)

func TestACutLineIsNoSilence(t *testing.T) {
	s := open(t).handsIn("1.009994", district, district)
	s.Cut[island] = true
	town := s.at(district).consults(by(island, ""), by(commune, ""))
	s.Cut[commune] = true
	s.at(commune).receives().opines(dossier.Objects)
	s.on("2026-12-08").at(district).looksForSilence().inVain(dossier.RuleReason).stopsWaiting(island, "")
	clear(s.Cut)
	town.looksForSilence().expects("lapsed", town.exchange(string(commune)).Lapsed, false)

	// The island has the question thirteen days late, and its twelve days from then on.
	s.on("2026-12-18").at(district).looksForSilence().expects("consent", town.exchange(string(island)).Consents, false)
	s.on("2026-12-21").at(district).looksForSilence().expects("consent", town.exchange(string(island)).Consents, true)
}

func TestAllAreAskedOnceOrNone(t *testing.T) {
	town := open(t).handsIn("1.009994", district, district).at(district)
	for to, why := range map[consultation.Addressee]dossier.RuleCode{
		by(commune, ""): dossier.RuleTwice, by(district, ""): dossier.RuleWhom, by("H99", ""): dossier.RuleWhom,
		by(island, "2026-11-28"): dossier.RuleDate, by(island, "2026-11-20"): dossier.RuleDate,
	} {
		town.inVain(why).consults(by(commune, ""), to)
	}
	town.inVain(dossier.RuleWhom).consults().CheckEmpty(commune, island)
	town.Token = "once"
	town.consults(by(commune, "")).consults(by(commune, "")).expects("asked", len(town.sees().Exchanges), 1)
}

// nested is a worship allowance that the district has passed on to the department.
func nested(t *testing.T) *story {
	s := open(t, labour).handsIn("1.010803", commune, commune)
	s.at(commune).checks().forwards()
	s.at(district).receives().checks().forwards()
	return s
}

func TestNestedWorkOutlivesTheOfficesThatClose(t *testing.T) {
	for _, closed := range [][]directory.OfficeCode{{district}, {labour}, {commune, district, labour}} {
		s, heirs := nested(t), map[directory.OfficeCode]directory.OfficeCode{}
		top, middle := s.at(labour).Chain, s.at(district).Chain
		for _, c := range closed {
			heirs[c] = ot.Successor
		}
		s.CloseOffices(heirs)
		for _, c := range closed {
			giver := &s.Offices[c].Giver
			s.at(c).did(errors.Join(giver.Order(t.Context(), s.Admin(c), ot.Successor), giver.GiveAll(t.Context())))
		}
		d := s.at(cmp.Or(heirs[labour], labour))
		if d.Chain = top; heirs[labour] == "" {
			d.receives()
		}
		d.checks().approves().reports()
		d = s.at(cmp.Or(heirs[district], district))
		d.Chain, s.counter = middle, cmp.Or(heirs[commune], commune)
		d.reports().returns(1)
	}
}

func TestAScanGoesDownToWhoHasTheDossier(t *testing.T) {
	s := nested(t)
	d := s.at(commune)
	in := dossier.Scanned{
		File: ot.MustOf(d.n.Liaison.Acts.Seal(d.ctx, *scan())), Source: dossier.FromFile, Pages: 1,
		Paper: dossier.Particulars{Title: "Bằng Tổ quốc ghi công", Owner: "Trần Thị Sáu"},
	}
	d.did(d.n.Acts.AddScan(d.ctx, d.Actor, d.Chain, in, ""))
	papers := s.at(labour).sees().Papers
	d.expects("the scan is there", len(papers) == 1 && papers[0].Here, true)
}

func TestAWithdrawalGoesDownAndComesBack(t *testing.T) {
	s := nested(t)
	d := s.at(commune)
	d.did(d.n.Acts.Stop(d.ctx, d.Actor, d.Chain, dossier.Withdrawn, "", ""))
	for _, c := range []directory.OfficeCode{commune, district, district, commune} {
		_, err := s.Offices[c].Endings.Watch().Step(d.ctx, s.at(c).Chain)
		d.did(err)
	}
	d.expects("status", d.sees().Status, dossier.StatusStopped).CheckEmpty(commune, district, labour)
	s.SameEverywhere(s.root)
}

func TestAPublishedCourseAsksTwoOfficesWithOneAct(t *testing.T) {
	s := open(t, labour)
	s.Annexes = []directory.Annex{{Name: course.Annex, Body: []byte(
		`{"courses": [{"procedure": "1.010824", "steps": [{"id": "decide", "parallel": true}]}]}`)}}
	ward := s.handsIn("1.010824", commune, commune).at(commune).checks().forwards()
	s.at(labour).receives().approves().reports()
	ward.lists(ledger.BucketWait)
	s.at(district).receives().checks().reports().returns(1)
}

func TestARefusedPartIsAskedForAgainWhenTheDossierIsReopened(t *testing.T) {
	s := open(t).handsIn("2.001023", commune, commune)
	d := s.at(commune).checks().approves().writesOut().scansAnswer(insurance, dossier.Objects)
	d.did(d.n.Endings.Reopen(d.ctx, d.Actor, d.Chain, "health_card", "Ghi nhầm trả lời", ""))
	d.writesOut().scansAnswer(insurance, dossier.Agrees).returns(2)
}

// The event says when the consulted office got the question, and it is signed for ever.
func TestNoLapseIsSignedWhereTheReceiptCannotBeRead(t *testing.T) {
	s := open(t).handsIn("1.009994", district, district)
	town := s.at(district).consults(by(island, ""))
	asked := town.exchange(string(island)).ID
	town.n.CannotReadSent(message.KindRequest, asked)
	if err := town.n.Liaison.Lapse(town.ctx, town.On, asked, "Đã quá hạn"); !errors.Is(err, store.ErrNewer) {
		t.Errorf("lapse: %v", err)
	}
}
