package web

import (
	"slices"
	"strings"
	"testing"
	"time"

	"motcua/directory"
	"motcua/directory/catalogue/spreadsheet"
)

// TestFiguresLeadToTheirDossiers: from the first page of the desk to a number, to its list, to the dossier; on paper,
// as a workbook and as plain data; for whoever works on dossiers.
func TestFiguresLeadToTheirDossiers(t *testing.T) {
	t.Parallel()
	p := newProvince(t)
	p.staff("xa", commune)
	p.staff("huyen", district)
	hai := p.nodes[commune].registered(t, "hai.nguyen")
	alias := file(t, hai, "Vĩnh Hòa")
	xa, huyen := p.nodes[commune].officer(t, "xa"), p.nodes[district].officer(t, "huyen")
	xa.get("/vi/desk/menu").link("/desk/figures").sees("Số liệu giải quyết", "Quý IV/2026",
		"Không có hồ sơ nào trong thời gian này")
	xa.get("/vi/desk/submissions/" + alias).fill("/accept")
	xa.link("/step").fill("/step").link("/forward").fill("/forward")
	p.carry()

	const figures = "/vi/desk/figures?from=15/9/2026&to=14/12/2026"
	xa.get(figures).sees("Bảo trợ xã hội", "Tổng cộng 1 1 0 0 0 0 0 0 1 1 0", "Số liệu tính đến 25/11/2026",
		"100,0 % = 1 / 1", "Người lập biểu", "Thủ trưởng đơn vị")
	const deceased = haiNumber // the form's name is answered with it
	xa.link("cell=in-time").sees("Đang giải quyết cuối kỳ, trong hạn ban đầu", "1 hồ sơ", "H32.22327-261125-0001",
		"Chủ hồ sơ", deceased).link("/desk/dossiers/").sees("H32.22327-261125-0001")
	xa.get(figures).link("/figures?field=").sees("Xem tất cả lĩnh vực", "mai táng").keeps("field",
		"social_protection").link("procedure=").sees("1 hồ sơ", "H32.22327-261125-0001")
	huyen.get(figures).sees("Không có hồ sơ nào trong thời gian này", "Việc cơ quan khác chuyển đến",
		"Đang giải quyết cuối kỳ, tổng số: 1").link("requests=1").sees("1 hồ sơ", deceased)

	p.later(18 * 24 * time.Hour)
	xa = p.nodes[commune].officer(t, "xa")
	xa.get(figures).sees("Hết hạn khi hồ sơ ở cơ quan khác: 1", "Hết hạn khi hồ sơ ở cơ quan này: 0").link(
		"cell=overdue").sees("Quá hạn", "Thời gian làm việc ở từng nơi", "thành phố Nha Trang 12 ngày")

	xa.get(figures).link("/desk/figures/table")
	book, err := spreadsheet.ReadXLSX("x.xlsx", []byte(xa.body))
	if err != nil || len(book.Sheets) != 1 || !strings.Contains(strings.Join(book.Sheets[0].Rows[1], ""),
		"phường Vĩnh Hòa, từ ngày 15/09/2026 đến ngày 14/12/2026") {
		t.Errorf("the form: %+v %v", book, err)
	}
	xa.get(figures).link("/figures?field=").link("/desk/figures/table")
	book, err = spreadsheet.ReadXLSX("x.xlsx", []byte(xa.body))
	if err != nil || !strings.Contains(strings.Join(book.Sheets[0].Rows[2], ""), "Lĩnh vực: Bảo trợ xã hội") {
		t.Errorf("the form of one field of work does not say so: %+v %v", book, err)
	}
	xa.get(figures).link("as=csv")
	if rows := strings.Split(xa.body, "\r\n"); len(rows) != 4 || rows[2] != "Tổng cộng,1,1,0,0,0,0,0,0,1,0,1" ||
		!strings.HasPrefix(rows[0], "\ufeffLĩnh vực,") {
		t.Errorf("the data: %q", xa.body)
	}
	xa.get("/vi/desk/figures?from=1/1/2020&to=14/12/2026").says("Chọn khoảng thời gian từ 1 đến 366 ngày",
		"Có nội dung cần sửa")
	xa.get("/vi/desk/figures?from=hôm+qua").says("Có nội dung cần sửa")
	xa.get("/vi/desk/figures/list?cell=none").stuck(404)
	xa.get("/vi/desk/figures/list?cell=late&skip=-1").stuck(404)

	p.Accounts["quan-tri"] = directory.Account{
		ID: "id-quan-tri", Login: "quan-tri", Kind: directory.Staff, Name: "Quản trị",
		Verifier: p.Accounts["xa"].Verifier, Version: 1, Grants: []directory.Grant{{Office: commune, Role: directory.Admin}},
	}
	admin := p.nodes[commune].officer(t, "quan-tri")
	if admin.get("/vi/desk"); strings.Contains(admin.body, "/desk/figures") {
		t.Error("the office's admin is led to figures that he may not see")
	}
	admin.get("/vi/desk/figures").stuck(403)
}

// TestFiguresOfTheOfficesBeneath: numbers that the offices have told, in the order of a column, with the names of
// those that have told nothing.
func TestFiguresOfTheOfficesBeneath(t *testing.T) {
	t.Parallel()
	p := newProvince(t)
	p.staff("huyen", district)
	p.staff("xa", commune)
	xa := p.nodes[commune].officer(t, "xa")
	huyen := p.nodes[district].officer(t, "huyen")
	p.setLine(commune, false)
	huyen.get("/vi/desk/figures").link("/figures/offices").sees("Tháng 12/2026", "thành phố Nha Trang 0 0",
		"Chưa gửi số liệu: Ủy ban nhân dân phường Vĩnh Hòa", "cơ quan chưa dùng hệ thống này")
	p.setLine(commune, true)
	must(t, p.Calls(commune).ReportFigures(t.Context(), []directory.MonthFigures{
		{Month: 202611, Begun: 5, Before: 3, InTime: 2},
		{Month: 202612, Carried: 2, Begun: 1200, OnTime: 999, Late: 1, Overdue: 202},
	}))
	p.setLine(commune, false)

	// An answer goes before what the directory was told.
	must(t, p.Calls(district).ReportFigures(t.Context(), []directory.MonthFigures{
		{Month: 202612, Begun: 10, OnTime: 10},
	}))
	huyen.link("term=quarter").sees("phường Vĩnh Hòa số liệu lúc", "Tổng cộng 1.205 1.003 83,1 % 202 202")
	if !strings.Contains(huyen.body, `</h1><p>15/09/2026 – 14/12/2026`) {
		t.Error("on paper the numbers are of no period")
	}
	if text := huyen.link("by=timely").text(); strings.Index(text,
		"thành phố Nha Trang 0 0") < strings.Index(text, "phường Vĩnh Hòa số liệu lúc") {
		t.Errorf("not in the order of what is timely: %s", text)
	}
	p.setLine(district, false)
	huyen.sees("Tổng cộng").get(huyen.path).sees("Tổng cộng 1.205", "Số liệu tính đến")
	huyen.get("/vi/desk/figures/offices?term=last-year").sees("Chưa đọc được số liệu")
	if xa.get("/vi/desk/figures"); strings.Contains(xa.body, "/figures/offices") {
		t.Error("an office with none beneath it is led to their figures")
	}
}

// keeps fails unless a form of the page hands on a value.
func (b *browser) keeps(name, value string) *browser {
	b.t.Helper()
	if !slices.ContainsFunc(b.forms, func(f formSeen) bool { return f.values.Get(name) == value }) {
		b.t.Fatalf("%s: no form keeps %s", b.path, name)
	}
	return b
}
