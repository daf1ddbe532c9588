package catalogue_test

import (
	"bytes"
	"strings"
	"testing"

	"motcua/directory"
	"motcua/directory/catalogue"
)

func TestTheSecondPersonIsShownEveryWord(t *testing.T) {
	long := strings.Repeat("Như trước đây. ", 30)
	shown := func(edit func(*directory.Procedure)) []string {
		plan, tb := change(t, edit)
		plan, _ = catalogue.PlanOfVersions(plan.Procedures(), nil, tb, nil)
		return plan.Changes[0].Words("vi")
	}
	for want, edit := range map[string]func(*directory.Procedure){
		"Phải có xe":   func(p *directory.Procedure) { p.Conditions.VI = long + "Phải có xe" },
		"Nghị định 99": func(p *directory.Procedure) { p.LegalBasis = []string{long, "Nghị định 99"} },
		"Nộp tận tay":  func(p *directory.Procedure) { p.Requirements[0].Note.VI = long + "Nộp tận tay" },
		"Pay in cash":  func(p *directory.Procedure) { p.Result.EN = "Pay in cash" },
		"Số thẻ": func(p *directory.Procedure) {
			p.Form = bytes.Replace(p.Form, []byte("{"), []byte(`{"$comment":"Số thẻ",`), 1)
		},
		"77 ngày làm việc": func(p *directory.Procedure) { p.Code, p.Limit.Amount = "9.000001", 77 },
		"8.000.000 đồng": func(p *directory.Procedure) {
			p.Code, p.Fees = "9.000001", []directory.Fee{{Name: text("Lệ phí", ""), Amount: 8_000_000}}
		},
	} {
		if got := strings.Join(shown(edit), "\n"); !strings.Contains(got, want) {
			t.Errorf("%q is not shown:\n%s", want, got)
		}
	}
	if got := shown(func(p *directory.Procedure) { p.Result.VI = "Giấy mới" }); len(got) != 4 {
		t.Errorf("want head, result, decision and dossiers, each once: %q", got)
	}
}
