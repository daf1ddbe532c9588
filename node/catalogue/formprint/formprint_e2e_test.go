//go:build e2e

package formprint

import (
	"fmt"
	"maps"
	"net/url"
	"reflect"
	"slices"
	"strings"
	"testing"

	"motcua/directory"
	"motcua/directory/catalogue/khanhhoa"
	"motcua/node/document/layout"
	"motcua/node/dossier/form"
	"motcua/node/testkit/formtest"
	"motcua/node/testkit/printtest"
)

// embedded is one procedure for each embedded form of both States.
func embedded() (out []directory.Procedure) {
	seen := map[string]bool{}
	for _, p := range slices.Concat(khanhhoa.TwoTiers.Procedures(), khanhhoa.Procedures()) {
		if !seen[string(p.Form)] {
			seen[string(p.Form)], out = true, append(out, p)
		}
	}
	return out
}

func says(t *testing.T, name string, f Filing, words ...string) string {
	t.Helper()
	b, err := f.PDF()
	if err != nil {
		t.Fatal(err)
	}
	printtest.Save(t, name+".pdf", b)
	return strings.Join(printtest.Says(t, b, words...), " ")
}

func TestEveryOfficialFormHasALayoutThatPlacesEveryQuestion(t *testing.T) {
	official := 0
	for _, p := range embedded() {
		f := compiled(t, p)
		if err := Lint(p.Form); err != nil {
			t.Errorf("%s: %v", p.Code, err)
		}
		if f.About().Source == "" {
			continue
		}
		official++
		l, own := ownLayout(f)
		placed := l.placed(f)
		for _, q := range f.Fields() {
			if !own || !placed(q) {
				t.Errorf("%s: %s has no place", p.Code, q.ID)
			}
		}
		says(t, p.Code+"-blank", Filing{Procedure: p}, "Kính gửi:", "ngày ...... tháng ...... năm", "Trang 1/")
		says(t, p.Code+"-filled", filled(t, p, formtest.Sample(f)), "phường Nha Trang", "ngày 26 tháng 12 năm 2026")
	}
	if official < 20 {
		t.Errorf("%d official forms", official)
	}
}

// A written answer is looked for. Any other is taken away: if the paper stays the same, that answer is not on it.
func TestEveryAnswerShowsOnThePaper(t *testing.T) {
	for _, p := range embedded() {
		f, tried := compiled(t, p), map[string]bool{}
		l, _ := ownLayout(f)
		for _, typed := range formtest.Samples(f) {
			whole := filled(t, p, typed)
			pages, said := drawn(t, whole), f.Say(whole.Answers)
			text := bold(pages)
			for id := range f.Values(whole.Answers) {
				q, _ := f.Field(id)
				if q.Kind != form.Boolean && len(q.Options) == 0 && q.Kind != form.Time {
					if !strings.Contains(text, squeezed(said[id].VI)) {
						t.Errorf("%s: %s is %q, which is not printed", p.Code, id, said[id].VI)
					}
					continue
				}
				if tried[id] || !typed.Has(id) || declares(q) || slices.Contains(l.Implied, id) {
					continue
				}
				tried[id] = true
				fewer := maps.Clone(typed)
				fewer.Del(id)
				if reflect.DeepEqual(pages, drawn(t, filled(t, p, fewer))) {
					t.Errorf("%s: the paper is the same without %s", p.Code, id)
				}
			}
		}
	}
}

// longest fills every text to its limit, with as many rows as the bound of all answers allows.
func longest(f *form.Form, typed url.Values, word string) url.Values {
	out := maps.Clone(typed)
	for id, v := range typed {
		for _, table := range f.Fields() {
			for n := 2; n <= table.MaxRows && strings.HasPrefix(id, table.ID+".1."); n++ {
				out[strings.Replace(id, ".1.", fmt.Sprintf(".%d.", n), 1)] = v
			}
		}
	}
	for id := range out {
		if q, _ := f.Field(id); q.MaxLength > 0 && q.Pattern == "" {
			out.Set(id, strings.TrimSpace(string([]rune(strings.Repeat(word, q.MaxLength))[:q.MaxLength])))
		}
	}
	return out
}

func TestNothingIsCutOffWithTheLongestAnswersAndTheMostRows(t *testing.T) {
	for _, p := range embedded() {
		f := compiled(t, p)
		for _, word := range []string{"Q", "QQQ q "} {
			filing := filled(t, p, longest(f, formtest.Sample(f), word))
			want := 0
			for _, v := range f.Values(filing.Answers) {
				want += strings.Count(squeezed(v), "q")
			}
			pages := drawn(t, filing)
			if got := strings.Count(bold(pages), "q"); got < want || len(f.Values(filing.Answers)) == 0 {
				t.Errorf("%s: %d of %d letters are printed", p.Code, got, want)
			}
			for i, page := range pages {
				for _, s := range page.Shapes {
					foot := s.H == 8.5 && s.Italic
					if s.X < bound-1 || s.X+s.W > page.Width-edge+4 || !foot && s.Y > page.Height-edge {
						t.Fatalf("%s, page %d: %+v lies in the margin", p.Code, i+1, s)
					}
				}
			}
		}
	}
}

