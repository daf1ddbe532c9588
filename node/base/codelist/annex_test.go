package codelist

import (
	"encoding/json"
	"strings"
	"testing"
)

func changed(t *testing.T, changes string) (*Set, []Fault) {
	t.Helper()
	var b Book
	body := `{"home": "56", "changes": [` + strings.ReplaceAll(changes, `{"list"`, `{"source": "NQ 1", "list"`) + `]}`
	if err := json.Unmarshal([]byte(body), &b); err != nil {
		t.Fatal(err)
	}
	return b.Set()
}

func TestAnnexAddsRenamesAndEndsEntries(t *testing.T) {
	s, faults := changed(t, `
		{"list": "communes", "code": "99001", "name": {"vi": "phường Hòn Chồng"}, "province": "56"},
		{"list": "communes", "code": "22333", "ended": true, "became": ["99001"]},
		{"list": "communes", "code": "22390", "ended": true, "became": ["99001", "22366"]},
		{"list": "communes", "code": "22402", "name": {"vi": "Phường Cầu Đá"}},
		{"list": "provinces", "code": "56", "name": {"vi": "Thành phố Khánh Hòa"}},
		{"list": "provinces", "code": "12", "ended": true, "became": ["11"]},
		{"list": "countries", "code": "XKX", "name": {"vi": "Cô-xô-vô", "en": "Kosovo"}}`)
	if len(faults) > 0 {
		t.Fatal(faults)
	}
	for _, c := range []struct{ list, text, want string }{
		{Communes, "99001", "Phường Hòn Chồng, thành phố Khánh Hòa"},
		{Communes, "Phường Bắc Nha Trang, tỉnh Khánh Hòa", "Phường Hòn Chồng, thành phố Khánh Hòa"},
		{Communes, "Phường Vĩnh Thọ, Nha Trang", "Phường Hòn Chồng, thành phố Khánh Hòa"},
		{Communes, "Nam Nha Trang", "Phường Cầu Đá, thành phố Khánh Hòa"},
		{Communes, "Xã Mường Tè, tỉnh Lai Châu", "Xã Mường Tè, tỉnh Điện Biên"},
		{Communes, "Tây Nha Trang", ""},
		{Communes, "22333", ""},
		{Provinces, "Lai Châu", "Tỉnh Điện Biên"},
		{Countries, "kosovo", "Cô-xô-vô"},
	} {
		l, _ := s.Named(c.list)
		if got, _ := l.Resolve(c.text); got.Name.VI != c.want {
			t.Errorf("%q resolves to %v, want %q", c.text, got, c.want)
		}
	}
	l, _ := s.Named(Communes)
	if found := l.Search("Phường Tây Nha Trang", 2); len(found) != 2 || found[0].Code != "99001" ||
		found[1].Code != "22366" || found[1].Former != "Phường Tây Nha Trang" {
		t.Errorf("a ward that was split is found as %v", found)
	}
	if e, _ := list(t, Communes).ByCode("22402"); e.Name.VI != "Phường Nam Nha Trang, tỉnh Khánh Hòa" {
		t.Errorf("the embedded list has changed: %v", e)
	}
}

func TestHomeProvinceComesFirst(t *testing.T) {
	s, err := Read(Builtin())
	if err != nil {
		t.Fatal(err)
	}
	l, _ := s.Named(Communes)
	if found := l.Search("tan dinh", 1); found[0].Name.VI != "Xã Tân Định, tỉnh Khánh Hòa" {
		t.Error(found)
	}
}

func TestFaultsOfAnAnnex(t *testing.T) {
	for change, want := range map[string]string{
		`{"list": "wards", "code": "22366"}`:                                                 "one of the lists",
		`{"list": "communes", "code": "4", "name": {"vi": "Xã A"}}`:                          `like "00004"`,
		`{"code": "22366", "list": "communes", "name": {"vi": "Xã A"}}`:                      "the source",
		`{"list": "communes", "code": "22366"}`:                                              "a name, a province",
		`{"list": "communes", "code": "99001", "ended": true}`:                               "code of an entry",
		`{"list": "communes", "code": "99001", "name": {"vi": "Xã A"}}`:                      "commune's province",
		`{"list": "communes", "code": "22366", "name": {"vi": "Hòn Chồng"}}`:                 `like "Phường Ba Đình"`,
		`{"list": "communes", "code": "22366", "name": {"vi": "Xã A, tỉnh Khánh Hòa"}}`:      `like "Phường Ba Đình"`,
		`{"list": "communes", "code": "22366", "name": {"vi": "Phường Bắc Nha Trang"}}`:      "rename 22333 first",
		`{"list": "communes", "code": "22366", "ended": true, "became": ["99001"]}`:          `add "99001" first`,
		`{"list": "communes", "code": "22366", "became": ["22333"]}`:                         `"ended": true`,
		`{"list": "provinces", "code": "12", "ended": true}`:                                 "the one province",
		`{"list": "countries", "code": "VNM", "name": {"vi": "Việt Nam"}, "province": "56"}`: "only for a commune",
	} {
		s, faults := changed(t, change)
		if len(faults) != 1 || faults[0].Path != "changes[0]" || !strings.Contains(faults[0].Want, want) {
			t.Errorf("%s: %v, want %q", change, faults, want)
		}
		l, _ := s.Named(Communes)
		if e, _ := l.ByCode("22366"); e.Name.VI != "Phường Nha Trang, tỉnh Khánh Hòa" {
			t.Errorf("%s was applied: %v", change, e)
		}
	}
}
