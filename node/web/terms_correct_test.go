package web

import (
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"motcua/directory"
	"motcua/node/dossier/terms"
)

func TestAClerkCorrectsTheCaseOnTheRecord(t *testing.T) {
	t.Parallel()
	p, _, clerk := onlyOffice(t, fisheriesOffice)
	program := p.nodes[fisheriesOffice].apiClient(t)
	filed := program.call(t, "/dossiers", fishingLicence(`"fishing_again": "no"`), http.StatusCreated)
	at, letters := "/vi/desk/dossiers/"+filed.ID, "/vi/desk/letters/"+filed.ID

	clerk.get(at).sees("02/12/2026", "40.000").link(filed.ID + "/case")
	clerk.fill("/case", "reason", "Chọn nhầm").says("đang ghi đúng trường hợp này")
	clerk.fill("/case", "a-fishing_again", "yes").sees("Đã sửa trường hợp", "30/11/2026", "Chọn nhầm")
	clerk.sees("Thiếu giấy tờ bắt buộc: Đơn đề nghị cấp lại")
	if got := program.call(t, "/dossiers/"+filed.ID, "", 200).Bill.Total; got != 20_000 {
		t.Errorf("fee = %d, want 20000", got)
	}

	clerk.get(letters + "/receipt").sees("5 ngày làm việc")
	clerk.get(letters+"/rectified").sees("3 ngày làm việc", "Chọn nhầm")

	clerk.get(at).link(filed.ID+"/new_slip").fill("/new_slip", "reason", "Mất giấy hẹn")
	clerk.get(letters+"/receipt").sees("cấp lại lần 1", "tục: 3 ngày làm việc").omits("5 ngày làm việc")
}

func TestOnlyASignatoryGivesAnOverdueDossierALongerCase(t *testing.T) {
	t.Parallel()
	p, _, _ := onlyOffice(t, fisheriesOffice)
	n := p.nodes[fisheriesOffice]
	program := n.apiClient(t)
	at := "/dossiers/" + program.call(t, "/dossiers", fishingLicence(`"fishing_again": "yes"`), http.StatusCreated).ID

	p.later(6 * 24 * time.Hour)
	refusal := program.call(t, at+"/case", `{"case": {"fishing_again": "no"}, "reason": "Nhầm"}`, http.StatusConflict)
	if !strings.Contains(refusal.Detail, "signatory") {
		t.Errorf("refusal = %q, want it to name the signatory", refusal.Detail)
	}
	n.officer(t, "xa").get("/vi/desk"+at+"/case").fill("/case", "a-fishing_again", "no", "reason", "Nhầm").
		sees("Đã sửa trường hợp", "02/12/2026")
}

func TestAFormThatNamesAnotherPlaceWarnsUntilTheCaseFollows(t *testing.T) {
	t.Parallel()
	p, _, _ := onlyOffice(t, firstWard)
	program := p.nodes[firstWard].apiClient(t)
	const sale = `{"procedure": "1.013831", "channel": "in_person", "applicant": {"name": "Võ Biển"}}`
	at := "/dossiers/" + program.call(t, "/dossiers", sale, http.StatusCreated).ID

	is := func(due directory.Date, warned bool) {
		t.Helper()
		got := program.call(t, at, "", 200)
		if day := directory.DateOf(got.Due); day != due {
			t.Errorf("due = %s, want %s", day, due)
		}
		if slices.ContainsFunc(got.Warnings, func(w map[string]any) bool { return w["code"] == "other_case" }) != warned {
			t.Errorf("warnings = %v, want one of another case: %v", got.Warnings, warned)
		}
	}
	is("2026-12-07", false)

	program.call(t, at+"/rectify", `{"answers": {"parcel": {"site": {"commune": "22736"}}}, "reason": "Theo đơn"}`, 200)
	is("2026-12-07", true)

	program.call(t, at+"/case", `{"case": {}, "reason": "Đất ở Trường Sa"}`, 200)
	is("2026-12-21", false)
}

