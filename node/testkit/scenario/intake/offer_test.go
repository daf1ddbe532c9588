package intake_test

import (
	"bytes"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"motcua/crypto/digest"
	"motcua/directory"
	. "motcua/node/casework/offer"
	"motcua/node/dossier"
	"motcua/node/dossier/eligibility"
	"motcua/node/dossier/form"
	"motcua/node/mail"
	"motcua/node/records/destruction/erasure"
	. "motcua/node/testkit/officetest"
)

func TestAGrandmotherGetsHerPensionWithoutHavingAsked(t *testing.T) {
	s := newStory(t)
	offers, ctx := &s.n.Outreach, t.Context()
	s.Cut[Commune] = true
	s.bring(lanh, sen)
	if s.has("pension_75 due"); offers.DueCount(s.officer) != 1 {
		t.Error("the rail does not count her")
	}
	it := s.send(ByLetter)
	if _, _, err := offers.FileOnline(ctx, it.Offer.Code, "0103", s.yesToThePension(it)); !errors.Is(err, ErrNoFit) {
		t.Errorf("with another's digits: %v", err)
	}
	undeclared, stale := s.yes(it, "collected_by", "self", "payout.way", "cash"), s.yesToThePension(it)
	stale.Mark = "other"
	for _, yes := range []Consent{undeclared, stale} {
		_, _, err := offers.FileOnline(ctx, it.Offer.Code, "0102", yes)
		if problems, _ := errors.AsType[form.Problems](err); len(problems) != 1 || len(s.n.Rows()) > 0 {
			t.Fatalf("without her whole consent: %v, %d rows", err, len(s.n.Rows()))
		}
	}
	code, visit, err := offers.FileOnline(ctx, it.Offer.Code, "0102", s.yesToThePension(it))
	s.must(err)
	if _, _, err := offers.FileOnline(ctx, it.Offer.Code, "0102", s.yesToThePension(it)); !errors.Is(err, ErrOutdated) {
		t.Errorf("a second yes: %v", err)
	}
	guest, _ := s.n.Filing.Guests.Visitor(visit)
	MustOf(s.n.Portal.MyDossier(ctx, guest, code))
	chain := s.n.ChainOf(MustOf(s.n.Acts.Accept(ctx, s.officer, code, s.token())))
	sub := s.submission(chain)
	if a := sub.Applicant; a.Name != "Võ Thị Lành" || a.Identity != "056151000102" || a.Phone != "0905111222" ||
		form.At(sub.Answers, "person.born") != `"1951-11-02"` || form.At(sub.Answers, "pension.age") != `"from_75"` {
		t.Errorf("%+v, %s", a, sub.Answers)
	}
	s.approve(chain)
	s.has("pension_75 filed")
	s.must(offers.Follow(ctx), offers.RemoveList(ctx, s.officer))
	if got := s.figures(); fmt.Sprint(got) != "[pension_75 due 1 offered 1 filed 1 served 1 declined 0 missed 0]" {
		t.Error(got)
	}
}

func TestNobodyIsAskedTwice(t *testing.T) {
	s := newStory(t)
	offers, ctx := &s.n.Outreach, t.Context()
	withPhone := strings.Replace(phu, ",,x", ",0905000104,x", 1)
	s.bring(withPhone)
	first := s.send(ByMessage)
	s.must(offers.Follow(ctx), offers.Follow(ctx))
	for _, day := range []directory.Date{"2027-11-01", "2028-10-01", "2029-09-01", "2030-08-01", "2030-12-02"} {
		s.on(day)
		s.bring(strings.ToUpper(withPhone))
		s.send(ByLetter)
		s.send(ByMessage)
		s.must(offers.Follow(ctx), offers.Sweep(ctx))
	}
	it := s.has("pension_75 asked")[0]
	want := "0905000104 UBND phuong Vinh Hoa: co dich vu cong danh cho ong/ba. Xem hoac tu choi: " +
		"https://xa.example.vn/vi/offer/" + first.Offer.Code
	if it.Offer.Day != "2026-11-25" || it.Offer.Way != ByMessage || !slices.Equal(s.post.sent, []string{want}) {
		t.Errorf("%+v; sent %q", it.Offer, s.post.sent)
	}
}

