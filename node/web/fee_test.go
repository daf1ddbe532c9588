package web

import (
	"bytes"
	"maps"
	"net/http"
	"net/url"
	"regexp"
	"strings"
	"testing"

	"motcua/directory"
	"motcua/directory/catalogue/spreadsheet"
	"motcua/node/web/site"
)

const copies = "2.000635" // extracts of the civil register: 8.000 đồng each

// fileCopies hands in a request for copies at one's own commune and returns the submission code.
func fileCopies(t *testing.T, b *browser) string {
	t.Helper()
	b.get("/vi/procedures/"+copies+"/start").fill("/start", "office",
		"H32.22327").sees("Các phần cần hoàn thành").link("/form")
	f := b.form("/form")
	typed := []string{}
	for name := range f.values {
		if name != "once" {
			typed = append(typed, name, "10")
		}
	}
	for _, m := range dates.FindAllStringSubmatch(b.body, -1) {
		typed = append(typed, m[1], "27/07/1968")
	}
	for name, first := range firstOptions(b.body) {
		typed = append(typed, name, first)
	}
	b.fill("/form", append(typed, "copies", "3")...).sees("Đã lưu")
	b.get(strings.TrimSuffix(b.path, "/papers")+"/check").fill("/submit").sees("Đã nộp hồ sơ",
		"Thủ tục này có thu phí, lệ phí")
	return regexp.MustCompile(`[0-9A-Z]{4}-[0-9A-Z]{4}-[0-9A-Z]{4}`).FindString(b.text())
}

