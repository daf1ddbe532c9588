//go:build e2e

package web

import (
	"net/http"
	"regexp"
	"strings"
	"testing"

	"golang.org/x/text/unicode/norm"

	"motcua/directory/catalogue/spreadsheet"
	"motcua/node/base/i18n"
	"motcua/node/testkit/printtest"
	"motcua/node/web/pages/account"
)

func TestTheAdminMakesColleaguesAndPrintsTheirLetters(t *testing.T) {
	const at = "/vi" + account.ColleaguesPath
	p := newProvince(t)
	p.admin("quan.tri", commune)
	p.staff("lan", commune)
	p.staff("huyen", district)
	n := p.nodes[commune]
	if b := n.officer(t, "lan").get(at); b.status != http.StatusForbidden {
		t.Errorf("%d for who is no admin", b.status)
	}
	b := n.officer(t, "quan.tri").get("/vi/desk/staff").link(at)
	b.fill(at, "role", "signatory").says("Nhập họ và tên", "signatory")
	b.fill(at, "name", "Nguyễn Thị Hoa", "role", "desk").sees("hoant.22327", "In 1 thư")

	give := func(rows ...[]any) *browser {
		head := [][]any{{}, {"STT", "VAI TRÒ", "Họ tên ", "Lĩnh vực", "SĐT", "Tài khoản (nếu có)"}}
		file, err := spreadsheet.Table("DS", []string{"Danh sách cán bộ"}, []float64{9}, append(head, rows...))
		must(t, err)
		return b.get(at+"/workbook").bringList("ds.xlsx", file)
	}
	good := []any{1, "chuyen vien; Một cửa", norm.NFD.String(" Đỗ  Văn Đức"), "hộ tịch, Đất đai", 905000123}
	give(good, []any{2, "Chủ tịch", "Lê An", "Vũ trụ"}, []any{3, "desk", "Đinh Việt Đức", "", "", "ducdv.22327"}).
		says("Dòng 5", "Chủ tịch", "Vũ trụ", "Dòng 6", "dòng 4")
	b.get(at + "/letters").sees("In 1 thư")
	give([]any{1, "desk", "Lê An", "", "", "Huyen"}, good, []any{3, "", "Cán bộ lan"}).
		sees("In 2 thư", "Chưa tạo được 1", "Đã có tài khoản", "ducdv.22327", "Hộ tịch")

	letters := []byte(b.link("/letters/pdf").body)
	printtest.Save(t, "letters.pdf", letters)
	pages := printtest.Pages(t, letters)
	first := regexp.MustCompile(`\w{4}-\w{4}-\w{4}`).FindString(pages[1])
	if len(pages) != 2 || !strings.Contains(pages[1], "Đỗ Văn Đức") || strings.Contains(pages[0], first) {
		t.Fatalf("the letters: %q", pages)
	}
	duc := n.browser(t).get("/vi/desk").fill("/desk/sign-in", "login", "ducdv.22327", "password", first)
	if !strings.Contains(duc.path, "/password") {
		t.Errorf("the first password leads to %s", duc.path)
	}
	b.get(at + "/letters").fill("/letters").get(at + "/letters/pdf").sees("Không còn thư")

	blank := []byte(b.get(at + "/workbook/blank").body)
	b.get(at+"/workbook").bringList("a.xlsx", blank).says("Không thấy cán bộ nào")
	b.bringList("a.xlsx", blank[:900]).says("Không đọc được")
	b.bringList("a.csv", []byte("\ufeffName;Role\r\nLê An;specialist\r\n")).sees("anl.22327")
	b.get(at + "/roles").sees("Cán bộ lan").fill("/roles").get(at + "/roles").sees("đã đúng")
	p.setLine(commune, false)
	b.get(at).fill(at, "name", "Lê Bình", "role", "desk").says(i18n.VI.T("fault.no_directory"))
}
