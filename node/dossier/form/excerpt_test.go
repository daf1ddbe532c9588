package form_test

import (
	"testing"

	"motcua/node/dossier/form"
)

func TestAnAnswerCanBeCorrectedFromItsExcerpt(t *testing.T) {
	const whole = `{"person":{"born":"1985-02-03","name":"Lê Hoa"},"purpose":"loan","spouse":"Lê Ba","status":"married"}`
	tried := 0
	for name, f := range officialForms(t) {
		if q, _ := f.Field("spouse"); !q.DependsOn("status") {
			continue
		}
		tried++

		excerpt := f.Excerpt([]byte(whole), func(q form.Field) bool { return q.ID == "spouse" })
		if want := `{"spouse":"Lê Ba","status":"married"}`; string(excerpt) != want {
			t.Errorf("%s: excerpt = %s, want %s", name, excerpt, want)
		}
		typed := form.AsPosted(map[string]string{"spouse": "Lê Tư"})
		answers, problems := f.Amending(excerpt, []string{"spouse"}).Decode(typed)
		if len(problems) > 0 || form.At(answers, "spouse") != `"Lê Tư"` {
			t.Errorf("%s: the correction gives %s with problems %v", name, answers, problems)
		}
	}
	if tried == 0 {
		t.Error("no form asks for a spouse")
	}
}
