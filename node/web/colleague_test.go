package web

import (
	"context"
	"strings"
	"testing"

	"motcua/directory"
	"motcua/directory/catalogue/sheet/testdata/sheettest"
	"motcua/directory/client"
	"motcua/node/internal/feature/account"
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

func TestTheAdminIsToldWhoOfAListGetsNoAccount(t *testing.T) {
	p := newProvince(t)
	p.admin("quan.tri", commune)
	b := p.nodes[commune].officer(t, "quan.tri")
	p.nodes[commune].Accounts.RefreshStaff(t.Context()) // the next roster is a while away
	give := func(file []byte) *browser {
		return b.attach(b.get("/vi"+account.ColleaguesPath+"/workbook").form("/workbook"), "ds.xls", file)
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
