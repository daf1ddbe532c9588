package casework_test

import (
	"bytes"
	"slices"
	"testing"
	"time"

	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/dossier/letter"
	"motcua/node/dossier/overview"
	"motcua/node/dossier/resultkind"
	"motcua/node/oversight/escalation/urge"
	"motcua/node/store/ledger"
	ot "motcua/node/testkit/officetest"
)

// receivedForLabour has the island receive what one department checks twice and another decides.
func receivedForLabour(t *testing.T) *story {
	s := open(t, labour, land)
	p := s.Procedures[slices.IndexFunc(s.Procedures, func(p directory.Procedure) bool { return p.Code == "1.010803" })]
	p.Code, p.Level, p.Office = "9.000002", "department", labour
	p.Route = []directory.Step{
		{ID: "appraise", Kind: directory.StepCheck}, {ID: "review", Kind: directory.StepCheck},
		{ID: "decide", Kind: directory.StepDecide, Office: land}, {ID: "return", Kind: directory.StepReturn},
	}
	s.Procedures = append(slices.Clip(s.Procedures), p)
	return s.handsIn(p.Code, island, labour)
}

// leavesIt lets time pass, and the node send home what it has.
func (d desk) leavesIt(span time.Duration) desk {
	d.T.Helper()
	d.Now = d.Now.Add(span)
	for _, j := range d.n.FeatureJobs() {
		switch j.Name {
		case "dossiers/return":
			_, err := j.Step(d.ctx)
			d.did(err)
		case "dossiers/steps", "dossiers/questions":
			d.did(j.Do(d.ctx))
		}
	}
	return d
}

func (d desk) showsSteps(want string) {
	d.T.Helper()
	var got []overview.StepState
	for _, s := range d.sees().Steps {
		got = append(got, s.State)
	}
	d.expects("steps", got, want)
}

func (d desk) putsOff(day directory.Date) desk {
	d.T.Helper()
	return d.did(d.n.Acts.Extend(d.ctx, d.Actor, d.Chain, day, "Chờ xác minh", ""))
}

func (d desk) addsScan() desk {
	d.T.Helper()
	f := ot.MustOf(d.n.Blobs.PutPaper(d.ctx, bytes.NewReader(ot.PDF), 1<<20))
	f.Name = "bien-ban.pdf"
	paper := dossier.Particulars{Title: "Biên bản", Owner: "Trần Thị Sáu"}
	in := dossier.Scanned{File: f, Paper: paper, Source: dossier.FromFile, Pages: 1}
	return d.did(d.n.Acts.AddScan(d.ctx, d.Actor, d.Chain, in, ""))
}

func TestADecisionReturnsByItselfThroughEveryLevel(t *testing.T) {
	for results, decides := range []func(desk) desk{desk.rejects, desk.approves} {
		s := receivedForLabour(t)
		department := s.at(labour).checks().checks().leavesIt(time.Minute).forwards()
		committee := decides(s.at(land).receives()).leavesIt(time.Second).lists(ledger.BucketWork)

		committee.leavesIt(time.Minute)
		department.leavesIt(time.Minute)
		s.returns(results)
		committee.reports() // as a released client does
	}
}

func TestARecalledResultDoesNotReturnByItself(t *testing.T) {
	s := receivedForLabour(t)
	s.at(labour).checks().checks().forwards()
	d := s.at(land).receives().approves()
	d.did(d.n.Results.Recall(d.ctx, d.Actor, d.Chain, d.sees().Given[0].Blob, "Ký nhầm", ""))
	d.leavesIt(time.Hour).lists(ledger.BucketWork)
}

func TestAResultReturnsOnceItIsInItsRegister(t *testing.T) {
	s := &story{Province: ot.NewProvince(t)}
	s.Annexes = append(s.Annexes, directory.Annex{
		Name: resultkind.Annex,
		Body: []byte(`{"registers": [{"id": "aid", "name": {"vi": "Sổ trợ cấp"}, "procedures": ["1.001776"]}]}`),
	})
	s.UnderWay()
	s.carry()

	d := s.at(district).receives().approves().leavesIt(time.Hour).lists(ledger.BucketWork)
	d.expects("entries to make", len(ot.MustOf(d.n.Registry.Waiting(d.Actor))), 1)
	d.did(d.n.Registry.Issue(d.ctx, d.Actor, d.Chain, dossier.Registered{Number: "12", Day: d.n.Today()}, nil, ""))
	d.leavesIt(time.Minute)
	s.Offices[commune].Only(ledger.BucketReturn)
}

