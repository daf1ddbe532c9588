package web

import (
	"encoding/json"
	"slices"
	"strings"
	"sync"
	"testing"

	"motcua/directory"
	"motcua/node/dossier/form"
	"motcua/node/testkit/formtest"
	"motcua/node/web/pages/payment"
)

// Procedures whose official forms are tried.
const (
	birthCode, marriageCode, statusCode    = "1.001193", "1.000894", "1.004873"
	businessCode, allowanceCode, firstLand = "1.001612", "1.001776", "1.013978"
)

// An old card of a commune that has become part of a ward.
const hoaCard = "056190000456||Lê Thị Hoa|07051990|Nữ|12 Trần Phú, Lộc Thọ, Nha Trang, Khánh Hòa|15042021"

// withOfficialForms are the procedures of the tests' province, with the forms that they have since 2025.
var withOfficialForms = sync.OnceValue(func() []directory.Procedure {
	forms, all := map[string]json.RawMessage{}, slices.Clone(allProcedures())
	for _, p := range procedures2025() {
		forms[p.Code] = p.Form
	}
	for i, p := range all {
		if forms[p.Code] != nil {
			all[i].Form = forms[p.Code]
		}
		if p.Code == businessCode || p.Code == firstLand {
			birth := all[slices.IndexFunc(all, func(p directory.Procedure) bool { return p.Code == birthCode })]
			all[i].Level, all[i].Office, all[i].Route, all[i].Limit = birth.Level, birth.Office, birth.Route, birth.Limit
		}
	}
	return all
})

func officialProvince(t *testing.T) (*province, *node) {
	p := newProvince(t)
	p.full.Procedures = withOfficialForms()
	p.staff("xa", commune)
	return p, p.nodes[commune]
}

// sampleOf are believable answers to the form of a procedure, as names and values in turn.
func (p *province) sampleOf(code, prefix string) (typed []string) {
	procedure, _ := p.full.Procedure(code)
	f, err := form.Compile(procedure.Form)
	must(p.t, err)
	for id, values := range formtest.Sample(f) {
		typed = append(typed, prefix+id, strings.Join(values, ","))
	}
	return typed
}

func (b *browser) opensForm(code string) *browser {
	b.t.Helper()
	return b.get("/vi/procedures/"+code+"/start").fill("/start", "office", string(commune)).link("/form")
}

func (n *node) answersOf(i int) string { return string(n.roots()[i].Submission.Answers) }

func TestHalfAFormWithRowsIsSavedAndItsFaultsAreLinked(t *testing.T) {
	t.Parallel()
	_, n := officialProvince(t)
	hai := n.registered(t, "hai.nguyen").opensForm(businessCode).sees("Căn cứ:", "Người ký:", "điền sẵn")
	at := hai.path
	// The fourth digit of his number is odd.
	hai.holds("owner.name", "Nguyễn Văn Hải", "owner.identity", haiNumber, "owner.sex", "female", "owner.born", "")
	hai.fill("/form", "owner.name", "NGUYỄN VĂN HẢI", "lines.1.name", "Bán phở", "capital", "nhiều", "_add", "lines")
	hai.sees().omits("Có nội dung cần sửa").holds("lines.1.name", "Bán phở", "capital", "nhiều")
	hai.fill("/form", "lines.2.name", "Bán cà phê", "_add", "lines")
	hai.fill("/form", "lines.1._drop", "true", "lines.3.name", "Giữ xe", "lines.3.code", "x", "_later", "true")
	hai.says("dòng 2").holds("lines.1.name", "Bán cà phê", "lines.2.code", "x", "lines.3.name", "")
	if !slices.Contains(hai.links, "#f-lines.2.code") || !strings.Contains(hai.body, `id="f-lines.2.code"`) {
		t.Errorf("the fault does not lead to its cell: %v", hai.links)
	}
	hai.fill("/form", "lines.2.code", "5221", "capital", "50.000.000", "_later", "true").sees("Đã lưu")
	hai.get(at).holds("owner.name", "NGUYỄN VĂN HẢI", "lines.2.name", "Giữ xe", "capital", "50000000")
}

