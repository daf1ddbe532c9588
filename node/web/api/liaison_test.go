package api

import (
	"testing"

	"motcua/node/account/apikey"
	ot "motcua/node/testkit/officetest"
)

func TestAProgramWorksWithOtherOfficesAndOutsideBodies(t *testing.T) {
	p := withCatalogue(t)
	g, counts := newProgram(p, ot.Commune), newProgram(p, ot.Commune, func(k *apikey.Terms) { k.Personal = "none" })
	const land = `{"procedure": "1.012812", "channel": "in_person",
		"applicant": {"name": "Sáu", "identity": "056150000123"}}`
	at := "/dossiers/" + g.post("/dossiers", land).is(201).at("id")
	g.post(at+"/consult", `{"question": "Đất của ai?", "offices": [{"office": "H32.568"}]}`).is(200)
	g.post(at+"/ask_duty", `{}`).is(200, "status", "waiting")
	d := g.get(at).is(200, "exchanges.0.question", "Đất của ai?", "exchanges.1.body", "Cơ quan thuế")
	counts.get(at).is(200, "exchanges.0.question", "")
	g.post(at+"/lapse", `{"exchange": "`+d.at("exchanges.0.id")+`", "reason": "Đã rõ"}`).is(200)
	g.post(at+"/answer", `{"exchange": "`+d.at("exchanges.1.id")+`", "verdict": "agrees", "number": "5"}`).is(200)
	g.post(at+"/settle_duty", `{"how": "paid", "file": {`+g.file(somePDF)+`}}`).is(200, "status", "processing")
	g.get(at).is(200, "exchanges.1.verdict", "agrees", "papers.0.available", "true")
}
