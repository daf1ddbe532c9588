//go:build e2e

package web

import (
	"net/http"
	"strings"
	"testing"
	"time"

	"motcua/directory"
	"motcua/node/document/pades"
	"motcua/node/result/outgoing"
	"motcua/node/testkit/mock/trustmock"
)

const (
	reportForm     = "/desk/report?from=2026-09-15&to=2026-12-14"
	quartersReport = "/vi" + reportForm
)

func TestAReportSaysTheFiguresAndTheHeadsOwnWords(t *testing.T) {
	p := newProvince(t)
	head := receivedAt(t, p, commune, funeral)
	p.movesIn("CU-1", p.clock().AddDate(0, 0, -7), time.Time{})
	const own = "Cần thêm người {{số}} <b>& máy."
	head.get("/en/desk/lead").link("/desk/report").sees("Tổng số 2 hồ sơ", "Print the PDF and sign it by hand")
	head.fill(reportForm, "do", "pdf", "remarks", own, "role", "Chủ tịch").printed(
		"BÁO CÁO", "thủ tục hành chính quý IV/2026", "/BC-UBND", "Kính gửi: Ủy ban nhân dân thành phố Nha Trang",
		"Cuối kỳ còn 2 hồ sơ, trong đó trong hạn 1, quá hạn 1", "chưa đạt mục tiêu 30", own, "CHỦ TỊCH", "Cán bộ chu",
		"Biểu II.06a", "Tổng cộng 2 0 2 0 0 0 0 0 2 1 1", "hệ thống cũ (Một cửa cũ)")
	word := unzipped(t, head.get(quartersReport).fill(reportForm, "do", "word").body)["word/document.xml"]
	if !strings.Contains(word, "Tổng số 2 hồ sơ") || strings.Contains(word, "Võ Văn Minh") ||
		strings.Contains(word, "{{") {
		t.Errorf("the Word document lacks the figures, names an applicant or has a field: %s", word)
	}
	head.get(quartersReport).fill(reportForm, "do", "pdf", "plans", "中").says("Không in được ký tự “中”")
	head.fill(reportForm, "do", "pdf", "plans", strings.Repeat("a", 4001)).says("dài quá 4000 ký tự")

	clerk := p.Accounts["chu"]
	clerk.ID, clerk.Login, clerk.Grants = "id-mc", "mc", []directory.Grant{{Office: commune, Role: directory.DeskOfficer}}
	p.putAccount(clerk)
	p.nodes[commune].officer(t, "mc").get(quartersReport).stuck(http.StatusForbidden)
}

func TestASignedReportIsNumberedOnceAndKept(t *testing.T) {
	p := newProvince(t)
	p.staff("huyen", district)
	p.signing(t)
	n := p.nodes[district]
	head := n.officer(t, "huyen").get(quartersReport).sees("lấy số 01/BC-UBND")
	head.fill(reportForm, "do", "sign").says("Nhập mã PIN")
	head.fill(reportForm, "do", "sign", "pin", "000000", "remarks", "Giữ lại").says("PIN", "Giữ lại").
		omits("Báo cáo đã ký")
	form := head.form(reportForm)
	for range 2 {
		head.send(form, "", nil, "do", "sign", "pin", trustmock.PIN).sees("Báo cáo đã ký", "lấy số 02/BC-UBND")
	}
	signatures := func(want int, words ...string) {
		t.Helper()
		all, err := pades.Check(head.link("/desk/report/").printed(words...), pades.Trust{}, p.clock())
		if err != nil || len(all) != want || all[0].Verdict() == pades.Invalid || all[want-1].Verdict() == pades.Invalid {
			t.Errorf("signatures: %+v, want %d: %v", all, want, err)
		}
	}
	signatures(2, "Số: 01/BC-UBND", "ngày 25 tháng 11 năm 2026", "II. NHẬN XÉT, ĐÁNH GIÁ Giữ lại", "CHỦ TỊCH")
	head.get(quartersReport).fill(reportForm, "do", "sign", "pin", trustmock.PIN, "number", "1/BC-UBND").
		says("01/BC-UBND")
	head.get("/vi/desk/outgoing?kind=BC").sees("01/BC-UBND", "Báo cáo tình hình, kết quả")

	p.later(time.Minute)
	withClerk := outgoing.Settings{Office: "UBND", Clerks: []directory.AccountID{"id-huyen"}}
	must(t, n.Results.Outgoing.Set(t.Context(), p.Accounts["huyen"], withClerk))
	head.get(quartersReport).sees("chuyển tệp cho văn thư").fill(reportForm, "do", "sign", "pin", trustmock.PIN)
	signatures(1, "/BC-UBND")
	if next, err := n.Results.Outgoing.Next("Báo cáo"); next != "02/BC-UBND" {
		t.Errorf("the head has taken a number that is the records clerk's to give: the next is %s: %v", next, err)
	}
}