func TestRowsOutliveASession(t *testing.T) {
	t.Parallel()
	_, n := officialProvince(t)
	hai := n.registered(t, "hai").opensForm(businessCode).loseSession()
	hai.fill("/form", "lines.1.name", "Phở", "lines.1._drop", "true", "lines.2.name", "Bún", "lines.3.name", "Chè")
	hai.signInAs("hai").holds("lines.1._drop", "true", "lines.2.name", "Bún", "lines.3.name", "Chè")
}

func TestTwoWindowsMergeRowsAndGroups(t *testing.T) {
	t.Parallel()
	_, n := officialProvince(t)
	hai := n.registered(t, "hai.nguyen").opensForm(businessCode)
	at := hai.path
	hai.fill("/form", "lines.1.name", "Bán phở", "lines.2.name", "Giữ xe", "_later", "true").get(at)
	first, second := hai.form("/form"), hai.get(at).form("/form")
	hai.send(first, "", nil, "lines.2._drop", "true", "_later", "true").sees("Đã lưu")
	hai.send(second, "", nil, "business.name", "Phở Hải").says().holds("business.name", "Phở Hải", "lines.2.name", "")
}

func TestASupplementOpensAPlaceAndWhatIsCopiedFromIt(t *testing.T) {
	t.Parallel()
	p, n := officialProvince(t)
	hai := n.registered(t, "hai.nguyen").opensForm(birthCode)
	hai.fill("/form", p.sampleOf(birthCode, "")...).sees("Đã lưu").fill("/papers", "continue", "true")
	hai.sees("Người mẹ", "tháng", "tỉnh Khánh Hòa").fill("/submit").sees("Đã nộp hồ sơ")
	alias := strings.TrimPrefix(hai.path, "/vi/submissions/")
	p.carry()
	xa := n.officer(t, "xa").get("/vi/desk/submissions/" + alias).fill("/accept")
	xa.link("/ask").fill("/ask", "answer-mother.residence", "Thiếu số nhà").sees("Nơi cư trú (Người yêu cầu)")
	xa.link("/letters/").get(strings.Replace(xa.path, "/receipt", "/ask", 1)).sees("Nơi cư trú (Người mẹ)")
	p.carry()

	hai.get("/vi/dossiers/" + firstCode).fill("/reply").link("/form").sees("Thiếu số nhà")
	for name := range hai.form("/form").values {
		if strings.Contains(name, ".") && !strings.HasPrefix(name, "requester.residence.") {
			t.Errorf("%s can be changed", name)
		}
	}
	hai.fill("/form", "requester.residence.street", "7 Yersin", "child.name", "Tên Khác").sees("Đã lưu")
	hai.link("/check").sees("7 Yersin, ").omits("Chưa bổ sung").fill("/submit").sees("Đã gửi")
	p.carry()
	if got := n.answersOf(0); strings.Count(got, "7 Yersin") != 2 || strings.Contains(got, "Tên Khác") {
		t.Errorf("the answers are %s", got)
	}
}

func TestTheDeskTakesASupplementOfRows(t *testing.T) {
	t.Parallel()
	p, n := officialProvince(t)
	xa := n.officer(t, "xa").link("/desk/counter").enter("identity", hoaCard, "q", businessCode)
	xa.enter(p.sampleOf(businessCode, payment.FormPrefix)...).stores().link("/desk/dossiers/")
	xa.link("/ask").fill("/ask", "answer-lines", "Thiếu ngành").link("/complete").sees("Thiếu ngành")
	xa.fill("/complete", "lines.1.name", "Bán phở", "_add", "lines").sees("Dòng 3").holds("lines.1.name", "Bán phở")
	xa.fill("/complete", "lines.3.name", "Giữ xe").sees("Đã ghi nhận bổ sung", "Bán phở", "3. ", "Giữ xe")
}

// stores confirms what the counter shows until it has stored the dossier.
func (b *browser) stores() *browser {
	b.t.Helper()
	for i := 0; i < 3 && !strings.Contains(b.path, "done="); i++ {
		b.enter("waived", "true", "confirm", "store")
	}
	return b.sees("Đã tiếp nhận")
}

