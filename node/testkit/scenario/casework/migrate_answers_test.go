package casework_test

import (
	"strings"
	"testing"

	"motcua/directory/catalogue"
	"motcua/node/integration/migrate"
	ot "motcua/node/testkit/officetest"
)

func withAnswers(t *testing.T, rows string) (*ot.Node, migrate.Order) {
	p, b := ot.NewProvince(t).WithOfficialForms(), &migrate.Book{Kind: migrate.OfDossiers}
	ot.Must(t, b.Read("a.csv", []byte("Mã hồ sơ,Mã thủ tục,Họ và tên,Ngày tiếp nhận,Ngày hẹn trả\n"+
		"7/2026/TN,1.001612,Nguyễn Thị Hồng,16/11/2026,30/11/2026\n")),
		b.Read("b.csv", []byte("Mã hồ sơ,Mục khai,Nội dung khai,Dòng của bảng\n7/2026/TN,"+
			strings.ReplaceAll(rows, "\n", "\n7/2026/TN,"))))
	all := migrate.Dossiers(b, p.Now)
	if b.Errors() > 0 {
		t.Fatal(b.Findings)
	}
	return p.Offices[ot.Commune], migrate.Order{System: "Hệ thống thử", By: "Người chuyển", Dossiers: all}
}

func TestAnswersMoveInWithTheirDossier(t *testing.T) {
	n, order := withAnswers(t, `owner.born,03/02/1994,
Chủ hộ kinh doanh > Giới tính,Nữ,
seat.site.commune,"Phường Vĩnh Hải, TP Nha Trang",
lines.name,Bán phở,1
lines.main,Có,1
lines.2.name,Bán nước,
capital,5.000.000,`)
	if r := ot.MustOf(n.Mover.Check(t.Context(), order)); r.Errors() > 0 ||
		!strings.Contains(r.Changes[0].What.VI, "Phường Bắc Nha Trang") {
		t.Fatalf("%+v", r)
	}
	code := ot.MustOf(n.Mover.Move(t.Context(), order))["7/2026/TN"]
	got := ot.MustOf(n.Ledger.Load("test", n.ChainOf(code))).State.Submission.Answers
	const want = `{"capital":5000000,"lines":[{"main":true,"name":"Bán phở"},{"name":"Bán nước"}],` +
		`"owner":{"born":"1994-02-03","sex":"female"},` +
		`"seat":{"site":{"commune":{"code":"22333","name":"Phường Bắc Nha Trang, tỉnh Khánh Hòa"}}}}`
	if string(got) != want {
		t.Errorf("got %s\nwant %s", got, want)
	}
}

func TestAnAnswerThatDoesNotFitIsNamedWithItsRow(t *testing.T) {
	for row, want := range map[string]string{
		"Màu mắt,đen,": "no question", "Giới tính,Nữ,": "owner.sex, members.sex", "lines.name,Bán phở,": "number of its row",
		"owner.sex,Nữ,2": "number of its row", "capital,2,": "already answered", "owner.born,hôm qua,": "date",
		"seat.site.commune,Tân An,": "Did you mean", "tax.address.street,12 Trần Phú,": "does not ask",
	} {
		n, order := withAnswers(t, "capital,1000000,\n"+row)
		var errors []migrate.Finding
		for _, f := range ot.MustOf(n.Mover.Check(t.Context(), order)).Findings {
			if f.Severity == catalogue.Error {
				errors = append(errors, f)
			}
		}
		if len(errors) != 1 || !strings.HasSuffix(errors[0].Place, ":3") || !strings.Contains(errors[0].Message.EN, want) {
			t.Errorf("%s: %+v, want %q", row, errors, want)
		}
	}
}