// TestAFeeIsPaidThroughThePages: set, paid by transfer and in cash, taken back, on the slip and in the day's book; the
// result waits for it.
func TestAFeeIsPaidThroughThePages(t *testing.T) {
	t.Parallel()
	p := newProvince(t)
	p.staff("xa", commune)
	p.putAccount(withRole(p.Accounts["xa"], directory.Grant{Office: commune, Role: directory.Admin}))
	hai := p.nodes[island].registered(t, "hai.nguyen")
	alias := fileCopies(t, hai)
	p.carry()
	xa := p.nodes[commune].officer(t, "xa")
	xa.get("/vi/desk/settings").link("/fee-account").sees("Tài khoản thu phí").fill("/fee-account", "bank", "970436",
		"number", "12", "holder", "UBND phường Vĩnh Hòa").says("Số tài khoản có từ 4")
	xa.fill("/fee-account", "number", "0123 456 789").sees("Đã lưu tài khoản thu phí")
	xa.get("/vi/desk/submissions/"+alias).sees("mức phí 24.000").hasControls("fee-0", 0)
	dossier := xa.fill("/accept").sees("H32.22327-261125-0001", "Còn phải nộp 24.000").path
	xa.link("/charge").sees("Xác định số tiền phải nộp", "Phí cấp bản sao", "Mức trong danh mục: 8.000")
	xa.fill("/charge", "fee-0", "hai tư nghìn").says("Nhập số tiền bằng chữ số")
	xa.fill("/charge", "fee-0", "").says("Nhập số tiền phải nộp, hoặc ghi lý do miễn, giảm")
	xa.fill("/charge", "fee-0", "24.000").sees("Đã lưu số tiền phải nộp", "Còn phải nộp: 24.000")
	p.carry()
	hai.get("/vi/dossiers").link("/dossiers/H32").sees("Còn phải nộp 24.000", "Nộp bằng chuyển khoản", "Vietcombank",
		"0123456789", "HS223272611250001ZCM")

	xa.fill("/pay", "number", "7", "amount", "30.000", "means", "1", "series", "AA/26P").says("không quá số còn phải nộp")
	xa.fill("/pay", "number", "", "amount", "8.000").says("Nhập ký hiệu và số biên lai")
	pay := xa.form("/pay")
	xa.send(pay, "", nil, "number", "0000007", "amount", "8 000", "means", "2").sees("Đã ghi nhận khoản thu",
		"Còn phải nộp 16.000", "biên lai AA/26P 0000007")
	if xa.send(pay, "", nil).sees("Còn phải nộp 16.000"); strings.Count(xa.text(), "Thu phí, lệ phí: 8.000") != 1 {
		t.Errorf("paid twice with one form: %s", xa.text())
	}
	corrected := pay
	corrected.values = maps.Clone(pay.values)
	corrected.values.Set("number", "0000017")
	xa.send(corrected, "", nil).stuck(http.StatusConflict,
		"đã được gửi trước đó").get(dossier).sees("biên lai AA/26P 0000007", "Còn phải nộp 16.000")
	xa.link("/desk/slips/").sees(
		"Đã thu 8.000 ₫ (biên lai AA/26P 0000007); còn phải nộp 16.000 ₫; chuyển khoản Vietcombank").get(dossier)
	if f := xa.link("/pay").form("/pay"); f.values.Get("series") != "AA/26P" || f.values.Get("amount") != "16.000" ||
		f.values.Get("means") != "" {
		t.Errorf("the next payment is to be typed anew: %v", f.values)
	}
	xa.fill("/pay", "number", "0000008", "means", "1").sees("Đã nộp đủ")
	if button := regexp.MustCompile(`class="button" href="[^"]*/charge"`); button.MatchString(xa.body) {
		t.Error("the first thing to do about a fee that is paid is to set it anew")
	}
	xa.link("/desk/slips/").sees("Phí, lệ phí", "24.000", "đã nộp đủ", "biên lai AA/26P 0000008")
	xa.get("/vi/desk/list?view=work")
	if strings.Contains(xa.text(), "Còn phải nộp") {
		t.Errorf("the list says that money is owed: %s", xa.text())
	}
	xa.get(dossier).link("/refund").fill("/refund", "payment", paymentNamed(t, xa, "0000008"), "reason",
		"").says("Nhập lý do")
	xa.fill("/refund", "payment", paymentNamed(t, xa, "0000008"), "reason", "Ghi nhầm số").sees("ghi nhận hoàn tiền",
		"Còn phải nộp 16.000", "đã hủy hoặc hoàn trả lúc")

	xa.get("/vi/desk/list?view=work").sees("Còn phải nộp 16.000")
	xa.get(dossier).link("/stop").sees("Đã thu 8.000")
	xa.get(dossier).link("/step").fill("/step").link("/decide")
	xa.attach(xa.form("/decide"), "trích lục.pdf", pdf, "outcome", "approved")
	p.carry()
	hai.get("/vi/dossiers").link("/dossiers/H32").sees("Cần nộp phí 16.000", "Nộp phí, lệ phí tại").omits("mang theo")
	xa.link("/return").sees("chưa thu đủ phí", "còn phải nộp 16.000")
	xa.fill("/return", "method", "desk").says("Thu phí trước, hoặc ghi lý do")
	xa.fill("/return", "method", "desk", "reason", "Chuyển khoản trong ngày").sees("Đã ghi nhận trả kết quả",
		"Chuyển khoản trong ngày")
	xa.link("/pay").fill("/pay", "number", "0000009", "means", "2").sees("Đã nộp đủ", "Đã trả kết quả")
	p.carry()
	hai.get("/vi/dossiers").link("/dossiers/H32").sees("Đã nộp đủ", "biên lai AA/26P 0000009")

	xa.get("/vi/desk").link("/cash").sees("Sổ thu phí", "Nguyễn Văn Hải", "Hủy, hoàn trả: Ghi nhầm số", "−16.000",
		"Tất cả 24.000", "Tiền mặt 0", "Chuyển khoản 24.000")
	xa.sees("phường Vĩnh Hòa, từ ngày 25/11/2026 đến ngày 25/11/2026", "Thủ quỹ",
		"Vietcombank 0123456789, UBND phường Vĩnh Hòa – Cán bộ xa đặt lúc")
	xa.link("/takings/table")
	book, err := spreadsheet.ReadXLSX("x.xlsx", []byte(xa.body))
	if err != nil || len(book.Sheets) != 1 || len(book.Sheets[0].Rows) != 6 ||
		book.Sheets[0].Rows[5][10] != "24000" ||
		book.Sheets[0].Rows[1][2] != "0000007" || book.Sheets[0].Rows[1][3] != "8000" {
		t.Errorf("the table: %+v %v", book, err)
	}
	if !bytes.Contains([]byte(xa.header.Get("Content-Disposition")), []byte(".xlsx")) {
		t.Errorf("%v", xa.header)
	}
	p.staff("dat", commune)
	land := p.Accounts["dat"]
	land.Grants = []directory.Grant{{Office: commune, Role: directory.DeskOfficer, Fields: []string{"land"}}}
	p.putAccount(land)
	part, err := spreadsheet.ReadXLSX("x.xlsx",
		[]byte(p.nodes[commune].officer(t, "dat").get("/vi/desk/takings/table").body))
	if err != nil || len(part.Sheets[0].Rows) != 2 ||
		!strings.Contains(strings.Join(part.Sheets[0].Rows[1], ""), "Chỉ gồm hồ sơ") {
		t.Errorf("the table of somebody who does not see all: %+v %v", part, err)
	}
	xa.get("/vi/desk/takings?from=01/01/2026&to=25/11/2026").says("Chọn khoảng thời gian")
	xa.get("/vi/desk/takings?from=24/11/2026&to=24/11/2026").sees("Không có khoản thu nào")
}

