//go:build e2e

package web

import (
	"net/http"
	"path"
	"strings"
	"testing"

	"motcua/node/document/signedqr"
	"motcua/node/testkit/printtest"
)

// printed is the PDF that the browser shows, which has these words.
func (b *browser) printed(words ...string) []byte {
	b.t.Helper()
	if !strings.HasPrefix(b.header.Get("Content-Disposition"), "inline") {
		b.t.Fatalf("%s: status %d, and no PDF to look at: %s", b.path, b.status, b.text())
	}
	printtest.Says(b.t, []byte(b.body), words...)
	return []byte(b.body)
}

func TestPrintedSheetsReachDeskApplicantAndStranger(t *testing.T) {
	const code, ground = "H32.22327-261125-0001", "Không còn nhu cầu thực hiện thủ tục."
	p := newProvince(t)
	p.staff("xa", commune)
	hai := p.nodes[commune].registered(t, "hai.nguyen")
	alias := file(t, hai, "")
	xa := p.nodes[commune].officer(t, "xa")
	xa.get("/vi/desk/submissions/" + alias).link("/withdraw").printed(alias)
	at := xa.get("/vi/desk/submissions/" + alias).fill("/accept").path
	given := xa.link("/receipt").printed(code, "Vĩnh Hòa, ngày 25 tháng 11 năm 2026")
	if xa.get("/vi/desk/slips/"+code+"/pdf").body != string(given) {
		t.Error("the desk has two different receipts")
	}

	secret := secretOnSlip(xa)
	printtest.Says(t, given, secret)
	own := hai.get("/en/dossiers/"+code).link("/sheets/receipt").printed(code, "ngày 25 tháng 11 năm 2026")
	if strings.Contains(strings.Join(printtest.Pages(t, own), " "), secret) {
		t.Error("the copy that an account's agents can read has the secret")
	}
	if xa.get("/vi/desk/slips/" + code + "/pdf?paper=a3"); xa.status != http.StatusNotFound {
		t.Errorf("an unknown paper: status %d", xa.status)
	}
	scanned := printtest.Scan(t, printtest.Photo(t, printtest.Picture(t, given, false)))
	if xa.get("/vi/desk").fill("/find", "find", scanned).sees(code); xa.path != at {
		t.Errorf("the receipt's QR code leads to %s", xa.path)
	}
	xa.fill("/find", "find", scanned[:len(scanned)/2]).says("chưa được đọc đủ")

	xa.get("/vi/desk").link("/desk/cash").link("/registers").sees("chưa đối chiếu").
		link("/registers/hand-over").sees(code)
	xa.fill("/hand-over").says("Nhập bên nhận").fill("/hand-over", "taker", "Phòng Kinh tế").says("ít nhất một")
	xa.fill("/hand-over", "codes", code+"9").says(code+"9", "không phải mã")
	xa.fill("/hand-over", "codes", scanned+"\r\n").link("handover-").printed(code, "Phòng Kinh tế")
	xa.get("/vi/desk/registers/book").fill("/book", "to", "01/10/2026").says("không được trước")
	xa.fill("/book", "to", "30/11/2026").link("/registers/book-").printed("SỔ THEO DÕI", code)

	xa.get(at+"/stop").sees(ground).fill("/stop", "cause", "1", "standard", ground, "requester", "Lê Thị Hường")
	hai.get("/vi/dossiers/"+code).link("/sheets/stop").printed(ground, "Lê Thị Hường")

	p.setLine(island, false)
	b := p.nodes[island].browser(t).get("/vi/").link("/verify/sheet")
	b.attach(b.form("/sheet"), "", nil).says("Không thấy mã")
	b.attach(b.form("/sheet"), "", nil, "text", scanned).sees("Đúng do cơ quan cấp", code, "Vĩnh Hòa")
	b.attach(b.form("/sheet"), "", nil, "text", strings.ReplaceAll(scanned, "-0001", "-0002")).sees("Không hợp lệ")
	b.lacks("261125-0002")
	b.attach(b.form("/sheet"), "giấy.pdf", given).sees("nguyên vẹn", "Thành phần hồ sơ")
	keys, err := signedqr.ReadKeys([]byte(b.link("/keys").body))
	must(t, err)
	if !strings.Contains(b.get("/en/verify/pocket?save=1").body, keys.All[0].Name) {
		t.Errorf("the page for phones lacks a key: status %d", b.status)
	}
}

