package casework_test

import (
	"slices"
	"testing"

	"motcua/directory"
	"motcua/node/casework/consultation"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/dossier/letter"
	"motcua/node/store/ledger"
	"motcua/replication"
	"motcua/replication/replicationtest"
)

func TestStoryOfABirthWithResidenceAndHealthCard(t *testing.T) {
	s := open(t).handsIn("2.000986", commune, commune)
	s.Cut[commune] = true // nothing in this story needs a line
	ward := s.at(commune).isDue("2026-12-23").
		prints(letter.Receipt, "Giấy khai sinh: 26/11/2026", "Thẻ bảo hiểm y tế: 08/12/2026")

	// The birth is registered the same day, and the mother takes the certificate home.
	ward.checks().inVain(dossier.RuleNoPart).handsOut("birth").approves().handsOut("birth")

	// Police and insurance work at the same time. The commune cannot decide in their place.
	ward.inVain(dossier.RuleOutside).approves().
		writesOut().prints(letter.Refer, police, "Trần Thị Sáu").writesOut().lists(ledger.BucketWait).
		awaits(police, "2026-12-10").awaits(insurance, "2026-12-07")

	// The card comes first, and goes out at once.
	s.on("2026-12-02")
	ward.scansAnswer(insurance, dossier.Agrees).handsOut("health_card").inVain(dossier.RuleNoPart).handsOut("birth")

	// The police miss a paper. The commune completes the file and writes again.
	ward.scansAnswer(police, dossier.Lacks).lists(ledger.BucketWork).writesOut().scansAnswer(police, dossier.Agrees)
	s.returns(3)
}

func TestStoryOfABirthWithHealthCardHandedInOnAnIsland(t *testing.T) {
	s := open(t).handsIn("2.001023", island, commune)
	ward := s.at(commune).isDue("2026-12-16").checks().approves().writesOut()

	// The certificate is on the island while the commune still waits for the card.
	far := s.at(island)
	far.expects("results", len(far.sees().Results), 1).handsOut("birth")

	// The card is plastic: its number is typed in.
	ward.inVain(dossier.RuleWaiting).reports().
		inVain(dossier.RuleSource).typesAnswer(insurance, "").typesAnswer(insurance, "TE1565620012345").reports()
	s.returns(1)
}

func TestStoryOfADeathWithResidenceAndFuneralMoney(t *testing.T) {
	s := open(t).handsIn("2.002622", commune, commune)
	ward := s.at(commune).isDue("2026-12-03").checks().approves().handsOut("death").writesOut().forwards()

	// The district misses a paper and is asked again, while the police work on.
	s.at(district).receives().sendsBack()
	ward.lists(ledger.BucketWork).forwards()

	// It refuses the money. The death stays registered, and the residence is deleted all the same.
	s.at(district).receives().rejects().reports()
	ward.lists(ledger.BucketWait).scansAnswer(police, dossier.Agrees)
	ward.expects("outcome", ward.sees().Outcome, dossier.Approved).prints(letter.Reject, "Không đủ điều kiện")
	s.returns(2)
}

func TestStoryOfAFirstLandCertificate(t *testing.T) {
	s := open(t).handsIn("1.013978", commune, commune)
	ward := s.at(commune).checks().prints(letter.Posting, "từ ngày 25/11/2026 đến hết ngày 10/12/2026")
	promised := directory.DateOf(ward.sees().Due.Time())

	// It hangs in public for fifteen days, and not one less.
	s.on("2026-12-10").at(commune).inVain(dossier.RulePosted).checks()
	s.on("2026-12-11").at(commune).checks().forwards()

	// The district asks the tax office, and the commune's clock stands with its own.
	town := s.at(district).receives().inVain(dossier.RuleNoDuty).asksTax().checks().asksTax().stands()
	ward.stands()
	s.on("2026-12-15").at(district).scansAnswer(tax, dossier.Agrees).inVain(dossier.RuleDuty).approves()
	ward.expects("to pay", ward.sees().Duty.Amount, 5_000_000)

	ward.inVain(dossier.RuleDuty).did(ward.n.Acts.Extend(t.Context(), ward.Actor, s.root, "2027-03-01", "Chờ thuế", ""))

	// She pays after a week, and so the certificate is due a week later.
	s.on("2026-12-18").at(district).settles(dossier.DutyPaid)
	ward.isDue(promised.AddDays(7))
	town.approves().reports()
	s.returns(1)
}