func TestTheCounterSeesTheStepAtEveryDepth(t *testing.T) {
	s := receivedForLabour(t)
	department := s.at(labour).leavesIt(0)
	s.at(island).showsSteps("[current sent sent ahead]")
	department.checks().leavesIt(0)
	s.at(island).showsSteps("[done current sent ahead]")

	department.checks().forwards()
	s.at(land).receives().approves().leavesIt(0)
	s.at(island).showsSteps("[done done current ahead]")
}

func TestConsultationsEndWithTheirDossier(t *testing.T) {
	for name, ends := range map[string]func(*story){
		"decided": func(s *story) {
			s.at(labour).stopsWaiting(district, "Đã rõ").forwards()
			s.at(land).receives().approves().reports()
		},
		"sent back": func(s *story) { s.at(labour).stopsWaiting(district, "Đã rõ").sendsBack() },
		"withdrawn": func(s *story) {
			d := s.at(island)
			d.did(d.n.Acts.Stop(d.ctx, d.Actor, d.Chain, dossier.Withdrawn, "", ""))
		},
	} {
		t.Run(name, func(t *testing.T) {
			s := receivedForLabour(t)
			s.at(labour).checks().checks().consults(by(district, "2026-11-30"))
			s.at(district).receives().consults(by(commune, "2026-11-27")).leavesIt(time.Hour).lists(ledger.BucketWait)
			ends(s)
			s.CheckEmpty(district, commune)
		})
	}
}

func TestAConsultationThatNobodyCalledOffEndsWhenOverdue(t *testing.T) {
	s := receivedForLabour(t)
	d := s.at(labour).checks().checks().consults(by(district, "2026-11-30"))
	s.at(district).leavesIt(10 * 24 * time.Hour).lists(ledger.BucketArrived)

	d.n.Post.Watches = ledger.NewWatches(d.n.Env) // as before an upgrade
	d.stopsWaiting(district, "Đã rõ").sendsBack()
	s.at(district).lists(ledger.BucketArrived).leavesIt(0)
	s.CheckEmpty(district)
}

func TestTheOfficeInChargeApologisesAndScansOffline(t *testing.T) {
	const later = "2027-01-20"
	s := receivedForLabour(t)
	promised := s.at(island).sees().Due.Time().In(directory.Zone).Format("02/01/2006")
	s.Cut[island] = true

	d := s.at(labour).inVain(dossier.RuleDate).putsOff("2026-11-26").putsOff(later).isDue(later)
	d.prints(letter.Extend, "01/PXL", "Sở Lao động", promised, "20/01/2027")
	d.inVain(dossier.RuleExtended).putsOff("2027-01-21").addsScan().inVain(dossier.RuleSameScan).addsScan()
	d.checks().checks().forwards()
	committee := s.at(land).receives().inVain(dossier.RuleRootOnly).putsOff(later).inVain(dossier.RuleRootOnly).addsScan()
	committee.expects("documents", len(committee.sees().Papers), 1)

	clear(s.Cut)
	s.carry()
	counter := s.at(island).isDue(later).prints(letter.Extend, "Sở Lao động", promised, "20/01/2027")
	for _, at := range []desk{counter, d, committee} {
		at.expects("documents", len(at.sees().Papers), 1).expects("scanned by", at.sees().Papers[0].Scan.By, d.Actor.Name)
	}
	committee.approves().reports()
	d.reports()
	s.returns(1)
}

func TestNobodyApologisesAfterTheCounter(t *testing.T) {
	s := receivedForLabour(t)
	s.at(island).putsOff("2027-01-20")
	s.at(labour).inVain(dossier.RuleExtended).putsOff("2027-01-21")
}

func (d desk) urges(at directory.OfficeCode, words string) desk {
	d.T.Helper()
	u := urge.Urge{Code: d.at(d.counter).state().Code, Text: words, Until: "2027-06-30"}
	return d.did(d.n.Urges.Send(d.ctx, d.Actor, string(at), u, ""))
}

func (d desk) isUrged(times int) {
	d.T.Helper()
	d.expects("urges", len(ot.MustOf(d.n.Urges.List(d.Actor, ""))), times)
}

func TestAnUrgeKeepsToTheLeadersFieldsAndFollowsAMerger(t *testing.T) {
	s := open(t).handsIn("1.001776", commune, commune)
	leader := s.at(district)
	p, _ := leader.n.Catalogue.Current("1.001776", leader.n.Today())
	for urges, field := range []string{"another", p.Field} {
		leader.Actor = ot.OnlyIn(s.Officer(district), directory.Signatory, field)
		leader.urges(commune, field)
		s.at(commune).isUrged(urges)
	}

	s.merge(commune)
	s.carry()
	s.at(ot.Successor).isUrged(1)

	s.MoreOffices = []directory.Office{{Code: ot.Successor, Level: "commune", Parent: district}}
	leader.urges(commune, "Sau sáp nhập")
	s.at(ot.Successor).isUrged(2)
}
