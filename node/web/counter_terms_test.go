package web

import (
	"errors"
	"slices"
	"strings"
	"testing"

	"motcua/directory"
	"motcua/node/casework/counter"
	"motcua/node/dossier"
	"motcua/node/dossier/form"
	"motcua/node/dossier/terms"
)

const namesNobody = "Hồ sơ chưa ghi họ tên"

// beginsVisit opens the counter for a card and a procedure.
func (b *browser) beginsVisit(card, procedure string) *browser {
	b.t.Helper()
	return b.get(counterPath).enter("identity", card).enter("q", procedure)
}

// hasControls fails unless the page has a control so many times.
func (b *browser) hasControls(name string, want int) *browser {
	b.t.Helper()
	if got := strings.Count(b.body, ` name="`+name+`"`); got != want {
		b.t.Fatalf("controls named %s = %d, want %d", name, got, want)
	}
	return b
}

func storedAnswersAre(t *testing.T, s dossier.State, want ...string) {
	t.Helper()
	for pair := range slices.Chunk(want, 2) {
		if got := strings.Trim(form.At(s.Submission.Answers, pair[0]), `"`); got != pair[1] {
			t.Errorf("%s = %q, want %q", pair[0], got, pair[1])
		}
	}
}

func TestADeathOnPaperNamesTheDeceased(t *testing.T) {
	t.Parallel()
	p, _, b := onlyOffice(t, firstWard)

	b.beginsVisit(hoaCard, "1.000656").omits(namesNobody).typesInto("form-deceased.name")
	b.hasControls("form-deceased.name", 1)
	b.confirms("form-deceased.name", "Trần Thị Sáu", "form-deceased.paper.number", sauCard[:12],
		"form-death.day", "20/11/2026")
	b.omits(namesNobody).sees("bỏ qua nếu có bản giấy").enter().sees("Đã tiếp nhận").omits("tờ khai để ký")

	death := p.nodes[firstWard].roots()[0]
	storedAnswersAre(t, death, "deceased.paper.kind", "number", "deceased.born", "",
		"requester.paper.issued", "2021-04-15", "requester.residence", "")
	billsAre(t, p.nodes[firstWard], [2]uint64{0, 0})
	if got := death.Details().Papers; !slices.Contains(got, dossier.Handed{Requirement: "identity", Shown: true}) {
		t.Errorf("documents = %+v, want the card as only shown", got)
	}

	b.records(b.first(`(/vi/desk/dossiers/\w+)`), []byte("%PDF-1.4\n%%EOF\n"), "5", "25/11/2026")
	b.beginsVisit(sauCard, "1.014027").sees("đã chết")
}

func TestADossierThatNamesNobodyWarnsUntilItIsCorrected(t *testing.T) {
	t.Parallel()
	_, _, b := onlyOffice(t, firstWard)

	at := b.beginsVisit(hoaCard, "1.000656").confirms().enter().first(`(/vi/desk/dossiers/\w+)`)
	b.get(at + "/register").sees(namesNobody + ": Người chết")
	b.get(at+"/rectify").enter("form-deceased.name", "Trần Thị Sáu", "reason", "Theo tờ khai").sees()
	b.get(at+"/register").sees("Trần Thị Sáu", "Tờ khai chưa được nhập").lacks(anyWarning)

	b.beginsVisit(hoaCard, marriageCode).typesInto("form-husband.name")
	for _, ownMatter := range []string{statusCode, "1.014027", "1.004884", "1.013225"} {
		at := b.beginsVisit(hoaCard, ownMatter).enter("confirm", "store").first(`(/vi/desk/dossiers/\w+)`)
		b.get(at).omits(namesNobody)
	}
}

func TestTheCardsDataStayWithItsHolder(t *testing.T) {
	t.Parallel()
	p, _, b := onlyOffice(t, firstWard)

	b.beginsVisit(sauCard, statusCode).stores()
	b.beginsVisit(hoaCard, statusCode).enter("form-person.name", "Lê Văn Tư", "form-person.paper.number", "056060000111")
	b.stores()

	all := p.nodes[firstWard].roots()
	storedAnswersAre(t, all[0], "person.born", "1950-03-02", "person.sex", "female", "person.paper.issued", "2021-04-15")
	storedAnswersAre(t, all[1], "person", `{"name":"Lê Văn Tư","paper":{"kind":"number","number":"056060000111"}}`,
		"requester.name", "Lê Thị Hoa")

	b.get("/vi/desk/dossiers/" + all[0].Chain.String() + "/rectify")
	b.enter("name", "Võ Thị Bảy", "identity", "056170000222", "reason", "Quét nhầm thẻ").says("Tiếp nhận nhầm người")
	b.enter("name", "Trần Thị Sáo", "identity", sauNumber, "reason", "Theo thẻ").sees()
	storedAnswersAre(t, p.nodes[firstWard].roots()[0], "person.name", "Trần Thị Sáo", "person.born", "1950-03-02")
}

func TestTheFirstPayeeOfAPaperFormNeedsNoConfirmation(t *testing.T) {
	t.Parallel()
	p, _, b := onlyOffice(t, firstWard)
	p.staff("lan", firstWard)
	p.nodes[firstWard].officer(t, "lan")

	at := b.beginsVisit(sauCard, "1.014027").stores().first(`(/vi/desk/dossiers/\w+)`)
	pays := func(number string) *browser {
		b.get(at + "/rectify")
		return b.enter("form-payout.way", "account", "form-payout.number", number, "reason", "Theo tờ khai")
	}
	pays("123456789").sees("123456789").omits("Cần thêm một xác nhận")
	pays("987654321").sees("Cần thêm một xác nhận")
}

