package web

import (
	"net/http"
	"net/url"
	"strings"
	"testing"

	"motcua/directory"
)

// refuses sends a value and expects a message, and the value in its field again.
func (b *browser) refuses(action, field, value, message string) {
	b.t.Helper()
	b.fill(action, field, value).says(message)
	if got := b.form(action).values.Get(field); got != value || b.status != http.StatusUnprocessableEntity {
		b.t.Errorf("%s: status %d, and %s holds %.40q of %d bytes", action, b.status, field, got, len(got))
	}
}

func TestAForeignerRegistersFilesAndTracks(t *testing.T) {
	t.Parallel()
	p := newProvince(t)
	b := p.nodes[commune].browser(t).get("/vi/register")
	b.refuses("/register", "identity", "c01x 00t47", "chọn nước cấp hộ chiếu")
	b.refuses("/register", "email", "hải@vidu.vn", "chữ có dấu")
	b.refuses("/register", "name", strings.Repeat("ệ", 70), "Bớt đi ít nhất 4 ký tự")
	b.fill("/register", "name", "Nguyễn Văn Hải", "country", "DEU", "phone", "+49 (0)30 901820",
		"email", "hai＠vidu.vn\u200b", "login", "ｈａｉ", "password", password).sees("Đã tạo tài khoản")
	if a := p.Accounts["hai"]; a.Identity != "DEU-C01X00T47" || a.Kind != directory.Citizen {
		t.Errorf("a %s with the identity %s", a.Kind, a.Identity)
	}
	b.get("/en/account").sees("C01X00T47 (passport, Germany)", "+4930901820", "hai@vidu.vn")
	code := "\ufeff" + strings.ReplaceAll(file(t, b, "Vĩnh Hòa"), "-", "–")
	for _, last := range []string{"1820", "１８ ２０", "+49 30 901820", "0t47"} {
		b.get("/vi/track").fill("/track", "code", code, "last", last).sees("Xem chi tiết")
	}
	b.get("/vi/track").refuses("/track", "last", "18205", "Nhập bốn chữ số")
}

func TestNothingTypedIsCut(t *testing.T) {
	t.Parallel()
	p := newProvince(t)
	p.staff("xa", commune)
	hai, xa := p.nodes[commune].registered(t, "hai"), p.nodes[commune].officer(t, "xa")
	code := file(t, hai, "Vĩnh Hòa")
	long := strings.Repeat("ệ", 3000) // fewer characters than a note may have, and more bytes
	hai.get("/vi/account/profile").refuses("/profile", "address", long, "quá dài")
	hai.get("/vi/dossiers/"+code+"/withdraw").refuses("/withdraw", "reason", long, "334 ký tự")
	hai.get("/en/search?q=" + url.QueryEscape(long[:2100])).says("too long")
	withdrawn := file(t, hai, "Vĩnh Hòa")
	hai.withdraws(withdrawn).get("/vi/dossiers/"+withdrawn+"/rate").refuses("/rate", "words", long, "2.000 ký tự")
	xa.post("/vi/desk/list", "q", long).says("quá dài").fill("/find", "find", long).says("quá dài")
	xa.get("/vi/desk/submissions/"+code+"/refuse").refuses("/refuse", "reason", long, "334 ký tự")
	xa.link("/ask").refuses("/ask", "answer-relation", long, "2.000 ký tự")
	xa.fill("/ask", "answer-relation", "Chưa rõ", "until", "01122026").sees("01/12/2026")
	xa.get("/vi/desk/figures?from=01112026&to=30.11.2026").sees()
	xa.get("/vi/desk/takings?from=01112026&to=25+11+2026").sees()
}

func TestRulesOfAFormOnItsPage(t *testing.T) {
	t.Parallel()
	p := newProvince(t)
	p.staff("xa", commune)
	b := p.nodes[commune].registered(t, "hai")
	b.get("/vi/procedures/1.014027/start").fill("/start", "office", string(commune))
	b.link("/form").sees("chỉ nhập năm", "Bắt buộc khi")
	b.refuses("/form", "born", "01012099", "không được sau hôm nay (25/11/2026)")
	b.refuses("/form", "bank_account", strings.Repeat("1", 70_000), "không được quá")
	b.fill("/form", "born", "1938", "sex", "male", "household", "poor", "declaration", "true",
		"payment", "bank", "bank_account", "").says("Cần khai")
	b.fill("/form", "payment", "cash").sees("Đã lưu")
	b.fill("/papers", "continue", "true").sees("1938").fill("/submit").sees("Đã nộp")

	// Who is asked for another way of payment can give the account too.
	xa := p.nodes[commune].officer(t, "xa").get("/vi/desk").link("/submissions/").link("/ask")
	xa.fill("/ask", "answer-payment", "Xin chọn lại").sees()
	b.get("/vi/dossiers").link("/dossiers/").fill("/reply").link("/form")
	b.fill("/form", "payment", "bank").says("Cần khai").fill("/form", "bank_account", "123456").sees("Đã lưu")
	b.link("/check").fill("/submit").sees("Đã gửi nội dung bổ sung")
}

func TestSearchesTakeEitherSpellingAndPastedWords(t *testing.T) {
	t.Parallel()
	p := newProvince(t)
	p.staff("xa", commune)
	b := p.nodes[commune].browser(t).get("/vi/register")
	b.fill("/register", "name", "Nguyễn Văn Hải Lý", "identity", "056185000123", "phone", "0905123456",
		"login", "hai", "password", password)
	b.get("/vi/search?q=" + url.QueryEscape("lí lị\u00adch ｔư pháp")).sees("Phiếu lý lịch")
	b.get("/vi/search?q=" + url.QueryEscape(strings.Repeat("mai táng ", 40)+"tàu"))
	if !strings.Contains(b.body, "tàu cá") {
		t.Error("the last word of a long search does not count")
	}
	b.get("/vi/procedures/" + funeral + "/start?q=vy%E2%80%8Bnh").sees().fill("/start").sees("Các phần cần hoàn thành")
	file(t, b, "Vĩnh Hòa")
	p.nodes[commune].officer(t, "xa").get("/vi/desk/list").fill("/find", "find", "hả\u200bi lí").sees("Văn Hải Lý")
}