func TestNobodyWhoHasDiedIsWrittenTo(t *testing.T) {
	s := newStory(t)
	offers, ctx := &s.n.Outreach, t.Context()
	s.bring(lanh)
	s.post.err = errors.New("the line is cut")
	it := s.send(ByMessage)
	if offers.Follow(ctx) == nil {
		t.Error("a cut line is no error")
	}
	s.post.err = nil
	death := s.receiveDeath(lanh)
	s.must(offers.Follow(ctx))
	s.has("pension_75 doubtful")
	if _, err := offers.Open(ctx, it.Offer.Code, "0102"); !errors.Is(err, ErrEnded) {
		t.Errorf("her offer opens: %v", err)
	}
	s.approve(death)
	s.must(offers.Follow(ctx))
	if s.has(); len(s.post.sent) > 0 {
		t.Errorf("sent %q", s.post.sent)
	}
}

func TestADeathStopsAMessageWhileOthersGoOut(t *testing.T) {
	s := newStory(t)
	senWithoutPension := strings.Replace(sen, ",x,", ",,", 1)
	s.bring(lanh, senWithoutPension)
	s.send(ByMessage)
	s.has("pension_75 asked", "pension_75 asked")
	theOther := map[string]string{"0905000102": senWithoutPension, "0905000103": lanh}
	s.post.afterSend = func(to string) { s.receiveDeath(theOther[to]) }
	s.must(s.n.Outreach.Follow(t.Context()))
	if len(s.post.sent) != 1 {
		t.Errorf("sent %q", s.post.sent)
	}
}

func TestADeathInAnEarlierListIsRemembered(t *testing.T) {
	s := newStory(t)
	s.approve(s.receive("1.001193", "child.name", "Hồ Bảo An", "child.born", "02/11/2026"))
	s.has("after_birth due")
	s.bring(son.Name + ",1950," + son.Identity + ",,,,x")
	s.has("after_birth doubtful")
	s.bring(sen)
	s.has("after_birth doubtful")
}

func TestNobodyWhoseRowIsHeldBackIsWrittenTo(t *testing.T) {
	s := newStory(t)
	s.approve(s.receive("1.001193", "child.name", "Hồ Bảo An", "child.born", "02/11/2026"))
	father := son.Name + ",," + son.Identity + ",,,,"
	s.bring(lanh)
	s.has("pension_75 due", "after_birth due")

	s.bring(sen, lanh+"đi vắng", father+"đi vắng")
	s.has("after_birth doubtful")
	s.bring(lanh)
	s.has("pension_75 due", "after_birth due")

	// A row that is held back does not deny an earlier death.
	s.bring(father + "x")
	s.bring(sen, father+"đi vắng")
	s.bring(sen)
	s.has("after_birth doubtful")
}

func TestADeathLeadsToFuneralMoneyAndEndsThePension(t *testing.T) {
	s := newStory(t)
	offers, ctx := &s.n.Outreach, t.Context()
	s.bring(sen)
	death := s.receiveDeath(sen)
	s.has()
	s.approve(death)
	s.send(ByMessage)
	s.must(offers.Follow(ctx))
	all := s.has("funeral_pension asked", "pension_end due")
	if len(s.post.sent) != 1 || !strings.HasPrefix(s.post.sent[0], son.Phone) {
		t.Errorf("sent %q", s.post.sent)
	}
	for id := range MustOf(offers.Draft(all[0])).Asked {
		if !strings.HasPrefix(id, "arranger.") && !strings.HasPrefix(id, "payout.") && id != "declaration" {
			t.Errorf("%s is asked again", id)
		}
	}
	yes := s.yes(all[0], "arranger.kind", "requester", "arranger.person.born", "1950", "arranger.person.sex", "male",
		"payout.way", "cash", "declaration", "true")
	sub := s.submission(MustOf(offers.FileAtCounter(ctx, s.officer, all[0].ID, yes, s.token())))
	if sub.Procedure != "1.014028" || sub.Applicant.Identity != son.Identity || sub.Intake.Channel != dossier.Assisted {
		t.Errorf("%+v", sub)
	}
	if offers.Note(ctx, s.officer, all[1].ID, Finished, " ") == nil {
		t.Error("a task is done without a decision")
	}
	s.must(offers.Note(ctx, s.officer, all[1].ID, Finished, "12/QĐ-UBND"))
	s.has("funeral_pension filed", "pension_end closed")
}

