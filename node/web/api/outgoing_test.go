package api

import (
	"strings"
	"testing"

	ot "motcua/node/testkit/officetest"
)

func TestAProgramsNumberIsEnteredOnce(t *testing.T) {
	p := ot.NewProvince(t)
	commune, district := newProgram(p, ot.Commune), newProgram(p, ot.District).mandated()
	numbered := func() string { return strings.Replace(approving(district), "{", `{"number": "3/QĐ-UBND", `, 1) }
	_, first := atTheDistrict(commune, district)
	district.post(first+"/decide", numbered()).is(200)
	_, second := atTheDistrict(commune, district)
	district.post(second+"/decide", numbered()).is(409, "rule", "number")
	district.get("/outgoing").is(200, "documents.0.number", "3/QĐ-UBND", "documents.0.signed", "false",
		"missing.0.last", "2", "missing.0.cause", "elsewhere")
}

func TestAProgramIsWarnedOfAnAnswerAfterTheDueDate(t *testing.T) {
	g := newProgram(withCatalogue(t), ot.Commune)
	at := "/dossiers/" + g.post("/dossiers", `{"procedure": "1.012812", "channel": "in_person",
		"applicant": {"name": "Sáu", "identity": "056150000123"}}`).is(201).at("id")
	const letter = `{"body": "Công an xã", "question": "Đất của ai?", "until": "`
	if body := g.post(at+"/refer", letter+`2026-11-26"}`).is(200).Body.String(); strings.Contains(body, "warnings") {
		t.Errorf("an answer in time is warned of: %s", body)
	}
	g.post(at+"/refer", letter+`2027-06-01"}`).is(200, "warnings.0.code", "answer_after_due")
	g.post(at+"/consult", `{"question": "Của ai?", "offices": [{"office": "H32.568", "until": "2027-06-01"}]}`).
		is(200, "warnings.0.code", "answer_after_due")
	g.post(at+"/ask_duty", `{"until": "2027-06-01"}`).is(200, "warnings", "")
}