func TestEachSignerHasAPlaceBelowTheDeclaration(t *testing.T) {
	for code, roles := range map[string][]string{
		"1.000894": {"Bên nữ", "Bên nam"}, "1.012784": {"Người sử dụng đất", "Người cùng sử dụng đất"},
	} {
		p := procedure(t, code)
		says(t, code+"-roles", Filing{Procedure: p}, roles[0]+" (Ký", roles[1]+" (Ký")
		f := compiled(t, p)
		filing := filled(t, p, formtest.Sample(f))
		text := says(t, code+"-signers", filing)
		for _, s := range f.Signers(filing.Answers) {
			if !strings.Contains(text[strings.LastIndex(text, "cam đoan"):], "tên) "+s.Name) {
				t.Errorf("%s: %+v has no place: %s", code, s, text)
			}
		}
	}
	p := procedure(t, "1.013831")
	for n := range 40 {
		typed := formtest.Sample(compiled(t, p))
		typed.Set("change", strings.Repeat("dòng\n", n/2+1))
		typed.Set("exemption", strings.Repeat("dòng\n", (n+1)/2))
		pages := drawn(t, filled(t, p, typed))
		if !slices.ContainsFunc(pages[len(pages)-1].Shapes, func(s layout.Shape) bool {
			return strings.HasPrefix(s.Text, "Cam")
		}) {
			t.Errorf("with %d lines the signature stands alone", n)
		}
	}
}

func TestAFormWithoutALayoutFollowsItsStructure(t *testing.T) {
	general := khanhhoa.Procedures()[0]
	filing := filled(t, general, formtest.Sample(compiled(t, general)))
	filing.Filer.Name, filing.Code, filing.Printed = "Lê 中 Tám", "000.01.02.H32-261226-0001", "2026-12-28"
	says(t, "general", filing, "người yêu cầu: Nguyễn Thị Hồng", "tên) Lê [U+4E2D] Tám", "in ngày 28/12/2026")
	says(t, "general-blank", Filing{Procedure: general}, "người yêu cầu: ....")
	for _, code := range []string{"1.001612", "1.013978", "1.001776"} {
		p := changed(t, procedure(t, code), func(schema map[string]any) { delete(schema, "x-print") })
		f := compiled(t, p)
		says(t, code+"-plain-blank", Filing{Procedure: p})
		for i, typed := range formtest.Samples(f) {
			filing := filled(t, p, typed)
			text, said := bold(drawn(t, filing)), f.Say(filing.Answers)
			for id := range f.Values(filing.Answers) {
				q, _ := f.Field(id)
				if q.Kind != form.Boolean && len(q.Options) == 0 && !strings.Contains(text, squeezed(said[id].VI)) {
					t.Errorf("%s: %s is not printed", code, id)
				}
			}
			if i == 0 {
				says(t, code+"-plain", filing)
			}
		}
	}
}

func TestALayoutFollowsTheChangesOfItsForm(t *testing.T) {
	p := changed(t, procedure(t, "1.000656"), func(schema map[string]any) {
		questions := schema["properties"].(map[string]any)
		questions["grave"] = map[string]any{"type": "string", "title": "Nơi an táng {x}", "maxLength": 99}
		delete(questions, "copies")
	})
	if err := Lint(p.Form); err == nil || !strings.Contains(err.Error(), `"copies" is no question`) {
		t.Errorf("lint: %v", err)
	}
	fit := Fit(compiled(t, p))
	p = changed(t, p, func(schema map[string]any) { schema["x-print"] = fit })
	if err := Lint(p.Form); err != nil {
		t.Error(err)
	}
	says(t, "changed", Filing{Procedure: p, Answers: []byte(`{"grave":"Suối Đá"}`)},
		"Nơi cư trú cuối cùng", "Nơi an táng {x}: Suối Đá Tôi cam đoan")
}

func TestTheWholeNameOfABusinessIsPrintedOnce(t *testing.T) {
	for _, name := range []string{"Tạp hóa Mai", "Hộ kinh doanh Tạp hóa Mai"} {
		f := filled(t, procedure(t, "1.001612"), url.Values{"business.name": {name}})
		says(t, "business-name", f, "(chữ in hoa): HỘ KINH DOANH TẠP HÓA MAI")
	}
}
