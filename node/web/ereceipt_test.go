package web

import (
	"net/http"
	"regexp"
	"strings"
	"testing"

	"motcua/directory"
	"motcua/directory/catalogue/tariff"
	"motcua/node/signing/signer"
	"motcua/node/store"
	"motcua/node/store/ledger"
	"motcua/node/testkit/mock/trustmock"
	"motcua/node/testkit/officetest"
)

// TestMoneyFromTheTariffToTheTaxOffice: a dated rate with a reduction, its receipt for a payer at another portal and
// for one without an account, a replacement, the cash closed and taken over, and the summary delivered by hand.
func TestMoneyFromTheTariffToTheTaxOffice(t *testing.T) {
	t.Parallel()
	p := newProvince(t)
	p.Annexes = []directory.Annex{{Name: tariff.Annex, Body: []byte(`{
		"rates": [{"procedures": ["2.000635"], "channels": ["online"], "amount": 6000, "per": "copy", "basis": "Mẫu"}],
		"reliefs": [{"procedures": ["2.000635"], "id": "half", "percent": 50,
			"name": {"vi": "học sinh"}, "basis": "Mẫu"}]
	}`)}}
	p.staff("xa", commune)
	p.staff("quy", commune)
	p.putAccount(withRole(p.Accounts["xa"], directory.Grant{Office: commune, Role: directory.Admin}))
	hai, xa := p.nodes[island].registered(t, "hai.nguyen"), p.nodes[commune].officer(t, "xa")
	hai.get("/vi/procedures/"+copies).sees("(nộp trực tuyến)", "6.000", "8.000", "Giảm 50%: học sinh")
	alias := fileCopies(t, hai)
	p.carry()

	xa.get("/vi/desk").sees("Từ 01/01/2027").link("/desk/receipts").link("/setup")
	xa.fill("/setup", "tax_code", "12", "address", "Khánh Hòa").says("Mã số thuế có")
	xa.fill("/setup", "tax_code", "0000 000 000 001").says("Nhập số cuối cùng")
	xa.fill("/setup", "used", "0").sees("26TAA 00000001", "chưa ký số được")
	xa.get("/vi/desk/submissions/"+alias).sees("18.000").fill("/accept", "relief", "half").sees("9.000")
	xa.link("/charge").fill("/charge", "relief", "half", "reason", "Xem lại") // not twice
	xa.sees("Còn phải nộp: 9.000", "tự lập biên lai").fill("/pay", "means", "1").sees("26TAA 00000001", "học sinh")
	p.carry()

	hai.get("/vi/dossiers").link("/dossiers/H32")
	files := regexp.MustCompile(`href="([^"]+)">(?:Biên lai|Tệp ký số) \(`).FindAllStringSubmatch(hai.body, -1)
	hai.get(files[1][1]).stuck(http.StatusConflict, "đang chờ ký số")
	ca := trustmock.NewAuthority(trustmock.ECDSA(), p.clock)
	p.nodes[commune].Signing.Connect(ca.Program(ca.Issue("UBND", officialsRSA()).Slot(signer.Office)))
	officetest.Trust(t, &p.nodes[commune].Signing, ca)
	holds := func(b *browser, path, want, name string) {
		t.Helper()
		if b.get(path); !strings.Contains(b.body, want) ||
			!strings.Contains(b.header.Get("Content-Disposition"), name) {
			t.Errorf("%s lacks %q: %v %.200s", path, want, b.header, b.body)
		}
	}
	holds(hai, files[0][1], "%PDF", "26TAA-00000001.pdf")
	holds(hai, files[1][1], "<MST>0000000000-001</MST>", "26TAA-00000001.xml")

	payment := regexp.MustCompile(`/desk/receipts/(\w{64})`).FindStringSubmatch(xa.body)[1]
	code := regexp.MustCompile(`(\w{4}-){3}\w{4}`).FindString(xa.get("/vi/desk/receipts/" + payment).text())
	xa.link("/replace").fill("/replace", "payer", "Công ty <A&B>").says("lý do")
	xa.fill("/replace", "reason", "Sai người nộp").sees("26TAA 00000002", "Đã nộp đủ")
	guest := p.nodes[commune].browser(t)
	guest.get("/vi/receipts?code=" + payment).says("không có biên lai")
	guest.get("/vi/receipts?code="+strings.ToLower(code)).sees("Đã hủy", "thay thế bằng biên lai 26TAA 00000002")
	holds(guest, "/vi/receipts/"+code+"/pdf?paper=80", "%PDF", ".pdf")

	xa.get("/vi/desk").link("/desk/cash").fill("/cash", "counted", "8.000", "to", "Thủ quỹ").says("không khớp")
	if to := xa.form("/cash").values.Get("to"); to != "Thủ quỹ" {
		t.Errorf("recipient after a refusal = %q", to)
	}
	closing := xa.fill("/cash", "counted", "", "note-5000", "1", "note-2000", "2").sees("Chín nghìn đồng").path
	p.nodes[commune].officer(t, "quy").get(closing).fill(closing, "counted", "9000").sees("Đã xác nhận nhận tiền")
	holds(xa, closing+"/pdf", "%PDF", ".pdf")
	summary := xa.get("/vi/desk/receipts").sees("Công ty <A&B>").link("/summaries/").path
	holds(xa, summary+"/xml", "<GTrinh>Sai người nộp</GTrinh>", ".xml")
	holds(xa, summary+"/xlsx", "xl/workbook.xml", ".xlsx")
	xa.get(summary).sees("tự nộp, rồi nhập mã").omits("hệ thống gửi lại")
	xa.fill(summary, "reference", "TB-7").sees("mã TB-7")

	alias = fileCopies(t, hai)
	p.carry()
	xa.get("/vi/desk/submissions/" + alias).fill("/accept").link("/pay")
	xa.fill("/pay", "means", "2", "series", "26TBB", "number", "7").link("/pdf?number=7")
	if !strings.Contains(xa.path, "/paid") || !strings.HasPrefix(xa.body, "%PDF") {
		t.Errorf("a receipt made elsewhere leads to %s, status %d", xa.path, xa.status)
	}
}