func withRole(a directory.Account, g directory.Grant) directory.Account {
	a.Grants = append(a.Grants, g)
	return a
}

// paymentNamed finds the choice of a payment by the number of its receipt.
func paymentNamed(t *testing.T, b *browser, number string) string {
	t.Helper()
	m := regexp.MustCompile(`name="payment" value="([^"]+)"[^>]*><label[^>]*>[^<]*` + number).FindStringSubmatch(b.body)
	if m == nil {
		t.Fatalf("no payment %s: %s", number, b.text())
	}
	return m[1]
}

// TestAPovertyExemptionIsWrittenDown: nothing is paid, for a reason that the applicant reads.
func TestAPovertyExemptionIsWrittenDown(t *testing.T) {
	t.Parallel()
	p := newProvince(t)
	p.staff("xa", commune)
	hai := p.nodes[commune].registered(t, "hai.nguyen")
	alias := fileCopies(t, hai)
	xa := p.nodes[commune].officer(t, "xa")
	xa.get("/vi/desk/submissions/"+alias).fill("/accept").link("/charge").fill("/charge", "fee-0", "", "reason",
		"Hộ nghèo").sees("Không phải nộp", "Hộ nghèo")
	hai.get("/vi/dossiers").link("/dossiers/H32").sees("Không phải nộp",
		"Lý do miễn, giảm hoặc điều chỉnh mức thu: Hộ nghèo")
	if strings.Contains(hai.body, "chuyển khoản") {
		t.Error("an applicant who is exempt is asked for money")
	}
}

// TestAWithdrawnDossierCostsNothingMore: neither its applicant nor a list says that money is owed.
func TestAWithdrawnDossierCostsNothingMore(t *testing.T) {
	t.Parallel()
	p := newProvince(t)
	p.staff("xa", commune)
	p.putAccount(withRole(p.Accounts["xa"], directory.Grant{Office: commune, Role: directory.Admin}))
	hai := p.nodes[commune].registered(t, "hai.nguyen")
	alias := fileCopies(t, hai)
	xa := p.nodes[commune].officer(t, "xa")
	xa.get("/vi/desk/settings").link("/fee-account").fill("/fee-account", "bank", "970436", "number", "0123456789",
		"holder", "UBND")
	at := xa.get("/vi/desk/submissions/" + alias).fill("/accept").path
	hai.get("/vi/dossiers").link("/dossiers/H32").sees("Cần nộp phí", "0123456789").link("/withdraw").fill("/withdraw")
	hai.get("/vi/dossiers").link("/dossiers/H32").sees("Đã rút hồ sơ", "Nếu vẫn có nhu cầu", "Không thu thêm")
	for _, b := range []*browser{hai, xa.get(at), xa.get("/vi/desk/list?view=all")} {
		if s := b.text(); strings.Contains(s, "còn thiếu") || strings.Contains(s, "0123456789") ||
			strings.Contains(s, "Còn phải nộp") || strings.Contains(s, "Cần nộp phí") {
			t.Errorf("money is asked for after the withdrawal: %s", s)
		}
	}
}

// TestNobodyPaysForWhatIsFree, whatever a stale page or a hand-made request asks for.
func TestNobodyPaysForWhatIsFree(t *testing.T) {
	t.Parallel()
	p := newProvince(t)
	p.staff("xa", commune)
	alias := file(t, p.nodes[commune].registered(t, "hai.nguyen"), "")
	xa := p.nodes[commune].officer(t, "xa")
	at := xa.get("/vi/desk/submissions/" + alias).fill("/accept").sees("H32.22327-261125-0001").path
	for _, act := range []string{"charge", "pay", "refund"} {
		if xa.get(at + "/" + act); xa.status == http.StatusOK {
			t.Errorf("%s is offered: %s", act, xa.text())
		}
		for _, typed := range []url.Values{{}, {"amount": {"5"}, "means": {"1"}, "series": {"A"}, "number": {"1"},
			"payment": {strings.Repeat("ab", 32)}, "reason": {"x"}}} {
			typed.Set("once", site.NewOnce())
			if xa.send(formSeen{action: at + "/" + act, post: true, values: typed}, "", nil); xa.status < 400 ||
				xa.status >= 500 {
				t.Errorf("%s with %v: status %d", act, typed, xa.status)
			}
		}
	}
	if xa.get(at).sees("Tiếp nhận"); strings.Contains(xa.text(), "Phí, lệ phí") {
		t.Errorf("a free dossier speaks of a fee: %s", xa.text())
	}
}
