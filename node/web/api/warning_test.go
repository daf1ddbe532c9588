package api

import (
	"testing"

	ot "motcua/node/testkit/officetest"
)

func TestAProgramGetsTheWarningsOfADossier(t *testing.T) {
	g := newProgram(withCatalogue(t), ot.Commune)
	at := "/dossiers/" + g.post("/dossiers", `{"procedure": "1.012812", "channel": "in_person",
		"applicant": {"name": "Sáu", "identity": "056150000123"}}`).is(201).at("id")
	g.get(at).is(200, "warnings.0.code", "missing_document",
		"warning_records.0.action", "accept", "warning_records.0.not_shown.0.code", "missing_document")
}
