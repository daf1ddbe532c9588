package resultkind

import (
	"strings"
	"testing"

	"motcua/directory/catalogue"
	"motcua/directory/catalogue/khanhhoa"
)

func TestEachProcedureHasOneOfThreeKinds(t *testing.T) {
	b := Read(nil)
	for code, want := range map[string]Kind{
		"1.004873": Own, "1.001193": Register, "1.001193.H32": Register, "1.011441": Register, "1.001612": Register,
		"2.000815": Unknown, "9.999999.H32": Unknown, "": Unknown,
	} {
		if got := b.Of(code).At("decide").Kind; got != want {
			t.Errorf("%s: %s, want %s", code, got, want)
		}
	}
	if bundle := b.Of("2.002622"); bundle.At("death").Kind != Register || bundle.At("funeral_money").Kind != Unknown {
		t.Errorf("a bundle: %+v", bundle)
	}
	if got := Read([]byte(`{"own": ["1.001193"]}`)); got.Of("1.001193").Kind != Own || len(got.Registers) > 0 {
		t.Errorf("a published book does not replace the built-in one: %+v", got)
	}
}

func TestTitlesOfARegisterAreRecognised(t *testing.T) {
	for title, want := range map[string]string{
		"GIẤY KHAI SINH": "civil_status", " giay  khai-sinh (bản sao)": "civil_status",
		"Bản sao Trích lục khai tử": "civil_status", "Giấy chứng nhận quyền sử dụng đất, quyền sở hữu": "land",
		"Giấy xác nhận tình trạng hôn nhân": "", "Quyết định thu hồi Giấy khai sinh": "", "": "",
	} {
		if s, _ := Read(nil).Issuer(title); s.ID != want {
			t.Errorf("%q: %q, want %q", title, s.ID, want)
		}
	}
}

func TestLint(t *testing.T) {
	for _, s := range []khanhhoa.State{khanhhoa.ThreeTiers, khanhhoa.TwoTiers} {
		if found := Lint(Builtin(), catalogue.Tables{Procedures: s.Procedures()}); len(found) > 0 {
			t.Errorf("%s: %+v", s, found)
		}
	}
	tables := catalogue.Tables{Procedures: khanhhoa.Procedures()}
	for _, slip := range []struct{ old, typed, says string }{
		{`"own": [`, `"own": ["1.001193",`, "named twice"},
		{`"own": [`, `"own": ["1.999999",`, "has no"},
		{`"own"`, `"owns"`, "unknown field"},
		{`"death"`, `"check"`, "no decision"},
		{`"2.002622": `, `"1.004873": `, "not among"},
		{`"id": "land"`, `"id": "business"`, "repeated"},
		{`"id": "land"`, `"id": "land", "dates": "mm/dd"`, "dd/mm/yyyy"},
		{`"steps"`, `"orders": [{"procedures": ["1.001193"], "items": ["cause"]}], "steps"`, "1.001193/cause"},
		{`"Giấy chứng tử"`, `" "`, "missing"},
	} {
		found := Lint([]byte(strings.Replace(builtin, slip.old, slip.typed, 1)), tables)
		if len(found) == 0 || !strings.Contains(found[0].Words("en"), slip.says) {
			t.Errorf("%s: %+v", slip.typed, found)
		}
	}
}
