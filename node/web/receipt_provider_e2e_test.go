//go:build e2e

package web

import (
	"regexp"
	"testing"

	"motcua/node/payment/receipt"
	"motcua/node/testkit/mock/einvoicemock"
	"motcua/node/testkit/printtest"
)

// paidWithProvider has an admin choose a provider, and take the fee of a dossier that was filed at another office.
// The clerk is left on the page of its receipts.
func paidWithProvider(t *testing.T, provider string) (p *province, payer, clerk *browser) {
	p = newProvince(t)
	p.admin("xa", commune)
	payer, clerk = p.nodes[island].registered(t, "hai.nguyen"), p.nodes[commune].officer(t, "xa")
	alias := fileCopies(t, payer)
	p.carry()
	clerk.get("/vi/desk/receipts/setup").sees("định dạng chưa được xác nhận", "Quyết định 1233")
	clerk.fill("/setup", "provider", "other", "tax_code", "0000000000", "address", "Khánh Hòa").says("Chọn một nơi")
	clerk.fill("/setup", "provider", provider).sees("Nơi cấp số biên lai").omits("Số biên lai tiếp theo")
	clerk.get("/vi/desk/submissions/" + alias).fill("/accept").link("/pay")
	clerk.fill("/pay", "means", "1").sees("mã thu", "đang chờ cấp số").omits("MA-THU")
	p.carry()
	return p, payer, clerk.get("/vi/desk/receipts/" + clerk.first(`/desk/receipts/(\w{64})`))
}

func TestAProviderNumbersAReceiptOnABadDay(t *testing.T) {
	p, payer, clerk := paidWithProvider(t, "vnpt")
	n, provider, page := p.nodes[commune], new(einvoicemock.Provider), clerk.path
	code := regexp.MustCompile(`(\w{4}-){3}\w{4}`).FindString(clerk.sees("chưa có tài khoản VNPT").text())
	guest, lookUp := n.browser(t), "/vi/receipts?code="+code
	n.Receipts.ConnectProvider(provider.Client(t, receipt.VNPT))
	provider.Cut(true)
	n.Receipts.Order(t.Context())
	clerk.get("/vi/desk").sees("Biên lai chờ cấp số: 1", "Không kết nối được VNPT")
	guest.get(lookUp).sees("đang chờ cấp số", "không phải nộp lại")
	printtest.Save(t, "advice-awaited.pdf", guest.link("/pdf").printed("không thay thế biên lai", "đang chờ cấp số"))

	provider.Cut(false)
	provider.Fail(einvoicemock.Refusing, einvoicemock.LostAnswer)
	must(t, n.Receipts.Order(t.Context()))
	guest.get(lookUp).sees("cơ quan thu cần xử lý").omits("ERR:3")
	clerk.get("/vi/desk").sees("bị từ chối").link("/desk/receipts").sees("Mở để xem lý do")
	clerk.get(page).sees("VNPT từ chối nội dung", "ERR:3").link("/retry")
	clerk.fill("/retry", "tax_code", "12").says("mã số thuế").fill("/retry", "tax_code", "", "payer", "Công ty <A&B>")
	n.Receipts.Order(t.Context())
	must(t, n.Receipts.Order(t.Context()))
	all := provider.Receipts()
	if len(all) != 1 || all[0].Payer != "Công ty <A&B>" {
		t.Fatalf("%+v", all)
	}
	const issued = "ký hiệu 26TBB, số 00000001"
	guest.get(lookUp).sees(issued, "bienlai.example.vn", all[0].Key)
	printtest.Save(t, "advice-roll.pdf", guest.link("/pdf?paper=80").printed("00000001"))
	payer.get("/vi/dossiers").link("/dossiers/H32").sees("xem phiếu báo thu")
	advice := []byte(payer.get(payer.first(`href="([^"]+)">Phiếu báo thu`)).body)
	printtest.Says(t, advice, issued, all[0].Key)
	printtest.Save(t, "advice.pdf", advice)
	clerk.get("/vi/desk/takings").sees("00000001").omits("Chưa có số")
	clerk.get("/vi/desk/list?q=00000001").sees("H32")

	clerk.get(page).link("/refund")
	clerk.fill("/refund", "payment", page[len(page)-64:], "reason", "Rút hồ sơ")
	clerk.get(page).sees("vẫn còn tại nhà cung cấp")
	clerk.link("/explain/").sees("không quy định hủy")
	clerk.fill(clerk.path).says("Nhập mục này")
	clerk.fill(clerk.path, "note", "Công văn số 12").sees("Công văn số 12").omits("vẫn còn tại")
	guest.get(lookUp).sees("Đã hủy khoản thu")
}

func TestAClerkTypesAndCorrectsAProvidersNumber(t *testing.T) {
	_, _, clerk := paidWithProvider(t, "typed")
	page := clerk.path
	clerk.get("/vi/desk").sees("chưa nhập số: 1").get(page).link("/number/")
	clerk.fill(clerk.path, "series", "26tbb", "number", "bảy").says("từ 1 đến")
	clerk.fill(clerk.path, "number", "7", "code", "AB12").sees("ký hiệu 26TBB, số 00000007", "mã AB12").link("/number/")
	clerk.fill(clerk.path, "number", "8").sees("số 00000008", "26TBB 00000007: ")
	clerk.get("/vi/desk").omits("chưa nhập số")
}