// withStatusCases lets documents, limit and fee of the certificate of marital status depend on an invented case.
func withStatusCases(p *province) {
	p.Annexes = slices.DeleteFunc(p.Annexes, func(a directory.Annex) bool { return a.Name == terms.Annex })
	p.Annexes = append(p.Annexes, directory.Annex{Name: terms.Annex, Body: []byte(`{"questions": [
		{"id": "divorced", "text": {"vi": "Đã ly hôn?", "en": "Divorced?"}}
	], "procedures": [{
		"procedure": "1.004873", "questions": ["divorced"], "documents": {"divorce": {"divorced": ["yes"]}},
		"from_form": {"divorced": [{"option": "no", "when": {"status": ["never"]}}]},
		"limits": [{"when": {"divorced": ["yes"]}, "limit": {"amount": 5, "unit": "working_day"}}],
		"fees": {"Lệ phí hộ tịch": {"divorced": ["yes"]}}
	}]}`)})
}

func TestTheCounterFollowsTheCase(t *testing.T) {
	t.Parallel()
	const unsure = "Hạn trả hoặc phí còn tùy"
	p, _, b := onlyOffice(t, firstWard)
	withStatusCases(p)

	b.beginsVisit(hoaCard, statusCode).holds("a-divorced", "").sees(unsure, "30/11/2026")
	b.enter("a-divorced", "no").omits(unsure).hasControls("has-divorce", 0).hasControls("pay-fee-0", 0)
	b.enter("a-divorced", "yes", "confirm", "store").says("02/12/2026").omits("Đã tiếp nhận")
	b.holds("has-divorce", "", "has-divorce-plain", "1").hasControls("pay-fee-0", 1)
	b.confirms().holds("has-divorce", "true").enter().sees("Đã tiếp nhận", "02/12/2026")

	b.beginsVisit(sauCard, statusCode).confirms("form-status", "never", "pay-fee-0", "8.000")
	b.hasControls("a-divorced", 0).enter().sees("Đã tiếp nhận", "30/11/2026")
	free := b.first(`(/vi/desk/dossiers/\w+)`)
	b.get(free).sees().get(free+"/charge").hasControls("fee-0", 0)

	for i, want := range []string{"yes", "no"} {
		s := p.nodes[firstWard].roots()[i]
		if got := s.Submission.Chosen["divorced"]; got != want {
			t.Errorf("case of %s = %q, want %q", s.Code, got, want)
		}
		if got := s.Bill.Total(); got != 0 {
			t.Errorf("bill of %s = %d, want 0", s.Code, got)
		}
	}
}

func TestADraftBringsItsCaseToTheCounter(t *testing.T) {
	t.Parallel()
	_, hai, b := onlyOffice(t, financeOffice)

	draft := hai.get("/vi/procedures/2.002041/start?a-company_change=address").fill("/start").first(`(/vi/drafts/\w+)`)
	saved := []byte(hai.get(draft + "/file").body)

	b.get(counterPath + "/draft")
	b.attach(*b.last(), "a.motcua", saved).holds("a-company_change", "address")
}

func TestTheCounterAsksWhereThePlotLies(t *testing.T) {
	t.Parallel()
	_, _, b := onlyOffice(t, firstWard)

	b.beginsVisit(hoaCard, "1.013831").sees("Xã, phường có thửa đất", "07/12/2026")
	b.enter("form-parcel.site.commune", "22736").says("21/12/2026")
}

func TestAMarriageCertificateIsNotPostedFromTheCounter(t *testing.T) {
	t.Parallel()
	p, _, b := onlyOffice(t, firstWard)

	b.beginsVisit(hoaCard, marriageCode).hasControls("return", 1).hasControls("return_at", 0)
	b.confirms().enter("return", "post").says("không trả theo cách đó").omits("Đã tiếp nhận")

	visit := counter.Visit{Procedure: marriageCode, Applicant: dossier.Applicant{Name: "Lê Thị Hoa"}}
	visit.Intake.ReturnBy = dossier.ByPost
	_, err := p.nodes[firstWard].Reception.Receive(t.Context(), p.Accounts["xa"], visit, "")
	if rule, ok := errors.AsType[*dossier.Rule](err); !ok || rule.Code != terms.RuleWay {
		t.Errorf("Receive = %v, want the rule %s", err, terms.RuleWay)
	}
}

func TestTheFormIsNoWayToAnotherPerson(t *testing.T) {
	t.Parallel()
	p, _, b := onlyOffice(t, firstWard)
	b.beginsVisit(sauCard, statusCode).stores()
	b.get("/vi/desk/dossiers/" + p.nodes[firstWard].roots()[0].Chain.String() + "/rectify")

	b.enter("form-person.name", "Đỗ Thị Hai", "form-person.paper.number", "056191000222", "reason", "Nhầm")
	b.says("Nếu là người khác").enter("form-person.name", "Trần Thị Sáo", "form-person.paper.number", sauNumber).sees()
	storedAnswersAre(t, p.nodes[firstWard].roots()[0], "person.name", "Trần Thị Sáo")
}
