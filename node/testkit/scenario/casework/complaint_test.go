package casework_test

import (
	"bytes"
	"reflect"
	"testing"
	"time"

	"motcua/directory"
	"motcua/directory/catalogue"
	"motcua/node/catalogue/printtemplate"
	"motcua/node/dossier"
	"motcua/node/dossier/letter"
	"motcua/node/oversight/complaint"
	"motcua/node/testkit/officetest"
)

// complaintStory is a case that was sent to the commune from the island's portal.
type complaintStory struct {
	*officetest.Province
	code string
}

func send(p *officetest.Province, k complaint.Kind) complaintStory {
	in := complaint.Filing{To: string(commune), Text: "Hồ sơ bị chậm"}
	in.Kind, in.Sender = k, dossier.Applicant{Name: "Lê An", Phone: "0901234567"}
	code, err := p.Offices[island].Complaints.File(p.T.Context(), in, "")
	must(p.T, err)
	p.Carry()
	return complaintStory{p, code}
}

func (s complaintStory) do(at directory.OfficeCode, a complaint.Act) error {
	e := complaint.Entry{Act: a, Text: "Lý do"}
	if a == complaint.Answer {
		e.Finding = complaint.Right
	}
	if a == complaint.PassOn {
		e.To = string(district)
	}
	return s.Offices[at].Complaints.Do(s.T.Context(), s.Officer(at), s.code, e, "")
}

func (s complaintStory) seenAt(at directory.OfficeCode) complaint.Case {
	s.T.Helper()
	c, _, err := s.Offices[at].Complaints.Find(s.T.Context(), s.code)
	if err != nil || c.Sender.Phone != "" {
		s.T.Fatalf("seen at %s: %+v %v", at, c, err)
	}
	return c
}

func (s complaintStory) wantDue(day directory.Date) {
	s.T.Helper()
	if got := directory.DateOf(s.seenAt(island).Due()); got != day {
		s.T.Errorf("due on %s, want %s", got, day)
	}
}

func TestTheClocksOfAComplaint(t *testing.T) {
	s := send(officetest.NewProvince(t), complaint.Complaint)
	s.wantDue("2026-12-07") // the tenth day is a Saturday
	if s.do(commune, complaint.Answer) == nil || s.do(island, complaint.TakeUp) == nil {
		t.Error("answered before it was taken up, or taken up by its portal")
	}
	s.Now = s.Now.AddDate(0, 0, 5)
	must(t, s.do(commune, complaint.TakeUp))
	s.wantDue("2026-12-30")
	must(t, s.do(commune, complaint.Extend))
	s.wantDue("2027-01-14")
	if s.do(commune, complaint.Extend) == nil {
		t.Error("extended twice")
	}
	must(t, s.do(commune, complaint.Answer))
	s.Carry()
	s.Cut[island] = true
	if c := s.seenAt(island); c.End().Finding != complaint.Right || !c.GoesFurther(s.Now) {
		t.Errorf("at the portal, with its line cut: %+v", c)
	}
}

func TestAWordFollowsACaseThatWasPassedOn(t *testing.T) {
	s := send(officetest.NewProvince(t), complaint.Feedback)
	s.wantDue("2026-12-16")
	s.Enrol(successor)
	s.Now, s.Patient = s.Now.AddDate(0, 0, 1), true
	must(t, s.Offices[island].Complaints.Say(t.Context(), s.code, complaint.Add, "Thêm", ""),
		s.do(commune, complaint.PassOn))
	for range 3 {
		s.Carry()
	}
	s.wantDue("2026-12-17")
	if c := s.seenAt(successor); c.Holder() != string(district) || c.Last(complaint.Add).Text != "Thêm" {
		t.Errorf("at a fourth portal: %+v", c)
	}
	if s.do(commune, complaint.Answer) == nil {
		t.Error("answered by the office that passed it on")
	}
}

func TestAClosedOfficeHandsItsCasesOver(t *testing.T) {
	s := send(officetest.NewProvince(t), complaint.Feedback)
	s.Enrol(successor)
	s.CloseOffices(map[directory.OfficeCode]directory.OfficeCode{commune: successor})
	s.Offices[commune].Complaints.HandOver(t.Context())
	s.Carry()
	s.wantDue("2026-12-16")
	must(t, s.do(successor, complaint.Answer))
}

