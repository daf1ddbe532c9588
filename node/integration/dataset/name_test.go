package dataset

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"motcua/directory"
	"motcua/directory/catalogue/khanhhoa"
)

var plainName = regexp.MustCompile(`^[a-z][a-z0-9_]{0,62}$`)

func FuzzIdentifier(f *testing.F) {
	for _, s := range []string{"Diện tích (m²)", "", "2 bên", "漢字", strings.Repeat("a", 99), "xmin"} {
		f.Add(s)
	}
	f.Fuzz(func(t *testing.T, s string) {
		p := directory.Procedure{Code: s, Name: directory.Text{VI: s}}
		for _, name := range []string{identifier(s, maxColumn), procedureTable(s, p)} {
			if !plainName.MatchString(name) || name == "xmin" {
				t.Errorf("%q becomes %q", s, name)
			}
		}
	})
}

func TestEveryColumnOfTheCatalogueHasItsOwnNameAndAMeaning(t *testing.T) {
	fields, tables, seen := fieldTables(khanhhoa.Fields()), generalTables(Register), map[string]bool{}
	for _, p := range khanhhoa.Procedures() {
		s := subject{purpose: Register, layout: layOut(fields[p.Field], []directory.Procedure{p})}
		tables = append(tables, s.formRow())
	}
	for _, r := range Dictionary(tables...).Rows {
		if seen[r[0]] || !plainName.MatchString(r[1]) || !plainName.MatchString(r[2]) || slices.Contains(r, "") {
			t.Errorf("%q", r)
		}
		seen[r[0]] = true
	}
	if !seen["dat_dai_hoa_giai_tranh_chap_dat_dai_1_012812.dien_tich_m2"] {
		t.Error("the area of a parcel has lost its name")
	}
}

func TestLaterVersionsOfAFormOnlyAddColumns(t *testing.T) {
	version := func(name, properties string) directory.Procedure {
		return directory.Procedure{Code: "1.000001", Name: directory.Text{VI: name}, Form: []byte(
			`{"$schema":"https://json-schema.org/draft/2020-12/schema","type":"object","additionalProperties":false,` +
				`"properties":{` + properties + `}}`)}
	}
	l := layOut("dat_dai", []directory.Procedure{
		version("Cũ", `"b":{"type":"string","maxLength":9,"title":"Số"},`+
			`"c":{"type":"string","enum":["x"],"title":"Loại"}`),
		version("Mới", `"a":{"type":"string","format":"date","title":"Ngày quyết định"},`+
			`"b":{"type":"integer","minimum":0,"maximum":9,"title":"Số"},`+
			`"c":{"type":"string","enum":["y"],"title":"Kiểu"}`),
	})
	for answers, want := range map[string]string{
		`{"a":"1950","b":7,"c":"y"}`:      "so= loai=y ngay_quyet_dinh_2= nam_quyet_dinh_2=1950 so_2=7 ",
		`{"a":"Sáu","b":"Sáu","c":"Sáu"}`: "so= loai= ngay_quyet_dinh_2= nam_quyet_dinh_2= so_2= ",
	} {
		e, got := newEntry(Register, "", "", ""), ""
		l.put(e, l.read([]byte(answers), nil))
		for i, c := range e.Columns {
			got += fmt.Sprintf("%s=%s ", c.Name, e.Rows[0][i])
		}
		if got != want || l.name != "dat_dai_cu_1_000001" {
			t.Errorf("%s, %s: %s", l.name, answers, got)
		}
	}
}

func TestAPartialBirthKeepsItsMonthAndYear(t *testing.T) {
	l := layOut("ho_tich", []directory.Procedure{{Code: "1.000001", Form: []byte(`{"type": "object",
		"additionalProperties": false, "properties": {
		"born": {"type": "string", "format": "date", "title": "Ngày sinh"}}}`)}})
	for born, want := range map[string]string{
		"1950-03-07": `{"nam_sinh":1950,"ngay_sinh":"1950-03-07","thang_sinh":3}`,
		"1950-03":    `{"nam_sinh":1950,"thang_sinh":3}`,
		"1950":       `{"nam_sinh":1950}`,
	} {
		answers := l.read(fmt.Appendf(nil, `{"born":%q}`, born), nil)
		if got := l.object(Register, answers).text; got != want {
			t.Errorf("%s: %s, want %s", born, got, want)
		}
		if got := l.object(Statistics, answers).text; got != `{"nam_sinh":1950}` {
			t.Errorf("%s, for statistics: %s", born, got)
		}
	}
}

func TestANumberThatNamesSomethingIsNoAmount(t *testing.T) {
	version := func(plain bool) directory.Procedure {
		return directory.Procedure{Code: "1.000001", Form: fmt.Appendf(nil, `{"type": "object",
			"$schema": "https://json-schema.org/draft/2020-12/schema", "additionalProperties": false, "properties": {
			"a": {"type": "integer", "minimum": 1900, "maximum": 2100, "title": "Năm", "x-plain": true},
			"b": {"type": "integer", "minimum": 1, "maximum": 99999, "title": "Thửa", "x-plain": %t}}}`, plain)}
	}
	l := layOut("dat_dai", []directory.Procedure{version(false), version(true)})
	for purpose, want := range map[Purpose]string{Statistics: `{"nam":1990}`, Register: `{"nam":1990,"thua_2":417}`} {
		if got := l.object(purpose, l.read([]byte(`{"a":1990,"b":417}`), nil)).text; got != want {
			t.Errorf("%s has %s, want %s", purpose, got, want)
		}
	}
}
