package api

import (
	"fmt"
	"strings"
	"testing"

	"motcua/directory"
	"motcua/node/base/codelist"
	ot "motcua/node/testkit/officetest"
)

func onPaper(procedure, answers string) string {
	return fmt.Sprintf(`{"procedure": %q, "channel": "in_person", "applicant": {"name": "Nguyễn Thị Hồng"},
		"answers": %s}`, procedure, answers)
}

func TestAnEntryIsGivenByCodeNameOrObject(t *testing.T) {
	g := newProgram(ot.NewProvince(t).WithOfficialForms(), ot.Commune)
	for _, entry := range []string{
		`"22333"`, `"bac nha trang"`, `"P. Vĩnh Hải, TP Nha Trang"`, `{"code": "22333"}`, `{"name": "Bắc Nha Trang"}`,
		`{"code": "22333", "name": "Phường Bắc Nha Trang, tỉnh Khánh Hòa"}`,
	} {
		id := g.post("/dossiers", onPaper(ot.HouseholdBusiness, `{"seat": {"site": {"commune": `+entry+`}}}`)).is(201)
		g.get("/dossiers/"+id.at("id")).is(200, "answers.seat.site.commune.code", "22333",
			"answers.seat.site.commune.name", "Phường Bắc Nha Trang, tỉnh Khánh Hòa")
	}
}

func TestAWrongAnswerIsNamedByItsPath(t *testing.T) {
	g := newProgram(ot.NewProvince(t).WithOfficialForms(), ot.Commune)
	for _, c := range []struct{ answers, pointer, says string }{
		{`{"user": "An"}`, "/user", "type object"},
		{`{"user.name": "An"}`, "/user.name", "no question"},
		{`{"user": {"a/b": 1}}`, "/user/a~1b", "no question"},
		{`{"parcel": {"site": {"commune": "Tân An"}}}`, "/parcel/site/commune", "Did you mean"},
		{`{"parcel": {"site": {"commune": 22333}}}`, "/parcel/site/commune", "type string"},
		{`{"parcel": {"site": {"commune": {"id": "1"}}}}`, "/parcel/site/commune/id", "no question"},
		{`{"parcel": {"site": {"commune": {"code": "22333", "name": "Nha Trang"}}}}`, "/parcel/site/commune", "one entry"},
		{`{"requests": "other"}`, "/requests", "type array"},
		{`{"requests": ["other", "nothing"]}`, "/requests/1", "one of"},
		{`{"request_other": "x"}`, "/request_other", "does not ask"},
		{`{"attached": ["a"]}`, "/attached/0", "type object"},
		{`{"attached": [` + strings.Repeat(`{"name": "a"},`, 50) + `{}]}`, "/attached", "at most"},
		{`{"has_annexes": true, "co_users": [{}, {"born": "hôm qua"}]}`, "/co_users/1/born", "row 2: Enter"},
	} {
		r := g.post("/dossiers", onPaper(ot.FirstLandTitle, c.answers)).is(400, "errors.0.pointer", "/answers"+c.pointer)
		if !strings.Contains(r.at("errors.0.detail"), c.says) {
			t.Errorf("%s: %s, want %q", c.answers, r.Body, c.says)
		}
	}
	whole := strings.Replace(onPaper(ot.Birth, `{}`), "in_person", "assisted", 1)
	g.post("/dossiers", whole).is(400, "errors.0.pointer", "/answers/requester/name")
}

func TestAnswersToAnEarlierFormAreToldTheVersionInForce(t *testing.T) {
	p := ot.NewProvince(t).WithOfficialForms()
	p.Version = 2
	for i := range p.Procedures {
		p.Procedures[i].Version, p.Procedures[i].Valid.From = 2, "2026-01-05"
	}
	r := newProgram(p, ot.Commune).post("/dossiers", onPaper(ot.Birth, `{"child_name": "Nguyễn Văn B"}`))
	r.is(400, "errors.0.pointer", "/answers/child_name")
	if want := "version 2 of the procedure holds since 2026-01-05"; !strings.Contains(r.at("detail"), want) {
		t.Errorf("%s, want %q", r.Body, want)
	}
}

func TestASupplementChangesNestedAnswersAndReplacesRows(t *testing.T) {
	g := newProgram(ot.NewProvince(t).WithOfficialForms(), ot.Commune)
	at := "/dossiers/" + g.post("/dossiers", onPaper(ot.HouseholdBusiness, `{"capital": 5000000,
		"owner": {"name": "Nguyễn Thị Hòng", "sex": "female"},
		"lines": [{"name": "Bán phở", "main": true, "code": "5610"}, {"name": "Bán nước"}]}`)).is(201).at("id")
	g.post(at+"/ask", `{"wants": [{"field": "owner.name", "reason": "sai"}, {"field": "lines", "reason": "sai"}]}`).is(200)
	g.post(at+"/complete", `{"answers": {"owner": {"sex": "male"}}}`).is(400, "errors.0.pointer", "/answers/owner/sex")
	g.post(at+"/complete", `{"answers": {"lines": [{"name": "Bán bún", "main": true, "code": "x"}]}}`).
		is(400, "errors.0.pointer", "/answers/lines/0/code")
	g.post(at+"/complete", `{"answers": {"owner": {"name": "Nguyễn Thị Hồng"},
		"lines": [{"name": "Bán bún", "main": true, "code": "5610"}]}}`).is(200)
	g.get(at).is(200, "answers.owner.name", "Nguyễn Thị Hồng", "answers.owner.sex", "female",
		"answers.lines.0.name", "Bán bún", "answers.lines.1", "", "answers.capital", "5000000")
}

func TestSharedListsAreReadSearchedAndFollowTheAnnex(t *testing.T) {
	p := ot.NewProvince(t).WithOfficialForms()
	g := newProgram(p, ot.Commune)
	g.get("/lists").is(200, "items.1.name", "communes", "items.1.total", "3321")
	g.get("/lists/wards").is(404)
	next := g.get("/lists/provinces?limit=33").is(200, "items.0.name.vi", "Thành phố Hà Nội").at("next_cursor")
	g.get("/lists/provinces?cursor="+next).is(200, "items.0.code", "96", "items.1", "", "next_cursor", "")
	g.get("/lists/provinces?cursor=x").is(400)
	g.get("/lists/provinces?q=ninh+thuan").
		is(200, "items.0.code", "56", "items.0.former", "Tỉnh Ninh Thuận", "items.0.exact", "true")

	p.Annexes = []directory.Annex{{Name: codelist.Annex, From: g.node.Today().AddDays(1), Body: []byte(`{"changes": [
		{"list": "communes", "code": "99001", "name": {"vi": "Xã Hòn Chồng"}, "province": "56", "source": "NQ 1"},
		{"list": "communes", "code": "22333", "ended": true, "became": ["99001"], "source": "NQ 1"}]}`)}}
	in := func(code string) reply {
		return g.post("/dossiers", onPaper(ot.HouseholdBusiness, `{"seat": {"site": {"commune": "`+code+`"}}}`))
	}
	in("99001").is(400)
	earlier := in("22333").is(201).at("id")
	p.Now = p.Now.AddDate(0, 0, 1)
	in("99001").is(201)
	in("22333").is(400)
	g.get("/lists/communes?q=bac+nha+trang").is(200, "items.0.code", "99001")
	g.get("/dossiers/"+earlier).is(200, "answers.seat.site.commune.code", "22333")
}