func TestALaterTableLeavesAnAcceptedDossierAlone(t *testing.T) {
	t.Parallel()
	p, _, clerk := onlyOffice(t, fisheriesOffice)
	program := p.nodes[fisheriesOffice].apiClient(t)
	filed := program.call(t, "/dossiers", fishingLicence(`"fishing_again": "yes"`), http.StatusCreated)

	p.Annexes = slices.DeleteFunc(p.Annexes, func(a directory.Annex) bool { return a.Name == terms.Annex })
	clerk.get("/vi/desk/dossiers/"+filed.ID).sees("30/11/2026", "20.000").omits("40.000")
	clerk.get("/vi/desk/slips/" + filed.Code).sees("3 ngày làm việc")
}

func TestEachPartOfABundleHasItsDueDate(t *testing.T) {
	t.Parallel()
	p, _, clerk := onlyOffice(t, firstWard)
	filed := p.nodes[firstWard].apiClient(t).call(t, "/dossiers", `{"procedure": "2.002622", "channel": "in_person",
		"applicant": {"name": "Võ Biển"}, "case": {"funeral_scheme": "insurance"}}`, http.StatusCreated)

	clerk.get("/vi/desk/slips/"+filed.Code).sees("9 ngày làm việc", "26/11/2026", "27/11/2026", "08/12/2026")

	const money = "Quyết định hỗ trợ chi phí mai táng"
	clerk.sees(money).get("/vi/desk/dossiers/"+filed.ID+"/case").fill("/case", "a-funeral_scheme", "none", "reason", "Bỏ")
	clerk.get("/vi/desk/letters/" + filed.ID + "/rectified").sees("2 ngày làm việc").omits(money)
}

func TestTheOfficeInChargeFollowsTheCorrectedCase(t *testing.T) {
	t.Parallel()
	p, _, department := onlyOffice(t, fisheriesOffice)
	p.addNodes(firstWard)
	atWard, inCharge := p.nodes[firstWard].apiClient(t), p.nodes[fisheriesOffice].apiClient(t)
	filed := atWard.call(t, "/dossiers", fishingLicence(""), http.StatusCreated)
	p.carry()
	part := department.get("/vi/desk/list?q=" + filed.Code).first(`/vi/desk(/dossiers/\w{64})`)

	for _, c := range []struct{ option, due string }{{"yes", "2026-11-30"}, {"no", "2026-12-02"}} {
		atWard.call(t, "/dossiers/"+filed.ID+"/case", `{"case": {"fishing_again": "`+c.option+`"}, "reason": "Nhầm"}`, 200)
		p.carry()
		if got := directory.DateOf(inCharge.call(t, part, "", 200).Due); string(got) != c.due {
			t.Errorf("after %q the department's part is due on %s, want %s", c.option, got, c.due)
		}
		department.get("/vi/desk" + part).sees("Đổi hạn theo trường hợp").omits("Hãy tính lại phí")
	}
}

func TestTheCasesOfALaterVersionLeaveAnEarlierOneAlone(t *testing.T) {
	t.Parallel()
	p, _, _ := onlyOffice(t, fisheriesOffice)
	n := p.nodes[fisheriesOffice]
	earlier, _ := p.full.Procedure("1.004359")
	later := earlier
	later.Version, later.Valid.From = 2, n.Today()
	p.full.Procedures = []directory.Procedure{later, earlier}
	p.Annexes[slices.IndexFunc(p.Annexes, func(a directory.Annex) bool { return a.Name == terms.Annex })].From = n.Today()

	reissue := terms.Situation{Day: n.Today(), Chosen: map[string]string{"fishing_again": "yes"}}
	if got := n.Routes.Terms(earlier, reissue).Procedure.Limit.Amount; got != 5 {
		t.Errorf("limit of the earlier version = %d, want 5", got)
	}
	if got := n.Routes.Terms(later, reissue).Procedure.Limit.Amount; got != 3 {
		t.Errorf("limit of the later version = %d, want 3", got)
	}
}
