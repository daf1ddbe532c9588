package api

import (
	"context"
	"net/http/httptest"
	"strings"
	"sync"
	"testing"
	"time"

	"motcua/directory"
	"motcua/node/account/apikey"
	ot "motcua/node/testkit/officetest"
)

func TestAKeyOpensItsOfficeUntilItEnds(t *testing.T) {
	p := ot.NewProvince(t)
	g := newProgram(p, ot.Commune, func(k *apikey.Terms) { k.Until = "2026-11-25" })
	for header, code := range map[string]string{
		"": "key_missing", g.secret: "key_missing", "Bearer " + g.key.Prefix(): "key_unknown",
		"Bearer " + g.secret + "0": "key_unknown", "Bearer " + newProgram(p, ot.District).secret: "key_unknown",
	} {
		g.do("GET", "/key", "", "Authorization", header).is(401, "code", code)
	}
	p.Now = time.Date(2026, 11, 25, 23, 59, 59, 0, directory.Zone)
	g.get("/key").is(200, "office", string(ot.Commune), "purpose", "ghi sổ")
	p.Now = p.Now.Add(time.Second)
	g.get("/key").is(401, "code", "key_expired")

	g = newProgram(p, ot.Commune)
	if g.node.Keys.Revoke(t.Context(), p.Officer(ot.Commune), g.key.ID) == nil {
		t.Error("an officer has revoked a key")
	}
	ot.Must(t, g.node.Keys.Revoke(t.Context(), p.Admin(ot.Commune), g.key.ID))
	for path, methods := range g.paths {
		for method := range methods.(object) {
			g.do(strings.ToUpper(method), path, "").is(401, "code", "key_revoked")
		}
	}
}

func TestAKeyKeepsToItsFieldsAndRoles(t *testing.T) {
	p := ot.NewProvince(t)
	g := newProgram(p, ot.Commune)
	at := g.submitted()
	d := g.get(at)

	land := newProgram(p, ot.Commune, func(k *apikey.Terms) { k.Fields = []string{"land"} }).mandated()
	for _, path := range []string{"", "/state", "/evidence", "/files/" + d.at("papers.0.id")} {
		land.get(at+path).is(403, "code", "other_field")
	}
	for _, query := range []string{"", "list=work", "q=anh", "q=" + d.at("code"), "procedure=1.001776"} {
		g.get("/dossiers?"+query).is(200, "total", "1")
		land.get("/dossiers?"+query).is(200, "total", "0", "items", "[]")
	}
	land.post(at+"/step", `{"step": "check"}`).is(403, "code", "other_field")
	land.post("/dossiers", allowance+"}").is(403, "code", "other_field")
	g.post("/dossiers", allowance+`, "papers": [{`+land.file(somePDF+"2")+`}]}`).is(400, "code", "upload_unknown")

	reader := newProgram(p, ot.Commune, func(k *apikey.Terms) { k.Roles = nil })
	reader.get(at).is(200, "allowed", "[]")
	reader.get("/dossiers?list=work&actionable=True").is(200, "total", "0")
	reader.post(at+"/step", `{"step": "check"}`).is(403, "rule", "role")
	reader.post("/dossiers", allowance+"}").is(403, "rule", "role")
	reader.post("/files", somePDF).is(403)
}

func TestAKeySeesOnlyItsPersonalData(t *testing.T) {
	p := ot.NewProvince(t)
	g := newProgram(p, ot.Commune)
	at := g.submitted()
	g.post(at+"/ask", `{"wants": [{"title": "Bệnh án", "reason": "bị mờ"}], "note": "gọi con trai"}`).is(200)
	needs := map[apikey.Personal][]string{
		apikey.PersonalName: {"Nguyễn", "Sổ trợ cấp"},
		apikey.PersonalAll:  {"056199000001", "0901234567", "Thôn", "tuổi", "của Ánh", "Bệnh án", "bị mờ", "con trai"},
	}
	statuses := map[apikey.Personal][]int{"none": {403, 403}, "name": {200, 403}, "all": {200, 200}}
	for degree, status := range statuses {
		k := newProgram(p, ot.Commune, func(k *apikey.Terms) { k.Personal = degree })
		d := k.get(at).is(200)
		seen := d.Body.String() + k.get("/dossiers?q="+d.at("code")).is(200, "total", "1").Body.String()
		for need, words := range needs {
			for _, w := range words {
				if got := strings.Contains(seen, w); got != (degree == need || degree == apikey.PersonalAll) {
					t.Errorf("a key for %q sees %q: %v", degree, w, got)
				}
			}
		}
		k.get(at + "/sheets/ask").is(status[1])
		k.get(at + "/print").is(status[1])
		k.get("/dossiers?q=anh").is(status[0])
		k.get("/dossiers?q=056199000001").is(status[1])
		k.get(at + "/files/" + d.at("papers.0.id")).is(status[1])
	}
}