func TestTheCardFillsTheFormAtTheCounter(t *testing.T) {
	t.Parallel()
	_, n := officialProvince(t)
	xa := n.officer(t, "xa").link("/desk/counter").enter("identity", hoaCard).enter("q", marriageCode)
	xa.holds("form-wife.name", "Lê Thị Hoa", "form-wife.born", "07/05/1990", "form-wife.paper.kind", "citizen_card",
		"form-wife.paper.number", "056190000456", "form-wife.paper.issued", "15/04/2021", "form-husband.name", "",
		"form-wife.residence.street", "12 Trần Phú", "form-wife.residence.commune", "Phường Nha Trang, tỉnh Khánh Hòa")
	xa.stores()
	const ofCard = `{"wife":{"born":"1990-05-07","name":"Lê Thị Hoa","nationality":{"code":"VNM","name":"Việt Nam"},` +
		`"paper":{"issued":"2021-04-15","kind":"citizen_card","number":"056190000456"}}}`
	if got := n.answersOf(0); got != ofCard {
		t.Errorf("answers of a folded form = %s, want %s", got, ofCard)
	}

	xa.get(counterPath).enter("identity", hoaCard, "q", statusCode).enter("form-person.name", "Lê Thị Hòa", "look", "1")
	xa.enter("identity", sauCard).holds("form-requester.name", "Trần Thị Sáu", "form-person.born", "",
		"form-person.name", "Lê Thị Hòa", "form-requester.residence.commune", "")
	xa.enter("form-person.name", "Trần Thị Sáu").holds("form-person.born", "02/03/1950")
	xa.enter("form-person.ethnicity", "raglai").omits("Đã tiếp nhận").stores()
	if got := n.answersOf(1); !strings.Contains(got, `"born":"1950-03-02"`) || strings.Contains(got, "declaration") {
		t.Errorf("the answers are %s", got)
	}
	xa.link("/desk/dossiers/").sees("Thẻ căn cước công dân số 056150000777, cấp ngày 15/04/2021")

	xa.get(counterPath).enter("identity", haiCard, "for", "another").enter("filer-identity", hoaCard)
	xa.enter("q", birthCode)
	xa.holds("form-requester.name", "Lê Thị Hoa", "form-requester.residence.street", "12 Trần Phú", "form-child.name", "")
}

func TestALifeEventAsksSharedGroupsOnce(t *testing.T) {
	t.Parallel()
	p, n := officialProvince(t)
	p.Annexes = []directory.Annex{{Name: "guides", Body: []byte(`{"events": [{
		"id": "death", "name": {"vi": "Có người thân qua đời", "en": "A death"}, "steps": [
			{"procedure": "1.000656"}, {"procedure": "2.000635", "fixed": {"record": "death"}}, {"procedure": "1.001731"}
		], "same": [
			["requester"], ["deceased", "2.000635/person"], ["deceased.name", "2.000635/person.name"], ["death"],
			["declaration"]
		]}]}`)}}
	hai := n.registered(t, "hai.nguyen")
	hai.get("/vi/life/death/start")
	for _, id := range []string{"requester.name", "deceased.residence.commune", "death.day"} {
		if got := strings.Count(hai.body, "-"+id+`" name=`); got != 1 {
			t.Errorf("%s is asked %d times", id, got)
		}
	}
	hai.omits("cam đoan").holds("1_000656-requester.name", "Nguyễn Văn Hải").enter(p.sampleOf("1.000656", "1_000656-")...)
	drafts := slices.DeleteFunc(slices.Clone(hai.links), func(l string) bool { return !strings.Contains(l, "/drafts/") })
	if len(drafts) != 3 {
		t.Fatalf("the drafts are %v: %s", drafts, hai.text())
	}
	name := hai.get(drafts[0] + "/form").form("/form").values.Get("deceased.name")
	hai.get(drafts[1]+"/form").holds("person.name", name, "record", "death")
	hai.get(drafts[2]+"/form").holds("deceased.name", name, "requester.relation", "spouse")
}
