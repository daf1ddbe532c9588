package web

import (
	"strings"
	"testing"
	"time"

	"motcua/directory"
	"motcua/directory/catalogue/tariff"
)

const (
	diedInTime, diedEarlier = "24/11/2026", "01/11/2026"
	setFeeAgain             = "Hãy xác định lại phí"
)

// registersDeath returns the page of a dossier at the desk. A late registration costs 8,000 đồng.
func registersDeath(t *testing.T, day string) (p *province, clerk *browser, page string) {
	const rate = `"rates": [{"procedures": ["1.000656"], "amount": 8000, "basis": "NQ"}]`
	rates := strings.Replace(string(tariff.Builtin()), `"rates": []`, rate, 1)
	p, _, clerk = onlyOffice(t, firstWard, directory.Annex{Name: tariff.Annex, Body: []byte(rates)})
	return p, clerk, clerk.takesWhole(1, "1.000656", "form-death.day", day)
}

func (b *browser) corrects(page string, typed ...string) *browser {
	b.t.Helper()
	return b.get(page + "/rectify").enter(append(typed, "reason", "Gõ nhầm")...).sees("Đã đính chính").get(page)
}

func (b *browser) takesCash(page string) *browser {
	b.t.Helper()
	return b.get(page+"/pay").fill("/pay", "means", "1", "series", "AA/26P", "number", "7").sees("Đã nộp đủ")
}

func TestACorrectedAnswerIsPricedAgain(t *testing.T) {
	t.Parallel()
	p, clerk, page := registersDeath(t, diedInTime)
	clerk.corrects(page, "form-death.day", diedEarlier).sees("Còn phải nộp 8.000").omits(setFeeAgain)
	clerk.get("/vi/desk/cash").sees("Còn phải thu 8.000")

	clerk.takesCash(page).get("/vi/desk/cash").omits("Còn phải thu")

	p.later(24 * time.Hour) // the payment is among the takings of another day
	clerk = p.nodes[firstWard].officer(t, "xa")
	clerk.corrects(page, "form-death.day", diedInTime).sees("Đã thu thừa 8.000").omits("Đã nộp đủ").omits(setFeeAgain)
	clerk.get("/vi/desk/cash").sees("Đã thu thừa 8.000")
	clerk.get("/vi/desk/money").sees("Đã thu thừa 8.000")
}

func TestAFeeThatWasSetByHandStaysWithAWarning(t *testing.T) {
	t.Parallel()
	p, clerk, page := registersDeath(t, diedEarlier)
	clerk.get(page+"/charge").fill("/charge", "fee-0", "5.000", "reason", "Giảm theo quyết định").sees()
	clerk.takesCash(page).corrects(page, "address", "Xóm Cồn").sees("Đã nộp đủ").omits(setFeeAgain)

	clerk.corrects(page, "form-death.day", diedInTime).sees(setFeeAgain).omits("Đã nộp đủ")
	billsAre(t, p.nodes[firstWard], [2]uint64{5000, 5000})

	clerk.get(page+"/charge").fill("/charge", "fee-0", "", "reason", "Đúng hạn").sees()
	clerk.get(page).sees("Đã thu thừa 5.000").omits(setFeeAgain)
}

func TestAReliefOnProofIsDoubtedForAnotherPerson(t *testing.T) {
	t.Parallel()
	_, clerk, page := registersDeath(t, diedEarlier)
	clerk.get(page+"/charge").fill("/charge", "relief", "poor").sees("Không phải nộp")

	clerk.corrects(page, "form-death.day", diedInTime).sees("Không phải nộp")
	clerk.corrects(page, "form-death.day", diedEarlier).sees("Không phải nộp").omits(setFeeAgain)
	clerk.corrects(page, "identity", numberOf(2)).sees(setFeeAgain)
}

func TestTheApplicantIsToldThatTheResultWaitsForTheFee(t *testing.T) {
	t.Parallel()
	const code, waits = "H32.22327-261125-0001", "Kết quả chỉ được mở và trả sau khi nộp đủ"
	p, desk, citizen := owingProvince(t)
	page := desk.get("/vi/desk/list?view=all").link("/dossiers/").path
	desk.link("/step").fill("/step").sees()
	desk.attach(desk.get(page+"/decide").form("/decide"), "bản sao.pdf", pdf, "outcome", "approved").sees()
	if desk.get("/vi/desk/by-hand"); strings.Contains(desk.body, `name="all"`) {
		desk.enter("all", "shown").sees()
	}
	p.carry()

	citizen.get("/vi/dossiers/"+code).sees("Đã có kết quả", waits, "24.000").omits("bản sao.pdf")
	citizen.get("/vi/results").sees(waits).omits("bản sao.pdf")
	citizen.get("/vi/track").fill("/track", "code", code, "last", "3456").sees("lệ phí chưa nộp").omits("24.000")

	desk.get(page+"/pay").fill("/pay", "means", "1").sees("Đã nộp đủ")
	p.carry()
	citizen.get("/vi/dossiers/" + code).sees("bản sao.pdf").omits(waits)
	citizen.get("/vi/track").fill("/track", "code", code, "last", "3456").omits("lệ phí chưa nộp")
}