func TestSheetsNameThePlotAndFollowItsCorrection(t *testing.T) {
	t.Parallel()
	_, b := clerkAlone(t)
	at := b.takesPapers(1, saleOfLand, "form-parcel.number", "7319", "form-parcel.sheet", "9")
	sheets := "/vi/desk/sheets/" + path.Base(at)
	b.get(sheets + "/receipt").printed("Thửa đất số 7319, tờ bản đồ số 9")

	b.get(at+"/dispatch").fill("/dispatch", "body", registryBranch)
	b.get(sheets + "/dispatch").printed("Thửa đất số 7319")

	b.get(at+"/rectify").enter("form-parcel.number", "7391", "reason", "Nhập nhầm số thửa")
	b.get(sheets + "/dispatch").printed("Thửa đất số 7391")
	b.get(sheets + "/receipt").printed("Thửa đất số 7319")
	b.get("/vi/desk/registers/hand-over").sees("thửa 7391, tờ bản đồ 9")
}

func TestALetterNamesAChildWithItsDayOfBirth(t *testing.T) {
	t.Parallel()
	_, _, b := onlyOffice(t, firstWard)
	at := b.takesIn(1, "2.000986",
		"form-child.name", "Phan Gia Huy", "form-child.born", "02/11/2026")
	b.get(at+"/refer").fill("/refer", "body", "Công an cấp xã", "note", "Đăng ký thường trú cho trẻ em")
	b.get("/vi/desk/sheets/" + path.Base(at) + "/refer?n=1").printed("Phan Gia Huy, sinh ngày 02/11/2026")
}

func TestPrintedRefusalHasTheStandardReasonAndThePhone(t *testing.T) {
	const ground = "Yêu cầu trùng với một hồ sơ đang được giải quyết."
	p := newProvince(t)
	p.staff("xa", commune)
	hai := p.nodes[commune].registered(t, "hai.nguyen")
	alias := file(t, hai, "")
	p.nodes[commune].officer(t, "xa").get("/vi/desk/submissions/"+alias).link("/refuse").sees(ground).
		fill("/refuse", "standard", ground)
	if xa := p.nodes[commune].officer(t, "xa").get(officeDetailsPage); xa.status != http.StatusForbidden {
		t.Errorf("an officer at the admin's form: status %d", xa.status)
	}
	p.admin("quantri", commune)
	admin := p.nodes[commune].officer(t, "quantri")
	p.nodes[commune].enrol(admin)
	admin.get(officeDetailsPage).fill(officeDetailsPage, "phone", "gọi tôi").says("Nhập số điện thoại")
	admin.fill(officeDetailsPage, "phone", "0258 3727 000").get(officeDetailsPage).holds("phone", "0258 3727 000")
	hai.get("/vi/dossiers/"+alias).link("/sheets/refuse").printed(ground, "điện thoại 0258 3727 000", "Số: 01/PTC")
}

func TestAnEnvelopeOpensNothing(t *testing.T) {
	t.Parallel()
	x := signedAtDistrict(t, 1, "method", "post", "address", "12 Trần Phú, Nha Trang")
	x.clerk.send(x.clerk.get(arrivals).lastForm("/arrivals"), "", nil, "do", "all")

	labels := []byte(x.clerk.get(thePost).fill("/post", "do", "labels").body)
	printtest.Says(t, labels, "12 Trần Phú", "…0001")
	if said := strings.Join(printtest.Pages(t, labels), " "); strings.Contains(said, "261125") {
		t.Errorf("the label has the dossier's code: %s", said)
	}
}