func TestAReportIsSignedOnlyAsItWasShown(t *testing.T) {
	p := newProvince(t)
	p.staff("huyen", district)
	p.signing(t)
	head := p.nodes[district].officer(t, "huyen")
	form := head.get(quartersReport).omits("Tổng số 1 hồ sơ").form(reportForm)
	receivedAt(t, p, district, "1.009994")
	head.send(form, "", nil, "do", "sign", "pin", trustmock.PIN, "remarks", "Giữ lại").
		says("Số liệu đã thay đổi", "Tổng số 1 hồ sơ", "Giữ lại").omits("Báo cáo đã ký")
	p.later(2 * time.Minute) // the hour of the figures is no figure
	head.fill(reportForm, "do", "sign", "pin", " "+trustmock.PIN+" ").sees("Báo cáo đã ký")
}

func TestSigningAReportAsksForTheSecondFactor(t *testing.T) {
	p := newProvince(t)
	p.staff("huyen", district)
	p.signing(t)
	head := p.nodes[district].officer(t, "huyen")
	secret, _ := p.nodes[district].enrol(head)
	form := head.get(quartersReport).form(reportForm)
	p.later(2 * time.Hour)
	head.send(form, "", nil, "do", "sign", "pin", trustmock.PIN, "remarks", "Giữ lại").omits("Báo cáo đã ký")
	head.fill("/desk/confirm", "code", p.code(secret, 0)).sees("Giữ lại").omits("Báo cáo đã ký")
	head.fill(reportForm, "do", "sign", "pin", trustmock.PIN).sees("Báo cáo đã ký")
}

func TestAReportOfSomeFieldsSaysSoToItsReader(t *testing.T) {
	p := newProvince(t)
	receivedAt(t, p, commune, funeral)
	procedure, _ := p.full.Procedure(birthAlone) // of another field
	deputy := p.Accounts["chu"]
	deputy.ID, deputy.Login = "id-pho", "pho"
	deputy.Grants = []directory.Grant{{Office: commune, Role: directory.Signatory, Fields: []string{procedure.Field}}}
	p.putAccount(deputy)
	b := p.nodes[commune].officer(t, "pho").get(quartersReport).fill(reportForm, "do", "word")
	if word := unzipped(t, b.body)["word/document.xml"]; !strings.Contains(word, "lĩnh vực người ký phụ trách") ||
		strings.Contains(word, "bạn") {
		t.Errorf("the report speaks to its writer: %s", word)
	}
}

func TestAReportCountsLatenessUntilTheEndOfItsPeriod(t *testing.T) {
	const november = "/desk/report?from=2026-11-01&to=2026-11-25"
	p := newProvince(t)
	p.staff("xa", commune)
	p.movesIn("CU-1", p.clock().AddDate(0, 0, -7), time.Time{})
	p.later(20 * 24 * time.Hour)

	head := p.nodes[commune].officer(t, "xa").get("/vi" + november)
	head.fill(november, "do", "pdf", "role", "Chủ tịch").printed("Quá hạn 4 ngày; chưa xong")
}