func TestAFamilyGetsALetterWhereOnlyTheListTellsOfADeath(t *testing.T) {
	s := newStory(t)
	s.bring(sen + "20/11/2026")
	s.send(ByMessage)
	s.has("funeral_pension due", "pension_end due")
	if it := s.send(ByLetter); it.State != Asked || it.To.Name+it.To.Phone != "" || it.Number() != "056139000103" {
		t.Errorf("%s to %+v", it.State, it.To)
	}
}

func TestAPermitIsExtendedTwiceAtMost(t *testing.T) {
	s := newStory(t)
	offers, ctx := &s.n.Outreach, t.Context()
	s.approve(s.receive("1.013225", "owner.name", son.Name, "owner.number", son.Identity, "owner.phone", son.Phone,
		"owner.address.commune", "22651", "site.parcel", "340", "site.sheet", "12", "site.area", "80,5",
		"site.place.commune", "22651"))
	s.on("2027-09-25")
	s.has()
	var before []string
	for _, day := range []directory.Date{"2027-09-26", "2028-11-25"} {
		s.on(day)
		it := s.has(append(before, "permit_extension due")...)[len(before)]
		asked := slices.Sorted(maps.Keys(MustOf(offers.Draft(it)).Asked))
		if fmt.Sprint(asked) != "[declaration permit.number reason work_name]" {
			t.Errorf("asks %v", asked)
		}
		yes := s.yes(it, "permit.number", "7/GPXD", "work_name", "Nhà ở", "reason", "Chưa có tiền", "declaration", "true")
		chain := MustOf(offers.FileAtCounter(ctx, s.officer, it.ID, yes, s.token()))
		sub := s.submission(chain)
		if form.At(sub.Answers, "site.area") != "80.5" || sub.Attachments[0].Requirement != "permit" {
			t.Errorf("%s, %+v", sub.Answers, sub.Attachments)
		}
		s.approve(chain)
		before = append(before, "permit_extension filed")
	}
	s.on("2029-11-20")
	s.has(before...)
}

func TestANoHoldsForAMatterOrForAllUntilItIsTakenBack(t *testing.T) {
	s := newStory(t)
	offers, ctx := &s.n.Outreach, t.Context()
	s.bring(son.Name + ",1950," + son.Identity + ",,,,")
	code := s.send(ByLetter).Offer.Code
	s.approve(s.receive("1.001193", "child.name", "Hồ Bảo An", "child.born", "02/11/2026"))
	s.must(offers.Reply(ctx, code, "0105", Decline))
	it := s.has("pension_75 closed", "after_birth due")[0]
	if _, _, err := offers.FileOnline(ctx, code, "0105", s.yesToThePension(it)); !errors.Is(err, ErrOutdated) {
		t.Errorf("a yes after a no: %v", err)
	}
	s.must(offers.Reply(ctx, code, "0105", Reopen), offers.Reply(ctx, code, "0105", DeclineAll))
	s.send(ByLetter)
	if all := s.has("pension_75 closed", "after_birth closed"); all[1].Offer.Way != "" {
		t.Error("he is written to")
	}
	s.must(offers.Silence(ctx, s.officer, "056 050 000 105", false))
	s.has("pension_75 closed", "after_birth due")
	if offers.Reply(ctx, code, "0105", HasDied) == nil {
		t.Error("an officer's word is taken online")
	}
}

func TestWhoWasNotPoorAtSeventyIsDueAtSeventyFive(t *testing.T) {
	s := newStory(t)
	s.bring(phu)
	s.must(s.n.Outreach.Note(t.Context(), s.officer, s.has("pension_70 due")[0].ID, Unfit, ""))
	s.has("pension_70 closed")
	s.on("2030-12-01")
	s.bring(phu)
	s.has("pension_75 due")
	s.send(ByLetter)
	s.has("pension_75 asked")
}

