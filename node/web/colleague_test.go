package web

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"motcua/directory/directorytest/sheettest"
	"motcua/directory/normalize"
	"motcua/node/web/pages/account"
)

// bringList uploads a list, and confirms its preview if there is one.
func (b *browser) bringList(name string, file []byte) *browser {
	b.t.Helper()
	b.attach(b.form("/preview"), name, file)
	for _, f := range b.forms {
		if f.post && strings.Contains(f.action, "/preview/") {
			return b.fill(f.action)
		}
	}
	return b
}

func TestTheAdminIsToldWhoOfAListGetsNoAccount(t *testing.T) {
	t.Parallel()
	p := newProvince(t)
	p.admin("quan.tri", commune)
	b := p.nodes[commune].officer(t, "quan.tri")
	p.nodes[commune].Accounts.RefreshStaff(t.Context()) // the next roster is a while away
	give := func(file []byte) *browser {
		return b.get("/vi"+account.ColleaguesPath+"/workbook").bringList("ds.xls", file)
	}
	list := sheettest.HTML(sheettest.Sheet("", "Họ tên;Vai trò", "Lê An;desk", "~Lê Bình;desk", "Lê Chi;desk"))
	b.get("/en" + account.ColleaguesPath + "/workbook")
	b.attach(b.form("/preview"), "ds.xls", list).sees("Lê An", "Gets an account", "Row 3: hidden")
	if len(p.Accounts) != 1 {
		t.Errorf("%d accounts after a preview, want the admin's alone", len(p.Accounts))
	}
	if give(list).sees("In 2 thư", "Dòng 3 đang bị ẩn"); strings.Contains(b.body, "không tạo lại") {
		t.Error("the first time, nobody had an account")
	}
	give(list).sees("In 2 thư", "2 người trong danh sách đã có tài khoản từ trước")
	if len(p.Accounts) != 3 {
		t.Errorf("%d accounts, want those of the admin, An and Chi", len(p.Accounts))
	}
	give(sheettest.XML(sheettest.Sheet("", "Họ tên;Vai trò", "~Lê Bình;desk"))).says("Dòng 2 đang bị ẩn", "Không thấy")
	give([]byte("<html><frameset></frameset></html>")).says("trang web dạng khung")
}

func TestAColleagueGetsSeveralOfTheOfficesFields(t *testing.T) {
	t.Parallel()
	p := newProvince(t)
	p.admin("quan.tri", commune)
	b := p.nodes[commune].officer(t, "quan.tri").get("/vi" + account.ColleaguesPath)

	var ids, names []string
	tick := regexp.MustCompile(`name="field" value="([^"]+)"><[^>]+>([^<]+)`)
	for _, m := range tick.FindAllStringSubmatch(b.body, -1) {
		ids = append(ids, m[1])
		names = append(names, m[2])
	}
	if all := len(p.Tables().Fields("")); len(ids) < 2 || len(ids) >= all {
		t.Fatalf("fields = %d of %d, want only the commune's", len(ids), all)
	}

	sorted := slices.Clone(names)
	normalize.Sort(sorted, func(name string) string { return name })
	if !slices.Equal(names, sorted) {
		t.Errorf("fields = %q, want %q", names, sorted)
	}

	form := b.form(account.ColleaguesPath)
	form.values["field"] = ids[:2]
	b.send(form, "", nil, "name", "Lê An", "login", "le.an", "role", "specialist").sees("In 1 thư")
	if got := p.Accounts["le.an"].Grants[0].Fields; !slices.Equal(got, ids[:2]) {
		t.Errorf("fields of the role = %q, want %q", got, ids[:2])
	}
}
