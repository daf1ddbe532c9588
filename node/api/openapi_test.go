package api

import (
	"testing"

	"motcua/crypto/golden"
	ot "motcua/node/office/officetest"
)

func TestTheDocumentIsThatOfTheCode(t *testing.T) {
	const path = "../../deploy/openapi.json"
	g := newProgram(ot.NewProvince(t), ot.Commune)
	served := g.raw("GET", "/openapi.json", "", "Authorization", "").is(200, "openapi", "3.1.0").Body.Bytes()
	golden.Generated(t, path, served) // a change may only add
}
