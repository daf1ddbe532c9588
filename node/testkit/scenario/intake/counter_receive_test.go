package intake_test

import (
	"errors"
	"slices"
	"strings"
	"sync"
	"testing"

	"motcua/directory"
	"motcua/directory/catalogue/khanhhoa"
	"motcua/node/casework/counter"
	"motcua/node/dossier"
	"motcua/node/dossier/indicator"
	"motcua/node/oversight/statistics"
	"motcua/node/payment"
	"motcua/node/store/ledger"
	"motcua/node/testkit/officetest"
)

const (
	birth     = "1.001193"
	copies    = "2.000815"
	will      = "2.001019" // two working days
	allowance = "1.001776" // ten working days; the district decides
)

func counterProvince(t *testing.T) *officetest.Province {
	p := officetest.NewProvince(t)
	p.Procedures = slices.DeleteFunc(slices.Clone(khanhhoa.Procedures()), func(v directory.Procedure) bool {
		return v.Code == allowance
	})
	return p
}

func visit(procedure string) counter.Visit {
	return counter.Visit{
		Procedure: procedure, Applicant: dossier.Applicant{Name: "Trần Thị Sáu", Identity: "056150000123"},
	}
}

func receive(p *officetest.Province, at directory.OfficeCode, v counter.Visit) dossier.State {
	p.T.Helper()
	s, err := p.Offices[at].Reception.Receive(p.T.Context(), p.Officer(at), v, "")
	must(p.T, err)
	return s
}

func TestAPersonWithoutAnAccountIsReceivedWithTheLineCut(t *testing.T) {
	p := counterProvince(t)
	p.Cut[commune] = true
	v, n := visit(allowance), p.Offices[commune]
	v.Intake = dossier.Intake{
		Filer:     dossier.Applicant{Name: "Lê Văn Bảy"},
		Authority: dossier.Authority{Kind: dossier.Related, Relation: "con"},
		Papers:    []dossier.Handed{{Requirement: "form", Originals: 1}, {Title: "Sổ khám bệnh", Copies: 2}},
	}
	s := receive(p, commune, v)
	due, _, err := n.Due(p.Now, directory.Limit{Amount: 10, Unit: directory.WorkingDay})
	if err != nil || s.Code != dossier.NewCode(commune, n.Today(), 1) || s.Due != due.Unix() {
		t.Errorf("code %s, due %d, want %s; %v", s.Code, s.Due, due, err)
	}
	in := s.Submission.Intake
	if s.Submission.Applicant != v.Applicant || in.Filer != v.Intake.Filer || !slices.Equal(in.Papers, v.Intake.Papers) {
		t.Errorf("recorded: %+v, %+v", s.Submission.Applicant, in)
	}
	if n.Only(ledger.BucketWork).Code != s.Code {
		t.Error("it is not in the list of work")
	}
}

func TestAFormSentTwiceMakesOneDossier(t *testing.T) {
	p := counterProvince(t)
	n, officer := p.Offices[commune], p.Officer(commune)
	var sent sync.WaitGroup
	for range 4 {
		sent.Go(func() {
			if s, err := n.Reception.Receive(t.Context(), officer, visit(birth), "form"); !strings.HasSuffix(s.Code, "-0001") {
				t.Errorf("code %q, %v", s.Code, err)
			}
		})
	}
	sent.Wait()
	_, err := n.Reception.Receive(t.Context(), officer, visit(will), "form")
	if !officetest.Forbidden(err, dossier.RuleSent) || len(n.Rows()) != 1 {
		t.Errorf("the same form with other content: %v; %d dossiers", err, len(n.Rows()))
	}
}