func TestCount(t *testing.T) {
	p := officetest.NewProvince(t)
	var all [6]complaintStory
	for i := range all {
		all[i] = send(p, complaint.Feedback)
	}
	r := &p.Offices[commune].Complaints
	p.Now = p.Now.AddDate(0, 0, 7)
	must(t, all[0].do(commune, complaint.Answer), all[1].do(commune, complaint.Answer),
		r.Say(t.Context(), all[1].code, complaint.Dislike, "", ""),
		all[2].do(commune, complaint.Decline), all[3].do(commune, complaint.PassOn))
	p.Now = p.Now.AddDate(0, 1, 0)
	must(t, all[4].do(commune, complaint.Answer))
	p.Offices[commune].BackUp()()
	for day, want := range map[directory.Date]complaint.Count{
		"2026-11-24": {}, "2026-11-25": {Received: 5, Settled: 4, InTime: 2, Overdue: 1, Good: 1}, "2026-11-26": {},
	} {
		if got, err := p.Offices[commune].Complaints.Count(day, day); err != nil || !reflect.DeepEqual(got, want) {
			t.Errorf("%s: %+v %v, want %+v", day, got, err, want)
		}
	}
}

func TestAProvincePromisesLess(t *testing.T) {
	with := func(days string) []byte { return bytes.Replace(complaint.Builtin(), []byte("15"), []byte(days), 1) }
	if len(complaint.Lint(with("10"), catalogue.Tables{})) != 0 ||
		len(complaint.Lint(with("0"), catalogue.Tables{})) != 1 {
		t.Error("the lint does not tell ten days from none")
	}
	p := officetest.NewProvince(t)
	p.Annexes = []directory.Annex{{Name: complaint.Annex, From: "2026-11-01", Body: with("10")}}
	send(p, complaint.Feedback).wantDue("2026-12-09")
}

func TestAFullCaseIsStillPassedOn(t *testing.T) {
	s := send(officetest.NewProvince(t), complaint.Feedback)
	for s.seenAt(commune).Takes(complaint.AskMore) {
		must(t, s.do(commune, complaint.AskMore))
	}
	must(t, s.do(commune, complaint.PassOn))
}

func TestAnInheritedCaseAnswersItsCode(t *testing.T) {
	s := send(officetest.NewProvince(t), complaint.Feedback)
	must(t, s.do(commune, complaint.Answer))
	s.Merge(commune, successor)
	s.Cut[commune] = true
	for _, at := range []directory.OfficeCode{successor, district} {
		if s.seenAt(at).Open() {
			t.Errorf("%s lacks the answer", at)
		}
	}
}

func TestTheKeeperListsInheritedCases(t *testing.T) {
	s := send(officetest.NewProvince(t), complaint.Feedback)
	must(t, s.do(commune, complaint.Answer))
	keeper := s.Offices[district]
	day := keeper.Today()
	listed := func() int { return len(officetest.MustOf(keeper.Complaints.Received(s.Officer(district), day, day))) }
	before := listed()
	s.Merge(commune, district)
	merged := listed()
	s.UndoMerger(commune)
	if undone := listed(); before != 0 || merged != 1 || undone != 0 {
		t.Errorf("cases before the merger, after it and after its undo = %d, %d, %d", before, merged, undone)
	}
}

func TestASuspendedComplaintDoesNotRunOverdue(t *testing.T) {
	s := send(officetest.NewProvince(t), complaint.Complaint)
	if s.do(commune, complaint.Suspend) == nil {
		t.Error("suspended before it was taken up")
	}
	must(t, s.do(commune, complaint.TakeUp))
	s.wantDue("2026-12-25")
	s.Now = s.Now.AddDate(0, 0, 20)
	must(t, s.do(commune, complaint.Suspend))
	s.Now = s.Now.AddDate(0, 0, 18)
	if s.seenAt(island).Overdue(s.Now) {
		t.Error("overdue while suspended")
	}
	for _, a := range []complaint.Act{complaint.Answer, complaint.Suspend, complaint.PassOn} {
		if s.do(commune, a) == nil {
			t.Errorf("%s while suspended", a)
		}
	}
	must(t, s.do(commune, complaint.Resume))
	s.wantDue("2027-01-12")
	must(t, s.do(commune, complaint.Extend))
	s.wantDue("2027-01-27")
	must(t, s.do(commune, complaint.Suspend))
	s.Now = s.Now.AddDate(0, 0, 364)
	must(t, s.do(commune, complaint.Resume), s.do(commune, complaint.Answer))
	if s.seenAt(island).WasLate() {
		t.Error("it counts as late")
	}
}

