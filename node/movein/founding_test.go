package movein_test

import (
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"

	"motcua/directory"
	"motcua/directory/khanhhoa"
	"motcua/node/internal/catalogue/codelist"
	"motcua/node/movein"
)

// foundFrom reads the sample list with some words replaced, and returns the codes of its findings.
func foundFrom(t *testing.T, replaced ...string) (offices []directory.Office, findings []string) {
	file, err := os.ReadFile("testdata/co-quan-dak-lak.csv")
	if err != nil {
		t.Fatal(err)
	}

	file = []byte(strings.NewReplacer(replaced...).Replace(string(file)))
	offices, report, err := movein.Founding("a.csv", file, khanhhoa.ReformDay)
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
	t.Run("alone", func(t *testing.T) { findsEveryCommune(t, false) })
	t.Run("with its province", func(t *testing.T) { findsEveryCommune(t, true) })
}

func findsEveryCommune(t *testing.T, withProvince bool) {
	communes, _ := codelist.Named(codelist.Communes)
	rows := map[string]string{}
	for _, c := range communes.All() {
		name, province, _ := strings.Cut(c.Name.VI, ", ")
		if withProvince {
			name += ", " + province
		}
		rows[province] += fmt.Sprintf("H90.%s,\"UBND %s\"\n", c.Code, name)
	}

	for province, list := range rows {
		file := "Mã cơ quan,Tên cơ quan\nH90,UBND " + province + "\n" + list
		offices, report, err := movein.Founding("a.csv", []byte(file), khanhhoa.ReformDay)
		if err != nil || len(report.Findings) > 0 {
			t.Errorf("%s: %v, %v", province, report.Findings, err)
			continue
		}
		for _, o := range offices[1:] {
			if string(o.Code) != "H90."+o.Unit {
				t.Errorf("%s has the unit %s", o.Code, o.Unit)
			}
		}
	}
}

func TestAFaultyListFoundsNothing(t *testing.T) {
	for _, c := range [][3]string{
		{"TỈNH ĐẮK LẮK", "TỈNH", "no_province"},
		{"H15.102", "H15.101", "twice"},
		{"Xã Ea Kar", "Phường Tuy Hòa", "twice"},
		{"H15.03", "H15.0/3", "invalid"},
	} {
		if _, findings := foundFrom(t, c[0], c[1]); !slices.Contains(findings, c[2]) {
			t.Errorf("with %s: findings = %v, want %s", c[1], findings, c[2])
		}
	}
}
