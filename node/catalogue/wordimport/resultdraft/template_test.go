package resultdraft

import (
	"encoding/json"
	"maps"
	"slices"
	"testing"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/catalogue/resulttemplate"
	"motcua/node/catalogue/wordimport"
	"motcua/node/document/docx"
	"motcua/node/document/wordform"
	"motcua/node/dossier/form"
)

const schema = `{"type": "object", "additionalProperties": false, "properties": {
"seat": {"type": "string", "title": "Địa chỉ", "maxLength": 99, "x-order": 1},
"loads": {"type": "array", "title": "Chở", "uniqueItems": true, "x-order": 2, "items": {"oneOf": [
  {"const": "a", "title": "Khách"}, {"const": "b", "title": "Hàng"}]}},
"cars": {"type": "array", "title": "Xe", "maxItems": 9, "x-order": 3, "items": {
  "type": "object", "additionalProperties": false,
  "properties": {"plate": {"type": "string", "title": "Biển số", "maxLength": 20, "x-order": 1}}}}}}`

func draft() wordimport.Draft {
	at := func(n int) []docx.Spot { return []docx.Spot{{Paragraph: n}} }
	return wordimport.Draft{File: digest.Of(nil), Questions: []wordimport.Question{
		{ID: "a", Label: "Địa chỉ", Mark: wordimport.LeftOut}, {ID: "b", Label: "Địa chỉ", Mark: wordimport.LeftOut},
		{ID: "c", Label: "CHỞ", Kind: wordimport.Ticks, Options: []wordimport.Option{{ID: "x", Label: "Hàng"}},
			Ties: []wordform.Tie{{At: at(1), ID: "c", Part: wordform.Tick, Option: "x"}}},
		{ID: "t.d", Label: "Biển số", Column: true, Ties: []wordform.Tie{{At: at(2), ID: "t.1.d"}}},
	}}
}

var suggested = map[string]string{"c": "loads", "t.d": "cars.*.plate"}

func TestOnlyALabelWithoutANamesakeIsSuggested(t *testing.T) {
	if got := Suggest(draft(), Sources(directory.Procedure{Form: []byte(schema)})); !maps.Equal(got, suggested) {
		t.Errorf("suggested %v, want %v", got, suggested)
	}
}

type published []byte

func (body published) Annex(name string, _ directory.Date) (directory.Annex, bool) {
	return directory.Annex{Body: []byte(body)}, name != resulttemplate.Annex
}

func TestBlanksTakeAnswersAndAskWhatAnEarlierFormLacks(t *testing.T) {
	f, err := form.Compile([]byte(schema))
	if err != nil {
		t.Fatal(err)
	}
	body, _ := json.Marshal(FromDraft(draft(), suggested))
	d, _ := resulttemplate.On(published(body), "2026-12-01").For("9.000001")
	for answers, want := range map[string][]string{
		`{"loads": ["a", "b"], "cars": [{"plate": "79A"}, {"plate": "79B"}]}`: {"yes", "2", "79A", "79B"},
		`{}`: {"empty", "empty", "empty"},
	} {
		facts := resulttemplate.Facts{Answers: map[string]string{}}
		for id, words := range f.Say([]byte(answers)) {
			facts.Answers[id] = words.VI
		}
		var got []string
		for _, e := range d.Entries(facts, nil) {
			if !e.Spare {
				got = append(got, e.Value+string(e.Fault))
			}
		}
		if !slices.Equal(got, want) {
			t.Errorf("%s gives %q, want %q", answers, got, want)
		}
	}
}

func TestWarningsKnowABlankByItsLabelOrSource(t *testing.T) {
	for _, c := range []struct{ label, source, want string }{
		{"Cấp cho", "mother.name", "name"},
		{"Cấp cho", "ho_va_ten_vo", "name"},
		{"Số", "mother.paper.number", "identity"},
		{"Số", "payout.number", "account"},
		{"Tại", "payout.bank", "payout"},
		{"Số tài khoản", Typed, "account"},
		{"Tình trạng hôn nhân", "status", "status"},
		{"Họ tên", Typed, ""},
		{"Biển số", "plate", ""},
	} {
		d := wordimport.Draft{Questions: []wordimport.Question{{ID: "a", Label: c.label, Ties: []wordform.Tie{{ID: "a"}}}}}
		if got := FromDraft(d, map[string]string{"a": c.source}).Blanks[0].Like; got != c.want {
			t.Errorf("%s from %q is like %q, want %q", c.label, c.source, got, c.want)
		}
	}
}
