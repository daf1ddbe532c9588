package api

import (
	"testing"

	ot "motcua/node/office/officetest"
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
	g.post(at+"/step", `{"step": "check"}`).is(200)
	file := g.get(at).is(200, "register_entries.0.number", "12", "results.0.id", "").at("register_entries.0.file.id")
	g.post(at+"/decide", `{"step": "death", "outcome": "approved"}`).is(200)
	g.get(at).is(200, "results.0.id", file, "partial_results.0.ready", "true")
}
