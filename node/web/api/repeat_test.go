package api

import (
	"encoding/json"
	"errors"
	"net/http/httptest"
	"strings"
	"sync"
	"testing"

	ot "motcua/node/testkit/officetest"
)

func TestARepeatHasNoSecondEffectAndTheSameAnswer(t *testing.T) {
	p := ot.NewProvince(t)
	g, body := newProgram(p, ot.Commune), allowance+"}"
	g.post("/dossiers", body, tokenHeader, "").is(400, "code", "idempotency_key_missing")
	g.post("/dossiers", strings.Replace(body, "0901", "x", 1), tokenHeader, "one").is(400)

	replies := make([]reply, 8)
	var sending sync.WaitGroup
	for i := range replies {
		sending.Go(func() { replies[i] = g.raw("POST", "/dossiers", body, tokenHeader, "one") })
	}
	sending.Wait()
	at := "/dossiers/" + replies[0].at("id")
	g.post(at+"/step", `{"step": "check"}`, tokenHeader, "one").is(422, "code", "idempotency_key_reused")
	g.post(at+"/step", `{"step": "check"}`).is(200)

	g.node.Close()
	g.node.Open(ot.Commune)
	g.connect()
	last := g.post("/dossiers", strings.Replace(body, `"tuổi`, `  "tu\u1ed5i`, 1), tokenHeader, `"one"`).is(201)
	for _, r := range replies {
		if r.is(201).Body.String() != last.Body.String() || last.Header().Get("Idempotent-Replayed") != "true" {
			t.Errorf("%s and later %s with %v", r.Body, last.Body, last.Header())
		}
	}
	g.post("/dossiers", strings.Replace(body, "cao", "già", 1), tokenHeader, "one").is(422)
	g.get("/dossiers").is(200, "total", "1")
	newProgram(p, ot.Commune).post("/dossiers", body, tokenHeader, "one").is(201)
	g.get("/dossiers").is(200, "total", "2")
}

func TestACrashBetweenActAndAnswerLeavesOneAct(t *testing.T) {
	g := newProgram(ot.NewProvince(t), ot.Commune)
	at := g.submitted()
	chain := g.node.ChainOf(g.get(at).at("code"))
	c := &call{ctx: t.Context(), r: httptest.NewRequest("POST", "/", nil), key: g.key}
	c.r.Header.Set(tokenHeader, "one")
	in := actInput[stepInput]{dossierPath{chain.String()}, stepInput{Step: "check"}}
	(&repeats{store: g.node.Store}).once(c, []any{"finishStep", in}, func() ([]byte, error) {
		ot.Must(t, g.node.Acts.FinishStep(c.ctx, g.node.Keys.Actor(g.key), chain, "", c.token))
		return nil, errors.New("the power fails")
	})
	g.post(at+"/step", `{"step": "check"}`, tokenHeader, "one").is(200, "step", "approve")
	g.get(at).is(200, "history.1.event", "step_done", "history.2", "")
}

func TestAChangedRepeatAfterACrashMakesNoSecondDossier(t *testing.T) {
	g := newProgram(ot.NewProvince(t), ot.Commune)
	c := &call{ctx: t.Context(), r: httptest.NewRequest("POST", "/", nil), key: g.key}
	c.r.Header.Set(tokenHeader, "one")
	var in struct{ Body submission }
	ot.Must(t, json.Unmarshal([]byte(allowance+"}"), &in.Body))
	(&repeats{store: g.node.Store}).once(c, []any{"submit", in}, func() ([]byte, error) {
		ot.MustOf((&service{office: g.node.Office}).submit(c, in))
		return nil, errors.New("the power fails")
	})
	g.post("/dossiers", strings.Replace(allowance, "cao", "già", 1)+"}", tokenHeader, "one").
		is(422, "code", "idempotency_key_reused")
	g.post("/dossiers", allowance+"}", tokenHeader, "one").is(201)
	g.get("/dossiers").is(200, "total", "1")
}
