package casework_test

import (
	"slices"
	"strings"
	"testing"

	"motcua/directory"
	"motcua/directory/catalogue/khanhhoa"
	"motcua/node/dossier/form"
	"motcua/node/dossier/resultkind"
	"motcua/node/result/registry"
	"motcua/node/testkit/formtest"
)

func TestAnswersAreSetOutAsTheRegisterWantsThem(t *testing.T) {
	var f *form.Form
	for _, p := range khanhhoa.TwoTiers.Procedures() {
		if p.Code == "1.001612" {
			f, _ = form.Compile(p.Form)
		}
	}
	answers := []byte(`{"capital":1250000,"declaration":true,"lines":[{"name":"Bán lẻ"},{"name":"Ăn uống"}],` +
		`"owner":{"born":"1985-03-02","name":"Nguyễn  Văn Hải"}}`)
	answered := func(r resultkind.Result) (out []string) {
		for _, it := range registry.Items(f, answers, r) {
			if it.Value != "" && it.Value != "Không" {
				out = append(out, it.ID+"="+it.Value)
			}
		}
		return out
	}
	want := []string{
		"owner.name=Nguyễn Văn Hải", "owner.born=02/03/1985", "lines.1.name=Bán lẻ", "lines.2.name=Ăn uống",
		"capital=1250000", "capital.words=" + f.Say(answers)["capital.words"].VI,
	}
	if got := answered(resultkind.Result{}); !slices.Equal(got, want) {
		t.Errorf("as the form: %q", got)
	}
	own := resultkind.Result{Order: []string{"capital", "owner.born"}, System: resultkind.System{Dates: "ddmmyyyy"}}
	want = []string{want[4], want[5], "owner.born=02031985", want[0], want[2], want[3]}
	if got := answered(own); !slices.Equal(got, want) {
		t.Errorf("as the register: %q", got)
	}
}

func TestAPlaceComesAsOneLineOrInParts(t *testing.T) {
	all := khanhhoa.TwoTiers.Procedures()
	birth := slices.IndexFunc(all, func(p directory.Procedure) bool { return p.Code == "1.001193" })
	f, _ := form.Compile(all[birth].Form)
	answers, _ := f.Decode(formtest.Sample(f))
	for style, want := range map[string]int{"line": 1, "parts": 3, "": 4} {
		items := registry.Items(f, answers, resultkind.Result{System: resultkind.System{Places: style}})
		items = slices.DeleteFunc(items, func(it registry.Item) bool {
			return !strings.HasPrefix(it.ID, "mother.residence")
		})
		if len(items) != want || !strings.HasSuffix(items[want-1].Value, "tỉnh Khánh Hòa") {
			t.Errorf("%q: %+v", style, items)
		}
	}
}