func TestStoryOfASaleOfLandHandedInOnAnIsland(t *testing.T) {
	s := open(t, land).handsIn("1.013831", island, commune)
	far := s.at(island).isDue("2026-12-21")

	// A storm cuts the island off. The commune asks the land office by itself.
	s.Cut[island] = true
	s.at(commune).checks().forwards()
	s.at(land).receives().checks().asksTax().awaits(tax, "2026-11-30")
	s.at(commune).stands()
	s.on("2026-11-30").at(land).settles(dossier.DutyPaid).checks().approves().reports()
	s.at(commune).isDue("2026-12-24").reports()

	// All news comes at once, the last first. The three days count once.
	s.on("2026-12-04").Cut[island] = false
	waiting := replicationtest.Waiting(t, s.Offices[commune].Post.Outbox(), replication.Name(island), 20)
	for _, p := range slices.Backward(waiting) {
		s.Deliver(s.Offices[commune], far.n, p)
	}
	far.isDue("2026-12-24").expects("moves", len(far.sees().Moves), 1)
	s.returns(1)
}

func TestAConsultedOfficesClockRunsDuringADuty(t *testing.T) {
	s := open(t, land).handsIn("1.013949", district, district)
	town := s.at(district).checks().forwards()
	s.at(land).receives().checks().reports()
	town.approves().asksTax().consults(by(island, "2026-11-30"))

	asked := s.at(island).isDue("2026-11-30")
	asked.expects("the clock stands since", asked.sees().Duty.From, 0)
}

func TestStoryOfAnAllocationOfLand(t *testing.T) {
	s := open(t, land).handsIn("1.013949", district, district)
	town := s.at(district).isDue("2026-12-16").checks().forwards()
	s.at(land).receives().checks().reports()

	// The chairman decides. The first letter goes to the wrong tax office, and is taken back.
	town.approves().asksTax().settles(dossier.DutyDropped).inVain(dossier.RuleOutside).checks().asksTax()

	// She cannot pay, and the debt is recorded. Only then the land office gives the certificate.
	s.on("2026-12-02").at(district).inVain(dossier.RuleDuty).forwards().
		settles(dossier.DutyDeferred).isDue("2026-12-23").forwards()
	s.at(land).receives().approves().reports()
	s.returns(2)
}

func TestStoryOfAWorshipAllowance(t *testing.T) {
	s := open(t, labour).handsIn("1.010803", commune, commune)
	ward := s.at(commune).checks().forwards()

	// It goes up from level to level, each with its own time, and the commune sees where it is.
	town := s.at(district).receives().checks().inVain(dossier.RuleStepsLeft).reports().forwards()
	ward.expects("holder", ward.sees().Holder.Code, labour)
	department := s.at(labour).receives().isDue("2026-12-15").checks().approves().reports()

	// It comes back the same way. So does a recall, later on.
	town.reports()
	s.returns(1)
	result := department.sees().Given[0].Blob
	department.did(department.n.Results.Recall(t.Context(), department.Actor, department.Chain, result, "Nhầm", ""))
	ward.expects("holds", ward.sees().Results[0].Amended.IsZero(), false)
}

