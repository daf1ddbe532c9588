package migrate_test

import (
	"fmt"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"motcua/directory"
	"motcua/directory/catalogue"
	"motcua/directory/catalogue/khanhhoa"
	"motcua/node/base/codelist"
	"motcua/node/integration/migrate"
)

// foundFrom reads the sample list with some words replaced, and returns the codes of its findings.
func foundFrom(t *testing.T, replaced ...string) (offices []directory.Office, findings []string) {
	file, err := os.ReadFile("testdata/co-quan-dak-lak.csv")
	if err != nil {
		t.Fatal(err)
	}

	file = []byte(strings.NewReplacer(replaced...).Replace(string(file)))
	offices, report, err := migrate.Founding("a.csv", file, khanhhoa.ReformDay)
	if err != nil {
		t.Fatal(err)
	}
	for _, f := range report.Findings {
		findings = append(findings, f.Code)
	}
	return offices, findings
}

func TestCodesAndNamesFoundAProvince(t *testing.T) {
	offices, findings := foundFrom(t)
	want := []string{"without_code", "without_code", "other_province", "inner_unit", "no_commune"}
	if !slices.Equal(findings, want) {
		t.Errorf("findings = %v, want %v", findings, want)
	}

	var got []string
	for _, o := range offices {
		got = append(got, fmt.Sprintf("%s|%s|%s|%s|%s", o.Code, o.Parent, o.Level, o.Unit, o.Names[0].Text.VI))
	}
	for _, want := range []string{
		"H15||province|66|Ủy ban nhân dân tỉnh Đắk Lắk",
		"H15.30|H15|province||Trung tâm Phục vụ hành chính công tỉnh",
		"H15.13|H15|department||Sở Tư pháp tỉnh Đắk Lắk",
		"H15.06.01.02|H15.06.01|department||Chi nhánh Văn phòng Đăng ký đất đai Tuy Hòa",
		"H15.101|H15|commune|22015|Ủy ban nhân dân phường Tuy Hòa",
	} {
		if !slices.Contains(got, want) {
			t.Errorf("%s is not among %q", want, got)
		}
	}
	if lacking := khanhhoa.ProvinceOf(offices).Lacking(); lacking != nil {
		t.Errorf("lacking = %v, want none", lacking)
	}
}

func TestEveryCommuneIsFoundByItsName(t *testing.T) {
	communes, _ := codelist.Named(codelist.Communes)
	withoutKind := regexp.MustCompile(`^(tỉnh|thành phố|Xã|Phường|Đặc khu) `)
	for _, form := range [][2]string{
		{"UBND {province}", "UBND {commune}"},
		{"{p}", "UBND {commune}, {province}"},
		{"Ủy ban nhân dân Thành phố {p}", "UBND {commune} - Thành phố {p}"},
		{"UBND tỉnh {p} - Tỉnh {p}", "{commune} tỉnh {p}"},
		{"UBND TP.{p}", "{c}"},
	} {
		lists := map[string]string{}
		for _, c := range communes.All() {
			name, province, _ := strings.Cut(c.Name.VI, ", ")
			r := strings.NewReplacer("{province}", province, "{p}", withoutKind.ReplaceAllString(province, ""),
				"{commune}", name, "{c}", withoutKind.ReplaceAllString(name, ""))
			if lists[province] == "" {
				lists[province] = "Mã cơ quan;Tên cơ quan;Cấp\nH90;" + r.Replace(form[0]) + ";Tỉnh\n"
			}
			lists[province] += fmt.Sprintf("H90.%s;%s;Xã\n", c.Code, r.Replace(form[1]))
		}
		if len(lists) != 34 {
			t.Fatalf("provinces = %d, want 34", len(lists))
		}

		for province, list := range lists {
			offices, report, err := migrate.Founding("a.csv", []byte(list), khanhhoa.ReformDay)
			if err != nil || len(report.Findings) > 0 || len(offices) != strings.Count(list, "H90") {
				t.Errorf("%s as %s: %d offices, %v, %v", province, form, len(offices), report.Findings, err)
				continue
			}
			for _, o := range offices[1:] {
				if string(o.Code) != "H90."+o.Unit {
					t.Errorf("as %s, %s has the unit %s", form, o.Code, o.Unit)
				}
			}
		}
	}
}

const phuTho = "Mã cơ quan;Tên cơ quan;Cấp;Trạng thái;Ghi chú;Khác\nH44;UBND tỉnh Phú Thọ\n"

// understood words the offices in some rows of Phú Thọ, or else the open questions that stop its founding.
func understood(t *testing.T, rows string, answers ...string) string {
	known, err := migrate.FoundingChoices().Parse(answers)
	if err != nil {
		t.Fatal(err)
	}
	m := &catalogue.Meanings{Answers: known}
	found, err := migrate.FoundingAsking("a.csv", []byte(phuTho+rows), khanhhoa.ReformDay, m)
	if err != nil {
		t.Fatal(err)
	}

	var out []string
	if found.Report.Errors() > 0 {
		for _, q := range m.Asked {
			out = append(out, q.Text+"?")
		}
		return strings.Join(out, " ")
	}
	for _, o := range found.Open[1:] {
		out = append(out, fmt.Sprint(o.Level, " ", o.Names[0].Text.VI))
	}
	for _, o := range found.Closed {
		out = append(out, fmt.Sprint("closed ", o.Code))
	}
	return strings.Join(out, "; ")
}