func TestMoneyOfSeveralPeopleInOneCommitGetsNumbersInARow(t *testing.T) {
	t.Parallel()
	p, b := atCounter(t)
	must(t, p.nodes[commune].Till.SetIssuerAs(t.Context(), "test", officetest.Issuer(), new(uint32(40))))
	b.link("/counter/copies").enter("p1-name", "Lê Hai", "p1-pages", "3", "p1-copies", "2",
		"p2-name", "Lê Ba", "p2-pages", "1", "p2-copies", "4", "p2-transfer", "true").enter()
	b.get("/vi/desk/receipts").sees("26TAA 00000041", "26TAA 00000042", "tiếp theo 26TAA 00000043", "chuyển khoản")
}

func TestACashierReleasesWhatTheTaxOfficeLacksAfterALoss(t *testing.T) {
	t.Parallel()
	p, b := atCounter(t)
	n := p.nodes[commune]
	must(t, n.Till.SetIssuerAs(t.Context(), "test", officetest.Issuer(), new(uint32(40))))
	b.link("/counter/copies").enter("p1-name", "Lê Hai", "p1-pages", "3", "p1-copies", "2",
		"p2-name", "Lê Ba", "p2-pages", "1", "p2-copies", "4").enter()
	must(t, n.Office.Store.Update(t.Context(), func(tx *store.Tx) error { return ledger.SetRestored(tx, p.clock()) }))

	held := b.get("/vi/desk/receipts").fill("/receipts").sees("Bảng tổng hợp tạm giữ").link("/summaries/").path
	b.get(held+"/xml").stuck(http.StatusConflict, "không có tệp để nộp")
	b.get(held).fill(held, "missing-26TAA-42-0", "true").says("Nhập mã tiếp nhận")
	b.fill(held, "reference", "TB-7").sees("Đã báo cáo trước", "mã TB-7")

	all := officetest.MustOf(n.Reporter.Reports(p.Accounts["xa"], directory.DateOf(p.clock())))
	if len(all) != 2 {
		t.Fatalf("summaries = %d, want 2", len(all))
	}
	if lines := all[1].Summary.Lines; len(lines) != 1 || lines[0].Ref.Number != 42 {
		t.Errorf("lines to send = %+v, want receipt 42", lines)
	}
	if all[1].Status != "" {
		t.Errorf("status of the rest = %q, want none", all[1].Status)
	}
}
