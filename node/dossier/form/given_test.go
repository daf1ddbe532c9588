package form_test

import (
	"fmt"
	"strings"
	"testing"

	"motcua/node/base/codelist"
	"motcua/node/dossier/form"
)

const givenForm = `{"type": "object", "additionalProperties": false, "required": ["name"], "properties": {
	"name": {"type": "string", "maxLength": 9, "title": "Tên", "x-order": 1},
	"away": {"type": "boolean", "title": "Đi vắng", "x-order": 2},
	"home": {"type": "object", "x-list": "communes", "title": "Xã", "x-order": 3,
		"x-when": {"field": "away", "not": true}},
	"kin": {"type": "array", "maxItems": 3, "title": "Người thân", "x-order": 4, "items": {"type": "object",
		"additionalProperties": false, "required": ["name"], "properties": {
		"name": {"type": "string", "maxLength": 9, "title": "Tên"},
		"age": {"type": "integer", "minimum": 0, "maximum": 120, "title": "Tuổi"}}}}}}`

func texts(s string) map[string]string {
	out := map[string]string{}
	for pair := range strings.SplitSeq(s, ";") {
		id, text, _ := strings.Cut(pair, "=")
		out[id] = text
	}
	return out
}

func outcome(answers []byte, problems []form.Problem) string {
	out := string(answers)
	for _, p := range problems {
		out += " !" + p.Field
	}
	return out
}

func TestTakePassesOverNothing(t *testing.T) {
	f, err := form.Compile([]byte(givenForm))
	if err != nil {
		t.Fatal(err)
	}
	const home = `{"home":{"code":"22366","name":"Phường Nha Trang, tỉnh Khánh Hòa"}}`
	for given, want := range map[string]string{
		"":                                     `{}`,
		"away=false":                           `{"away":false}`,
		"away=maybe":                           `{} !away`,
		"nmae=An;kin=An":                       `{} !kin !nmae`,
		"home=nha trang":                       home,
		"home.code=22366":                      home,
		"home.code=22366;home.name=Nha Trang":  home,
		"home.code=22333;home.name=Nha Trang":  `{} !home`,
		"home.code=22366;home.name=Tân An":     `{} !home`,
		"home=22366;away=true":                 `{"away":true} !home`,
		"kin.3.age=old;kin.3.name=An":          `{"kin":[{"name":"An"}]} !kin.3.age`,
		"kin.4.name=An;kin.01.age=1;kin.0.a=1": `{} !kin.0.a !kin.01.age !kin.4.name`,
	} {
		if got := outcome(f.Take(texts(given), false)); got != want {
			t.Errorf("%s: %s, want %s", given, got, want)
		}
	}
	if got := outcome(f.Take(texts("kin.2.age=7"), true)); got != `{"away":false,"kin":[{"age":7}]} !name !kin.2.name` {
		t.Errorf("as a whole: %s", got)
	}
}

func TestChangeKeepsWhatItDoesNotName(t *testing.T) {
	f, _ := form.Compile([]byte(givenForm))
	const before = `{"away":false,"kin":[{"age":7,"name":"An"},{"name":"Ba"}],"name":"Sáu"}`
	for given, want := range map[string]string{
		"kin.2.age=9":        `{"away":false,"kin":[{"age":7,"name":"An"},{"age":9,"name":"Ba"}],"name":"Sáu"}`,
		"kin=;kin.1.name=Tư": `{"away":false,"kin":[{"name":"Tư"}],"name":"Sáu"}`,
		"kin=;name=Bảy":      `{"away":false,"name":"Bảy"}`,
	} {
		if got := outcome(f.Change([]byte(before), texts(given))); got != want {
			t.Errorf("%s: %s, want %s", given, got, want)
		}
	}
}

func TestAFormHasTheListsThatItWasCompiledWith(t *testing.T) {
	lists, err := codelist.Read([]byte(`{"changes": [{"list": "communes", "code": "99001", "province": "56",
		"name": {"vi": "Xã Hòn Chồng"}, "source": "NQ 1"}]}`))
	if err != nil {
		t.Fatal(err)
	}
	for set, want := range map[*codelist.Set]int{nil: 1, lists: 0} {
		f, _ := form.CompileWith([]byte(givenForm), set)
		if _, problems := f.Take(texts("home=99001"), false); len(problems) != want {
			t.Errorf("%v, want %d", problems, want)
		}
	}
}

func FuzzTake(f *testing.F) {
	f.Add("kin.2.name=An;home.code=22366;away=1")
	f.Fuzz(func(t *testing.T, given string) {
		compiled, _ := form.Compile([]byte(givenForm))
		answers, _ := compiled.Take(texts(given), false)
		again, problems := compiled.Take(compiled.Values(answers), false)
		if len(problems) > 0 || fmt.Sprint(compiled.Values(again)) != fmt.Sprint(compiled.Values(answers)) {
			t.Errorf("%s is taken again as %s, %v", answers, again, problems)
		}
	})
}
