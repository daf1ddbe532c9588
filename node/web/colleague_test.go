package web

import (
	"context"
	"net/http"
	"regexp"
	"strings"
	"testing"

	"golang.org/x/text/unicode/norm"

	"motcua/directory"
	"motcua/directory/catalogue/sheet"
	"motcua/directory/catalogue/sheet/testdata/sheettest"
	"motcua/directory/client"
	"motcua/node/printout/printtest"
	"motcua/node/text"
)

func (s accounts) AddColleague(_ context.Context, _ client.By, a directory.Account) ([]directory.Account, error) {
	if err := s.p.line(s.from); err != nil {
		return nil, err
	}
	s.p.mu.Lock()
	defer s.p.mu.Unlock()
	if _, taken := s.p.accounts[a.Login]; taken {
		return nil, directory.Errorf("add colleague", directory.Conflict, "taken")
	}
	a.Version = 1
	s.p.accounts[a.Login] = a
	return []directory.Account{a}, nil
}

func TestTheAdminMakesColleaguesAndPrintsTheirLetters(t *testing.T) {
	const at = "/vi" + colleaguesPath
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
		file, err := sheet.Table("DS", []string{"Danh sách cán bộ"}, []float64{9}, append(head, rows...))
		must(t, err)
		return b.attach(b.get(at+"/workbook").form("/workbook"), "ds.xlsx", file)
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
	b.attach(b.get(at+"/workbook").form("/workbook"), "a.xlsx", blank).says("Không thấy cán bộ nào")
	b.attach(b.form("/workbook"), "a.xlsx", blank[:900]).says("Không đọc được")
	b.attach(b.form("/workbook"), "a.csv", []byte("\ufeffName;Role\r\nLê An;specialist\r\n")).sees("anl.22327")
	b.get(at + "/roles").sees("Cán bộ lan").fill("/roles").get(at + "/roles").sees("đã đúng")
	p.setLine(commune, false)
	b.get(at).fill(at, "name", "Lê Bình", "role", "desk").says(text.VI.T("fault.no_directory"))
}

func TestTheAdminIsToldWhoOfAListGetsNoAccount(t *testing.T) {
	p := newProvince(t)
	p.admin("quan.tri", commune)
	b := p.nodes[commune].officer(t, "quan.tri")
	p.nodes[commune].Accounts.RefreshStaff(t.Context()) // the next roster is a while away
	give := func(file []byte) *browser {
		return b.attach(b.get("/vi"+colleaguesPath+"/workbook").form("/workbook"), "ds.xls", file)
	}
	list := sheettest.HTML(sheettest.Sheet("", "Họ tên;Vai trò", "Lê An;desk", "~Lê Bình;desk", "Lê Chi;desk"))
	if give(list).sees("In 2 thư", "Dòng 3 đang bị ẩn"); strings.Contains(b.body, "không tạo lại") {
		t.Error("the first time, nobody had an account")
	}
	give(list).sees("In 2 thư", "2 người trong danh sách đã có tài khoản từ trước")
	if len(p.accounts) != 3 {
		t.Errorf("%d accounts, want those of the admin, An and Chi", len(p.accounts))
	}
	give(sheettest.XML(sheettest.Sheet("", "Họ tên;Vai trò", "~Lê Bình;desk"))).says("Dòng 2 đang bị ẩn", "Không thấy")
	give([]byte("<html><frameset></frameset></html>")).says("trang web dạng khung")
}