func TestAMessageThatFailsIsDueAgainAsALetter(t *testing.T) {
	s := newStory(t)
	s.bring(lanh)
	s.post.err = &mail.Refusal{Code: "not now"}
	s.send(ByMessage)
	s.must(s.n.Outreach.Follow(t.Context()))
	s.post.err = &mail.Refusal{Code: "no such number", Final: true}
	s.must(s.n.Outreach.Follow(t.Context()))
	s.has("pension_75 asked")
	s.on("2026-11-26")
	s.must(s.n.Outreach.Follow(t.Context()))
	s.send(ByMessage)
	s.has("pension_75 due")
	s.send(ByLetter)
	s.has("pension_75 asked")
}

func TestDigitsCannotBeGuessed(t *testing.T) {
	s := newStory(t)
	s.bring(lanh)
	code := s.send(ByLetter).Offer.Code
	for i := range 10 {
		MustOf(s.n.Outreach.Open(t.Context(), code, "0102"))
		if _, err := s.n.Outreach.Open(t.Context(), code, fmt.Sprint("200", i)); !errors.Is(err, ErrNoFit) {
			t.Fatal(err)
		}
	}
	if _, err := s.n.Outreach.Open(t.Context(), code, "0102"); !errors.Is(err, ErrGuessed) {
		t.Error(err)
	}
	for _, day := range []directory.Date{"2026-11-28", "2026-12-01"} {
		s.on(day)
		for range 10 {
			if _, err := s.n.Outreach.Open(t.Context(), code, "3000"); !errors.Is(err, ErrNoFit) {
				t.Fatal(err)
			}
		}
	}
	s.on("2026-12-04")
	if _, err := s.n.Outreach.Open(t.Context(), code, "0102"); !errors.Is(err, ErrEnded) {
		t.Errorf("after 30 wrong tries: %v", err)
	}
	it := s.items()[0]
	MustOf(s.n.Outreach.FileAtCounter(t.Context(), s.officer, it.ID, s.yesToThePension(it), s.token()))
}

func TestAnOfficerHasOnlyTheCasesOfHisFields(t *testing.T) {
	s := newStory(t)
	offers, ctx := &s.n.Outreach, t.Context()
	s.bring(lanh)
	id := s.items()[0].ID
	other := OnlyIn(s.Staff("dat", Commune, directory.Specialist), directory.Specialist, "land")
	MustOf(offers.Send(ctx, other, []string{id}, ByLetter, s.token()))
	s.has("pension_75 due")
	clerk := s.Staff("mc", Commune, directory.DeskOfficer)
	_, errItem := offers.Item(ctx, other, id)
	_, errBring := offers.Bring(ctx, clerk, nil)
	_, errFigures := offers.Figures(ctx, clerk, 2026)
	_, _, errAdmin := offers.Items(ctx, s.Admin(Commune))
	_, errTrial := offers.Try(ctx, s.officer, nil, "")
	for i, err := range []error{errItem, errBring, errFigures, errAdmin, errTrial} {
		if code := directory.CodeOf(err); code != directory.Denied && code != directory.NotFound {
			t.Errorf("call %d: %v", i, err)
		}
	}
}

func TestAnOfferHoldsNothingOfADossierThatIsDestroyed(t *testing.T) {
	s := newStory(t)
	const mark = "Zzmarkzz"
	s.bring(sen)
	death := s.receiveDeath(sen, "Hồ "+mark)
	s.approve(death)
	s.must(s.n.Acts.Return(t.Context(), s.officer, death, dossier.AtDesk, s.token()))
	it := s.send(ByLetter)
	decision := erasure.Decision{Number: "1/QĐ-TH", Proposer: "Văn thư", Approvers: []string{"A", "B"}}
	MustOf(s.n.Eraser.Destroy(t.Context(), decision, []digest.Digest{death}, nil))
	s.n.Erase()
	s.has()
	remains := s.n.Remains()
	for _, trace := range []string{mark, "056139000103"} {
		if bytes.Contains(remains, []byte(trace)) {
			t.Errorf("%s remains", trace)
		}
	}
	if _, err := s.n.Outreach.Open(t.Context(), it.Offer.Code, "0105"); !errors.Is(err, ErrEnded) {
		t.Errorf("its offer: %v", err)
	}
}