func TestLevelAndStatusAreReadOrAskedAbout(t *testing.T) {
	const haHoa, health = "commune Ủy ban nhân dân xã Hạ Hòa", "department Sở Y tế"
	for _, c := range []struct{ rows, answer, want string }{
		{"H44.1;Hạ Hòa;Cấp xã", "", haHoa},
		{"II;UBND các xã, phường\nH44.1;Hạ Hòa", "", haHoa},
		{"CẤP XÃ (148 đơn vị)\nH44.1;Hạ Hòa", "", haHoa},
		{"H44.1;Trung tâm PVHCC xã Hạ Hòa\nH44.2;UBND xã Hạ Hòa;Cấp 2", "", haHoa},
		{"H44.1;Thanh tra tỉnh - Tỉnh Phú Thọ", "", "department Thanh tra tỉnh Phú Thọ"},
		{"H44.1;Sở Y tế tỉnh Phú Thọ - Tỉnh Phú Thọ", "", health + " tỉnh Phú Thọ"},
		{"H44.1;Bảo hiểm xã hội tỉnh Phú Thọ", "", "department Bảo hiểm xã hội tỉnh Phú Thọ"},
		{";Các sở, ban, ngành\nH44.1;Quỹ Đất", "", "department Quỹ Đất"},
		{"H44.1;Sở Y tế;;Ngừng hoạt động\nH44.2;Sở Y tế;;Đang hoạt động", "", health + "; closed H44.1"},
		{"I;Đã giải thể\n;Cấp tỉnh\nH44.1;Sở Y tế\nII;Cấp xã\nH44.2;Hạ Hòa", "", haHoa + "; closed H44.1"},
		{"Đã giải thể\nCấp tỉnh\nH44.1;Sở Y tế\nCấp xã\nH44.2;Hạ Hòa", "", "closed H44.1; closed H44.2"},

		{"H44.1;Hạ Hòa", "H44.1=commune", haHoa},
		{"H44.1;Hạ Hòa;Cấp tỉnh", "H44.1=commune", haHoa},
		{"H44.1;Hạ Hòa;Cơ sở", "Cơ sở=commune", haHoa},
		{"H44.1;Hạ Hào - Tỉnh Phú Thọ", "H44.1=omit", ""},
		{"H44.1;Hạ Hào;Xã", "H44.1=omit", ""},
		{"H44.1;Sở Y tế;Cấp xã", "H44.1=department", health},
		{"H44.1;Trung tâm Phục vụ hành chính công Hạ Hòa", "H44.1=commune", haHoa},
		{"H44.1;Văn phòng UBND xã Hạ Hòa", "H44.1=commune", haHoa},
		{";Đơn vị sự nghiệp\nH44.1;Quỹ Đất", "Đơn vị sự nghiệp=omit", ""},
		{"H44.1;Sở Y tế;;0", "0=closed", "closed H44.1"},
		{"H44.1;Sở Y tế;;;Đổi tên", "Đổi tên=open", health},
		{"H44.1;Sở Y tế (cũ)", "Sở Y tế (cũ)=closed", "closed H44.1"},
		{"H44.1;Sở Y tế;;Hoạt động;Đã giải thể", "H44.1=open", health},
		{"H44.1;Sở Y tế;;;;Đã giải thể", "Khác=ignore", health},
		{"H44.1;Sở Y tế\nH44.2;Sở Y tế", "H44.1=closed", health + "; closed H44.1"},
	} {
		got := understood(t, c.rows)
		if text, _, asks := strings.Cut(c.answer, "="); asks {
			if !strings.Contains(got, text+"?") {
				t.Errorf("%q: got %q, want a question about %s", c.rows, got, text)
			}
			got = understood(t, c.rows, c.answer)
		}
		if got != c.want {
			t.Errorf("%q: got %q, want %q", c.rows, got, c.want)
		}
	}
}

func FuzzFounding(f *testing.F) {
	f.Add("II;Cấp xã\nH44.1;Hạ Hòa - Tỉnh Phú Thọ;Xã;Hoạt động\nH44.2;Sở Y tế;;Đã giải thể")
	f.Fuzz(func(t *testing.T, rows string) {
		offices, _, _ := migrate.Founding("a.csv", []byte(phuTho+rows), khanhhoa.ReformDay)
		for _, o := range offices {
			if o.Level == "" || o.Level == "commune" && o.Unit == "" {
				t.Errorf("%+v", o)
			}
		}
	})
}

func TestAFaultyListFoundsNothing(t *testing.T) {
	for _, c := range [][3]string{
		{"TỈNH ĐẮK LẮK", "TỈNH", "no_province"},
		{"H15,", "H15.00,", "no_province"},
		{"H15.102", "H15.101", "twice"},
		{"Xã Ea Kar", "Phường Tuy Hòa", "twice"},
		{"H15.03", "H15.0/3", "invalid"},
	} {
		if _, findings := foundFrom(t, c[0], c[1]); !slices.Contains(findings, c[2]) {
			t.Errorf("with %s: findings = %v, want %s", c[1], findings, c[2])
		}
	}
}
