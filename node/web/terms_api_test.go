package web

import (
	"crypto/rand"
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"motcua/directory"
	"motcua/node/account/apikey"
	"motcua/node/web/api"
)

// apiClient is a program with a desk's key.
type apiClient struct {
	handler http.Handler
	secret  string
}

func (n *node) apiClient(t *testing.T, more ...directory.Role) apiClient {
	login := "admin" + strings.ReplaceAll(string(n.code[3:]), ".", "")
	n.p.admin(login, n.code)
	_, secret, err := n.Keys.Make(t.Context(), n.p.Accounts[login], apikey.Terms{
		Name: "Program", Purpose: "Đối chiếu", Personal: apikey.PersonalAll, Until: n.Today().AddDays(90),
		Roles: append(more, directory.DeskOfficer),
	})
	must(t, err)
	return apiClient{api.New(n.Office, nil, nil), secret}
}

// apiTerms are terms as a program reads them.
type apiTerms struct {
	Limit     directory.Limit
	Documents []struct {
		ID  string
		Due bool
	}
	Fees []struct{ Amount *uint64 }
}

// apiAnswer has the members of terms, of a dossier and of a problem.
type apiAnswer struct {
	apiTerms
	ID, Code, Detail string
	Phase            string
	Due              time.Time
	Terms            apiTerms
	Items            []struct{ ID, Code, Type string }
	Warnings         []map[string]any
	Bill             struct {
		Charged bool
		Total   uint64
	}
}

// call gets a path, or posts a body to it.
func (c apiClient) call(t *testing.T, path, body string, status int) (answer apiAnswer) {
	t.Helper()
	r := httptest.NewRequest(http.MethodGet, api.Base+path, nil)
	if body != "" {
		r = httptest.NewRequest(http.MethodPost, api.Base+path, strings.NewReader(body))
		r.Header.Set("Content-Type", "application/json")
		r.Header.Set("Idempotency-Key", rand.Text())
	}
	r.Header.Set("Authorization", "Bearer "+c.secret)

	w := httptest.NewRecorder()
	c.handler.ServeHTTP(w, r)
	if w.Code != status {
		t.Fatalf("%s %s: status = %d, want %d: %s", path, body, w.Code, status, w.Body)
	}
	must(t, json.Unmarshal(w.Body.Bytes(), &answer))
	return answer
}

// fishingLicence is the body that hands in 1.004359 with some answers about its case.
func fishingLicence(chosen string) string {
	return `{"procedure": "1.004359", "channel": "in_person", "applicant": {"name": "Võ Biển"}, "case": {` + chosen + `}}`
}

func TestAProgramStatesTheCaseOrLeavesItOut(t *testing.T) {
	t.Parallel()
	p, _, _ := onlyOffice(t, fisheriesOffice)
	program := p.nodes[fisheriesOffice].apiClient(t)

	if got := program.call(t, "/procedures/1.004359/terms?case=fishing_again:yes", "", 200).Limit.Amount; got != 3 {
		t.Errorf("limit of a reissue = %d days, want 3", got)
	}
	program.call(t, "/procedures/1.004359/terms?case=fishing_again:maybe", "", http.StatusBadRequest)
	program.call(t, "/dossiers", fishingLicence(`"again": "yes"`), http.StatusBadRequest)

	for chosen, want := range map[string]directory.Date{``: "2026-12-02", `"fishing_again": "yes"`: "2026-11-30"} {
		filed := program.call(t, "/dossiers", fishingLicence(chosen), http.StatusCreated)
		if got := directory.DateOf(filed.Due); got != want {
			t.Errorf("case {%s} is due on %s, want %s", chosen, got, want)
		}
	}
}