func TestWhatIsRefusedUsesNoCode(t *testing.T) {
	p := counterProvince(t)
	n, officer := p.Offices[commune], p.Officer(commune)
	filer := func(a dossier.Authority) func(*counter.Visit) {
		return func(v *counter.Visit) { v.Intake.Filer.Name, v.Intake.Authority = "Lê Văn Bảy", a }
	}
	paper := func(h dossier.Handed) func(*counter.Visit) {
		return func(v *counter.Visit) { v.Intake.Papers = []dossier.Handed{h} }
	}
	for rule, faults := range map[dossier.RuleCode][]func(*counter.Visit){
		counter.RulePerson: {
			func(v *counter.Visit) { v.Applicant.Name = "" },
			func(v *counter.Visit) { v.Applicant.Account = officer.ID },
		},
		counter.RuleAuthority: {
			filer(dossier.Authority{}), filer(dossier.Authority{Kind: dossier.Authorised}),
			filer(dossier.Authority{Kind: dossier.Related}),
			filer(dossier.Authority{Kind: dossier.Authorised, Date: "2099-01-01"}),
			func(v *counter.Visit) { v.Intake.Organisation = true },
		},
		counter.RulePapers: {paper(dossier.Handed{Requirement: "other", Copies: 1}), paper(dossier.Handed{Title: "x"})},
		counter.RuleAnswers: {
			func(v *counter.Visit) { v.Answers = []byte(`{"child_born":"yesterday"}`) },
			func(v *counter.Visit) { v.Intake.Channel = dossier.Assisted },
		},
		counter.RuleInCharge:  {func(v *counter.Visit) { v.InCharge = district }},
		dossier.RuleProcedure: {func(v *counter.Visit) { v.Procedure = "9.999999" }},
		dossier.RuleText:      {func(v *counter.Visit) { v.Applicant.Address = strings.Repeat("x", 601) }},
		dossier.RuleNotAtOnce: {func(v *counter.Visit) { v.Done = true }},
	} {
		for i, spoil := range faults {
			v := visit(birth)
			spoil(&v)
			if _, err := n.Reception.Receive(t.Context(), officer, v, "form"); !officetest.Forbidden(err, rule) {
				t.Errorf("fault %d of rule %s: %v", i, rule, err)
			}
		}
	}
	specialist := p.Staff("specialist", commune, directory.Specialist)
	if _, err := n.Reception.Receive(t.Context(), specialist, visit(birth), ""); !officetest.Forbidden(err,
		dossier.RuleRole) {
		t.Errorf("a specialist: %v", err)
	}
	s, err := n.Reception.Receive(t.Context(), officer, visit(birth), "form")
	if !strings.HasSuffix(s.Code, "-0001") || len(n.Rows()) != 1 {
		t.Errorf("the mended form gets %q, %v; %d dossiers", s.Code, err, len(n.Rows()))
	}
}

func TestCopiesForSeveralPeopleAreAllDoneOrNone(t *testing.T) {
	p := counterProvince(t)
	n, officer := p.Offices[commune], p.Officer(commune)
	var visits []counter.Visit
	for _, number := range []string{"11", "12", "13"} {
		v := visit(copies)
		v.Done, v.Fee = true, payment.Choice{Copies: 2, Pages: 3, Means: dossier.Cash, Series: "AA/26P", Number: number}
		visits = append(visits, v)
	}
	visits[2].Fee.Means = 0
	_, err := n.Reception.ReceiveAll(t.Context(), officer, visits, "form")
	if f, ok := errors.AsType[*counter.Fault](err); !ok || f.Visit != 2 || len(n.Rows()) != 0 {
		t.Fatalf("the third has not paid: %v; %d dossiers", err, len(n.Rows()))
	}
	visits[2].Fee.Means = dossier.Cash
	all, err := n.Reception.ReceiveAll(t.Context(), officer, visits, "form")
	must(t, err)
	for i, s := range all {
		if s.Status != dossier.StatusReturned || s.Bill.Received() != 10_000 ||
			s.Code != dossier.NewCode(commune, n.Today(), uint32(i+1)) {
			t.Errorf("%s is %s, with %d đồng", s.Code, s.Status, s.Bill.Received())
		}
	}
	p.Now = p.Now.Add(1e9)
	got := n.CheckFigures(statistics.Query{From: n.Today(), To: n.Today()})
	if got[indicator.Counter] != 3 || got[indicator.Online] != 0 || got[indicator.Timely] != 3 ||
		got[indicator.Results] != 0 {
		t.Errorf("figures: %v", got)
	}
	told := indicator.Told(indicator.TermOf(n.Today(), indicator.Month, 0), got)
	if above := indicator.Sum([]directory.MonthFigures{told}); above[indicator.Counter] != 3 ||
		above[indicator.Online] != 0 {
		t.Errorf("the office above reads %v", above)
	}
}

func TestARefusalAtTheCounterIsRecorded(t *testing.T) {
	v := visit(birth)
	v.Refusal = "Không thuộc thẩm quyền"
	if s := receive(counterProvince(t), commune, v); s.Status != dossier.StatusRefused || s.Code != "" ||
		s.Reason != v.Refusal {
		t.Errorf("%s, code %q, reason %q", s.Status, s.Code, s.Reason)
	}
}
