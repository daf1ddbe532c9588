package api

import (
	"strings"
	"testing"

	"motcua/crypto/digest"
	"motcua/node/integration/events/cloudevent"
	"motcua/node/records/destruction/erasure"
	ot "motcua/node/testkit/officetest"
)

func TestADestroyedDossierSaysSo(t *testing.T) {
	p := ot.NewProvince(t).WithFields()
	m := p.MarkedDossier("Gonemark", "056199000001")
	g := newProgram(p, ot.Commune)
	g.get("/dossiers/" + m.Code).is(200)
	ot.MustOf(g.node.Eraser.Destroy(t.Context(), erasure.Decision{Number: "1"}, []digest.Digest{m.Chain}, nil))
	g.node.Erase()
	for _, id := range []string{m.Code, m.Alias, m.Chain.String()} {
		g.get("/dossiers/"+id).is(404, "code", "not_found", "cause", "destroyed")
	}
	if body := g.get("/dossiers/" + digest.Of(nil).String()).is(404).Body.String(); strings.Contains(body, "destroyed") {
		t.Errorf("an unknown dossier: %s", body)
	}
	g.get("/events?after=0").is(200, "items.0.type", cloudevent.Destroyed)
}
