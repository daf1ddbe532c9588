package catalogue_test

import (
	"slices"
	"strings"
	"testing"

	"motcua/directory"
	"motcua/directory/catalogue"
	"motcua/directory/catalogue/khanhhoa"
)

// sound is a procedure of a commune without any fault, whose lists may be edited.
func sound() directory.Procedure {
	p := khanhhoaProcedure("1.004873")
	p.Requirements, p.Route = slices.Clone(p.Requirements), slices.Clone(p.Route)
	return p
}

func twoTiers() catalogue.Tables {
	t := tables()
	t.Levels, t.Offices = khanhhoa.TwoTiers.Levels(), khanhhoa.Offices2025()
	return t
}

func faultsOf(p directory.Procedure, t catalogue.Tables) string {
	c := catalogue.Catalogue{Entries: []catalogue.Entry{{Procedure: p}}}
	return strings.Join(codes(catalogue.Lint(c, t, nil, nil), p.Code), " ")
}

func TestRubbishAmongThePapersIsRefused(t *testing.T) {
	for name, want := range map[string]string{
		") (khoản 1 Điều 33 Nghị định số 99/2022/NĐ-CP)": "fragment",
		"Hoặc 01 bản sao có chứng thực":                  "fragment",
		"Hoa\u0323\u0306c bản sao":                       "fragment not-nfc",
		"- khi nhập khẩu lần đầu":                        "fragment",
		"(Trường hợp đã có dữ liệu thì không phải nộp).": "fragment",
		";":          "fragment",
		"Hồ sơ gồm:": "not-a-paper",
		"Không có.":  "not-a-paper",
		"Phiếu yêu cầu theo Mẫu số 03a (0":    "cut-off",
		"Hóa đơn thương mại: 0":               "cut-off",
		"Giấy chứng nhận quyền sử…":           "cut-off",
		"Giấy ủy quyền (nếu có":               "cut-off",
		"Bản vẽ thiết kế và":                  "cut-off",
		"(1) Đơn đề nghị":                     "",
		"b) Tờ khai theo Mẫu số 10":           "",
		"(Bản sao) Giấy khai sinh":            "",
		"hợp đồng thuê tàu":                   "",
		"Bản vẽ cốt 0":                        "",
		"02 ảnh 4x6":                          "",
		"Hộ chiếu, căn cước…":                 "",
		"Giấy tờ tùy thân (hộ chiếu, ...)":    "",
		"Tài liệu kèm theo":                   "",
		"Vàng miếng: hóa đơn mua":             "",
		"Trường hợp ủy quyền: giấy ủy quyền":  "",
		"Bản khai (Mẫu số 02 của Thông tư 3.": "",
	} {
		p := sound()
		p.Requirements[0].Name = text(name, "")
		if got := faultsOf(p, tables()); got != want {
			t.Errorf("%q: found %q, want %q", name, got, want)
		}
	}
}

func TestAStepMayNotNameABodyThatHasEnded(t *testing.T) {
	merged := twoTiers()
	merged.Offices = append(merged.Offices, directory.Office{
		Code: "H32.03", Level: "department", Parent: "H32", Valid: directory.Period{From: "2019-01-01", To: "2025-02-28"},
		Names: []directory.Named{{Text: text("Sở Lao động - Thương binh và Xã hội tỉnh Khánh Hòa", "")}},
	})
	for _, c := range []struct {
		step   string
		office directory.OfficeCode
		tables catalogue.Tables
		want   string
	}{
		{"Phòng Tài chính – Kế hoạch kiểm tra", "", twoTiers(), "ended-body"},
		{"Trình UBND cấp huyện", "", twoTiers(), "ended-body"},
		{"Sở Lao động, Thương binh và Xã hội thẩm định", "", merged, "ended-body"},
		{"Thẩm định", "H32.03", merged, "closed-office"},
		{"Phòng Tài chính - Kế hoạch kiểm tra", "", tables(), ""}, // the districts are there
		{"Phòng Quản lý đô thị thẩm định", "H32.06", twoTiers(), ""},
		{"Phòng Kinh tế, Hạ tầng và Đô thị thẩm định", "", twoTiers(), ""},
		{"Sở Nội vụ thẩm định", "", merged, ""},
	} {
		p := sound()
		p.Route[1].Name, p.Route[1].Office = text(c.step, ""), c.office
		if got := faultsOf(p, c.tables); got != c.want {
			t.Errorf("%q: found %q, want %q", c.step, got, c.want)
		}
	}
}

func TestStepsMustFitTheLimit(t *testing.T) {
	for workingDays, want := range map[uint16]string{7: "", 8: "budget-tight", 9: "budget-over-limit"} {
		p := sound()
		p.Limit = directory.Limit{Amount: 10, Unit: directory.Day}
		for i := range p.Route {
			p.Route[i].Budget = 0
		}
		p.Route[1].Budget = 4 * workingDays
		if got := faultsOf(p, tables()); got != want {
			t.Errorf("%d working days in 10 days: found %q, want %q", workingDays, got, want)
		}
	}
}

func TestAProcedureMustAskForSomething(t *testing.T) {
	p := sound()
	p.Requirements, p.Form = nil, []byte(`{"type": "object", "properties": {"request": {}, "declaration": {}}}`)
	if got := faultsOf(p, tables()); got != "asks-nothing" {
		t.Errorf("without papers: found %q", got)
	}
	p.Requirements = []directory.Requirement{{ID: "a", Name: text("Đơn", ""), Originals: 1, Optional: true}}
	if got := faultsOf(p, tables()); got != "asks-nothing" {
		t.Errorf("with a paper that nobody must bring: found %q", got)
	}
	p.Requirements[0].Note = text("Khi cấp lại", "")
	if got := faultsOf(p, tables()); got != "" {
		t.Errorf("with the paper of a case: found %q", got)
	}
}

func TestPublishedRubbishBarsNoOtherChange(t *testing.T) {
	old := sound()
	old.Requirements[0].Name, old.Route[1].Budget = text("Hoặc bản sao", ""), 4000
	old.Route[0].Name = text("Phòng Tư pháp tiếp nhận", "")
	published := twoTiers()
	published.Procedures = []directory.Procedure{old}
	next := old
	next.Requirements = slices.Insert(slices.Clone(old.Requirements), 0,
		directory.Requirement{ID: "photo", Name: text("Ảnh", ""), Originals: 1})
	if got := faultsOf(next, published); got != "published-fault" {
		t.Errorf("with another paper: found %q", got)
	}
	next.Requirements[0].Name = text("Hoặc ảnh", "")
	if got := faultsOf(next, published); got != "fragment published-fault" {
		t.Errorf("with another fragment: found %q", got)
	}
}