// stalled is a body that says when it is read, and then waits.
type stalled struct {
	ctx  context.Context
	read chan<- struct{}
}

func (s stalled) Read([]byte) (int, error) {
	s.read <- struct{}{}
	<-s.ctx.Done()
	return 0, s.ctx.Err()
}

func TestABusyKeyCrowdsOutNobody(t *testing.T) {
	p := ot.NewProvince(t)
	g, other := newProgram(p, ot.Commune), newProgram(p, ot.Commune)
	other.handler = g.handler
	ctx, release := context.WithCancel(t.Context())
	read := make(chan struct{})
	var requests sync.WaitGroup
	for range maxRunning {
		r := httptest.NewRequest("POST", Base+"/dossiers", stalled{ctx, read})
		r.Header.Set("Authorization", "Bearer "+g.secret)
		requests.Go(func() { g.handler.ServeHTTP(httptest.NewRecorder(), r) })
		<-read
	}
	g.get("/key").is(429, "code", "busy")
	other.get("/key").is(200)
	release()
	requests.Wait()
	g.get("/key").is(200)
}

func TestWrongTermsAreToldWithWhatIsRight(t *testing.T) {
	n := ot.NewProvince(t).WithFields().Offices[ot.Commune]
	_, _, err := n.Keys.MakeHere(t.Context(), apikey.Terms{Fields: []string{"đất"}, Roles: []directory.Role{"x"}})
	for _, want := range []string{"civil_status", "specialist", "731 days"} {
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%v, want %q", err, want)
		}
	}
}

func TestAKeyAtAPortalSeesNothingOfOtherOffices(t *testing.T) {
	p := ot.NewProvince(t)
	alias := p.Submit(ot.Island, p.Citizen("anh"))
	g := newProgram(p, ot.Island)
	g.get("/dossiers").is(200, "total", "0")
	g.get("/dossiers?q=anh").is(200, "total", "0")
	g.get("/dossiers?q="+alias).is(200, "total", "0")
	g.get("/dossiers/" + alias).is(404)
	p.Carry()
	code := p.Accepted(alias)
	p.Carry()
	at := "/dossiers/" + g.node.ChainOf(code).String()
	for _, path := range []string{"", "/state", "/evidence", "/sheets/receipt", "/print"} {
		g.get(at + path).is(404)
	}
	g.get("/dossiers").is(200, "items", "[]")
}

func TestAPersonalNumberFindsItsDossiersAndTheLookIsRecorded(t *testing.T) {
	p := ot.NewProvince(t)
	g, search := newProgram(p, ot.Commune), "/dossiers?limit=1&q=056199000001"
	g.submitted()
	g.submitted()
	first := g.get(search).is(200, "total", "2")
	last := g.get(search+"&cursor="+first.at("next_cursor")).is(200, "next_cursor", "")
	d := ot.MustOf(g.node.Ledger.ReadTree("test", g.node.ChainOf(last.at("items.0.code"))))
	if first.at("items.0.id") == last.at("items.0.id") || len(d.Looks) != 1 {
		t.Errorf("%s, then %s with the looks %v", first.Body, last.Body, d.Looks)
	}
	land := newProgram(p, ot.Commune, func(k *apikey.Terms) { k.Fields = []string{"land"} })
	land.get(search).is(200, "total", "0")
}