func TestStoryOfAMonthlySocialAllowance(t *testing.T) {
	s := open(t).handsIn("1.001776", commune, commune)
	ward := s.at(commune).inVain(dossier.RuleNoPosting).records(action.Remarked, "Sớm").checks()

	// On the last of seven days a neighbour objects. The posting ends with what the council found.
	s.on("2026-12-02").at(commune).records(action.Remarked, "Bà có lương hưu").inVain(dossier.RulePosted).checks()
	s.on("2026-12-07").at(commune).inVain(dossier.RuleRemarks).checks()
	ward.records(action.StepDone, "Đã xác minh: không có lương hưu").forwards()
	s.at(district).receives().checks().approves().reports()
	s.returns(1)
}

func TestStoryOfAnAdmissionToAHome(t *testing.T) {
	s := open(t, labour).handsIn("2.000286", commune, commune)
	ward := s.at(commune).inVain(dossier.RulePosted).checks()
	s.on("2026-12-07").at(commune).checks().forwards()
	town := s.at(district).receives().checks().forwards()

	// The department misses a photograph. Its wish goes down to the one desk that talks to the family.
	s.at(labour).receives().sendsBack()
	town.expects("wished", town.sees().Wished[0].Title, "Ảnh").sendsBack()

	// The district's step is not done twice. The department asks the home, which has no node.
	ward.expects("wished", ward.sees().Wished[0].Title, "Ảnh").forwards()
	d, home := s.at(labour).receives(), consultation.Addressee{Name: "Trung tâm Bảo trợ xã hội"}
	d.did(d.n.Liaison.Refer(d.ctx, d.On, action.Referred, home, "Còn chỗ không?")).checks().
		inVain(dossier.RuleWaiting).approves().typesAnswer(home.Name, "7/CV").approves().reports()
	s.returns(1)
}

func TestStoryOfAHouseholdBusinessWithItsTaxNumber(t *testing.T) {
	s := open(t).handsIn("1.001612", commune, district)
	s.at(district).checks().inVain(dossier.RuleNoDuty).asksTax().writesOut().awaits(tax, "2026-11-26")

	// The tax office's day is one of the three: this clock does not stand.
	s.on("2026-11-26").at(district).typesAnswer(tax, "056150000123").approves().reports()
	s.at(commune).isDue("2026-11-30")
	s.returns(1)
}

func TestStoryOfABuildingPermitAndASilentOffice(t *testing.T) {
	s := open(t, land, labour).handsIn("1.009994", district, district)

	// Three offices are asked at once. The commune gets less than the law's twelve days.
	town := s.at(district).consults(by(land, ""), by(labour, "2026-12-08"), by(commune, "2026-11-30")).
		awaits(string(land), "2026-12-07").lists(ledger.BucketWork).checks().inVain(dossier.RuleWaiting).approves()

	// One of them asks a fourth before it answers.
	asked := s.at(labour).receives().consults(by(island, "")).inVain(dossier.RuleWaiting).opines(dossier.Agrees)
	s.at(island).receives().inVain(dossier.RuleOpinion).reports().opines(dossier.Objects)
	asked.opines(dossier.Agrees)
	town.expects("the fourth", town.exchange(string(island)).Opinion.Verdict, dossier.Objects)

	// The land office says nothing. That is consent after its last day, and not on it.
	s.on("2026-12-07").at(district).looksForSilence().expects("consent", town.exchange(string(land)).Consents, false)
	s.on("2026-12-08").at(district).looksForSilence().expects("consent", town.exchange(string(land)).Consents, true)

	// The commune's silence is none, so going on without it takes a reason.
	town.inVain(dossier.RuleReason).stopsWaiting(commune, "").stopsWaiting(commune, "Đã kiểm tra thực địa")

	// Late answers are kept and shown, also one that crosses the decision.
	s.at(commune).receives().opines(dossier.Agrees)
	s.Cut[land] = true
	town.approves()
	s.at(land).receives().opines(dossier.Objects)
	clear(s.Cut)
	s.carry()
	town.expects("late", town.exchange(string(land)).Opinion.Verdict, dossier.Objects).isDue("2026-12-15")
	s.returns(1)
}
