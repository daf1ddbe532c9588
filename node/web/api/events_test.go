package api

import (
	"bufio"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	ot "motcua/node/testkit/officetest"
)

func TestEventsInPagesAndTheWebhookOfAKey(t *testing.T) {
	p := ot.NewProvince(t)
	p.Chart()
	g := newProgram(p, ot.Commune)
	g.submitted()
	second := g.submitted()
	next := g.get("/events?limit=1").is(200, "more", "true", "items.0.type", "vn.motcua.dossier.accepted").at("next")
	e := g.get("/events?after="+next).
		is(200, "more", "false", "items.0.subject", strings.TrimPrefix(second, "/dossiers/"))
	g.get(second + "/files/" + e.at("items.0.data.files.0.id")).is(200)
	g.get("/events?after=now").is(200, "items", "[]", "next", e.at("next"))
	g.get("/events/stream?after=3").is(400, "code", "invalid")
	g.get("/events/signers").is(200)

	const hook = "/events/webhook" // nothing delivers in this test
	g.do("PUT", hook, `{"url": "http://127.0.0.1"}`).is(400)
	g.do("PUT", hook, `{"url": "https://a:b@program.invalid/c", "after": "1"}`).
		is(200, "origin", "https://program.invalid", "taken", "1")
	newProgram(p, ot.Commune).get(hook).is(404)
	g.do("DELETE", hook, "").is(204)
	g.get(hook).is(404)
}

func TestAStreamOfEventsGoesOnAndEndsWithItsKey(t *testing.T) {
	p := ot.NewProvince(t).WithFields()
	g := newProgram(p, ot.Commune)
	g.node.ReceivesBirth()
	server := httptest.NewServer(g.handler)
	defer server.Close()
	r := ot.MustOf(http.NewRequest("GET", server.URL+Base+"/events/stream?after=0", nil))
	r.Header.Set("Authorization", "Bearer "+g.secret)
	r.Header.Set("Last-Event-ID", g.get("/events").at("next"))
	body := ot.MustOf(server.Client().Do(r)).Body
	defer body.Close()
	in, line, want := bufio.NewReader(body), "", g.node.ReceivesBirth().Code
	for !strings.HasPrefix(line, "data: ") {
		line = ot.MustOf(in.ReadString('\n'))
	}
	ot.Must(t, g.node.Keys.Revoke(t.Context(), p.Admin(ot.Commune), g.key.ID))
	g.node.ReceivesBirth()
	if rest := string(ot.MustOf(io.ReadAll(in))); !strings.Contains(line, want) || strings.Contains(rest, "data") {
		t.Errorf("got %s and then %s, want %s alone", line, rest, want)
	}
}

func TestADossierHasTheReferenceThatItsEventNames(t *testing.T) {
	p := ot.NewProvince(t)
	commune, district := newProgram(p, ot.Commune), newProgram(p, ot.District).mandated()
	root, child := atTheDistrict(commune, district)
	district.post(child+"/decide", approving(district)).is(200)
	district.post(child+"/report", `{}`).is(200)
	p.Carry()
	for g, at := range map[*program]string{commune: root, district: child} {
		reference := g.get(at).at("results.0.reference")
		if !strings.Contains(g.get("/events").Body.String(), `"result":"`+reference+`"`) {
			t.Errorf("no event at %s names the result %q", g.node.Code, reference)
		}
	}
}
