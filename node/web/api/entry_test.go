package api

import (
	"testing"

	"motcua/directory"
	ot "motcua/node/testkit/officetest"
)

func TestAProgramRecordsWhatARegisterHasIssued(t *testing.T) {
	p := withCatalogue(t)
	g := newProgram(p, ot.Commune).mandated()
	g.get("/procedures/2.000986").is(200, "result_kind.kind", "register", "result_kind.step", "birth")
	g.get("/procedures/1.004873").is(200, "result_kind.kind", "own")
	g.get("/procedures/2.000815").is(200, "result_kind.kind", "unknown")
	filed := func(code string) string {
		return "/dossiers/" + g.post("/dossiers", `{"procedure": "`+code+`", "channel": "in_person",
			"applicant": {"name": "Sáu", "identity": "056150000123"}}`).is(201).at("id")
	}
	entry := func() string { return `{"number": "12", "day": "2026-01-05", "file": {` + g.file(somePDF) + `}}` }
	g.post(filed("1.004873")+"/register", entry()).is(409)
	at := filed("2.002622")
	g.post(at+"/register", entry()).is(200)
	file := g.get(at).is(200, "register_entries.0.number", "12").at("register_entries.0.file.id")
	g.get(at).is(200, "results.0.id", file, "partial_results.0.ready", "true")
}

func TestTheCatalogueSaysWhoHandlesAProcedureAndHowMuchIsOnline(t *testing.T) {
	p := withCatalogue(t)
	p.Annexes = append(p.Annexes, directory.Annex{Name: "cards_3", Body: []byte(`{"cards": [{"procedure": "1.001193",
		"short": {"vi": "Giấy cho bé"}, "online": "partly", "why": "sign", "model_written": true}]}`)},
		directory.Annex{Name: "national", Body: []byte(`{"bridge": "H32.01", "elsewhere":
		[{"procedure": "1.001193", "system": "Bộ", "url": "https://example.org"}]}`)})
	newProgram(p, ot.Commune).get("/procedures/1.001193").is(200, "short_name.vi", "Giấy cho bé", "online", "partly",
		"online_reason", "sign", "handled_by.system", "Bộ", "handled_by.url", "https://example.org")
}