func TestThePortalShowsWhatAnOfficeDoesAfterALoss(t *testing.T) {
	s := send(officetest.NewProvince(t), complaint.Feedback)
	portal := &s.Offices[island].Complaints
	rollBack := s.Offices[commune].DiskImage()
	must(t, s.do(commune, complaint.AskMore), s.do(commune, complaint.Decline))
	s.Carry()
	lost := s.seenAt(island)
	lostLetter := officetest.MustOf(portal.Print(t.Context(), lost, 1))
	rollBack()
	s.Now = s.Now.Add(time.Minute)
	must(t, s.do(commune, complaint.Answer))
	answered := s.seenAt(island)
	if got := answered.End().Act; got != complaint.Answer {
		t.Fatalf("the portal shows %q, want the answer", got)
	}
	if letter := officetest.MustOf(portal.Print(t.Context(), answered, 1)); bytes.Equal(letter.Bytes, lostLetter.Bytes) {
		t.Error("the answer has the letter of the lost entry")
	}
	s.Carry()
	kept := officetest.MustOf(portal.Show(t.Context(), "", s.code))
	if got := kept.End().Act; got != complaint.Answer {
		t.Errorf("the portal keeps %q, want the answer", got)
	}
	if complaint.Compare(lost, kept) >= 0 {
		t.Error("the lost version does not count as the earlier")
	}
}

func TestNoOfficeRewritesTheAnswerOfAnother(t *testing.T) {
	s := send(officetest.NewProvince(t), complaint.Feedback)
	must(t, s.do(commune, complaint.Answer))
	s.Carry()
	c := officetest.MustOf(s.Offices[commune].Complaints.AtDesk(s.Officer(commune), s.code))
	later := c.End().At + 1
	c.Entries = append(c.Entries[:1],
		complaint.Entry{Act: complaint.PassOn, At: later, Office: string(commune), To: string(district), Text: "Chuyển"},
		complaint.Entry{Act: complaint.Decline, At: later, Office: string(district), Text: "Không"})
	portal := s.Offices[island]
	change := officetest.MustOf(portal.Complaints.TakeCase(t.Context(), string(district), c))
	must(t, portal.Store.Update(t.Context(), change.Extra))
	if got := s.seenAt(island).End().Act; got != complaint.Answer {
		t.Errorf("the portal shows %q, want the answer", got)
	}
}

func TestAnAnswerThatAReleasePrintedKeepsItsBytes(t *testing.T) {
	s := send(officetest.NewProvince(t), complaint.Feedback)
	must(t, s.do(commune, complaint.Answer))
	n := s.Offices[commune]
	c := officetest.MustOf(n.Complaints.AtDesk(s.Officer(commune), s.code))
	releasedName := c.ID().String() + "/1"
	printed := officetest.MustOf(n.Press.PrintForm(t.Context(), releasedName, letter.ComplaintAnswer, string(commune),
		time.UnixMilli(c.End().At), printtemplate.Values{"code": c.Code}))
	if again := officetest.MustOf(n.Complaints.Print(t.Context(), c, 1)); !bytes.Equal(again.Bytes, printed.Bytes) {
		t.Error("the letter is made a second time")
	}
}

func TestAForwardedCaseStaysForwardedAfterALoss(t *testing.T) {
	for name, arrived := range map[string]bool{"it has arrived": true, "its transfer is lost too": false} {
		t.Run(name, func(t *testing.T) {
			s := send(officetest.NewProvince(t), complaint.Feedback)
			rollBack := s.Offices[commune].DiskImage()
			must(t, s.do(commune, complaint.AskMore), s.do(commune, complaint.PassOn))
			s.Report()
			if arrived {
				s.Carry()
			}

			s.Now = s.Now.Add(time.Hour)
			rollBack()
			s.Report()
			if s.do(commune, complaint.Answer) == nil {
				t.Fatal("answered by the office that passed it on")
			}

			s.Offices[commune].Complaints.HandOver(t.Context())
			s.Carry()
			must(t, s.do(district, complaint.Answer))
			s.Carry()
			for _, at := range []directory.OfficeCode{commune, island, district} {
				if got := s.seenAt(at).End().Office; got != string(district) {
					t.Errorf("at %s it is answered by %q, want the district", at, got)
				}
			}
		})
	}
}