func TestTheListAndTheOffersHaveAnEnd(t *testing.T) {
	s := newStory(t)
	s.bring(lanh, "Không Số,1940,,,,,")
	s.send(ByLetter)
	list, _, _ := s.n.Outreach.HeldList(s.officer)
	for _, x := range []struct {
		day           directory.Date
		lists, offers int
	}{{"2027-11-25", 1, 1}, {"2027-11-26", 0, 1}, {"2029-11-24", 0, 1}, {"2029-11-25", 0, 0}} {
		s.on(x.day)
		s.must(s.n.Outreach.Sweep(t.Context()))
		got := []int{s.stored("list"), s.stored("skipped"), s.stored("made"), s.stored("progress")}
		if !slices.Equal(got, []int{x.lists, x.lists, x.offers, x.offers}) {
			t.Errorf("on %s the books have %v rows", x.day, got)
		}
	}
	for _, want := range []bool{true, false} { // until the monthly rewrite
		s.n.Erase()
		if got := bytes.Contains(s.n.Remains(), list.File.Key); got != want {
			t.Errorf("on %s the files have the key of the list: %v", s.n.Today(), got)
		}
		s.Now = s.Now.Add(erasure.ExpiredFor)
	}
}

func TestAListThatAnOfficerRemovesLeavesTheFilesAtOnce(t *testing.T) {
	s := newStory(t)
	s.bring(lanh)
	list, _, _ := s.n.Outreach.HeldList(s.officer)
	s.must(s.n.Outreach.RemoveList(t.Context(), s.officer))
	s.n.Erase()
	if bytes.Contains(s.n.Remains(), list.File.Key) {
		t.Error("the key of the list remains")
	}
}

func TestATrialWithholdsASmallCount(t *testing.T) {
	s := newStory(t)
	centre, editor := &s.Offices[District].Outreach, s.Staff("bt", District, directory.Editor)
	centre.Offices = func() []directory.OfficeCode { return []directory.OfficeCode{Commune} }
	for people, want := range map[int]int{Few - 1: 0, Few: Few} {
		var rows []string
		for i := range people {
			rows = append(rows, fmt.Sprintf("Lê Thị %c,02/11/1951,05615100020%d,,,,", 'A'+i, i))
		}
		s.bring(rows...)
		tried := MustOf(centre.Try(t.Context(), editor, eligibility.Builtin(), ""))
		if got := tried[0].Due[0]; got != want {
			t.Errorf("%d people are counted as %d, want %d", people, got, want)
		}
	}
}

func TestOfficesAnswerATrialWithCountsAlone(t *testing.T) {
	s := newStory(t)
	var rows []string
	for i := range 7 {
		rows = append(rows, fmt.Sprintf("Lê Thị %c,01/06/%d,0561%d00020%d,,%s,,", 'A'+i, 1958+i/6*4, 58+i/6*4, i, "x"[:i%2]))
	}
	s.bring(rows...)
	centre := &s.Offices[District].Outreach
	centre.Offices = func() []directory.OfficeCode { return []directory.OfficeCode{Commune, District, Island} }
	s.Cut[Island] = true
	body := strings.NewReplacer(`"age": 75`, `"age": 69`, `"age": 70`, `"age": 60`).Replace(string(eligibility.Builtin()))
	all := MustOf(centre.Try(t.Context(), s.Staff("bt", District, directory.Editor), []byte(body), "2027-06-01"))
	if all[0].Due[0] != 6 || all[0].Due[1] != 0 || slices.Max(all[1].Due) != 0 || all[2].Err == nil {
		t.Errorf("%+v", all)
	}
	if s.has(); s.stored("made") > 0 {
		t.Error("a trial has left something")
	}
	s.Annexes = append(s.Annexes, directory.Annex{Name: eligibility.Annex, From: "2027-06-01", Body: []byte(body)})
	s.on("2027-05-31")
	s.has()
	if s.on("2027-06-01"); len(s.items()) != all[0].Due[0] {
		t.Errorf("once published, the rule finds %d", len(s.items()))
	}
}
