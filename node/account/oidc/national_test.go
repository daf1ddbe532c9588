package oidc_test

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"net/url"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"motcua/directory/client"
	"motcua/node/account/oidc"
	"motcua/node/base/probe"
	"motcua/node/testkit/mock/identitymock"
)

func (r *rig) national(secret string) oidc.Service {
	s := oidc.National(r.issuer)
	s.Client, s.Secret, s.Levels = identitymock.Client, filepath.Join(r.t.TempDir(),
		"secret"), []string{identitymock.Level}
	if err := os.WriteFile(s.Secret, []byte(secret), 0o600); err != nil {
		r.t.Fatal(err)
	}
	return s
}

func TestSigningInWithoutDiscovery(t *testing.T) {
	r := newRig(t)
	an := fmt.Sprint(oidc.Person{Identity: "056190000123", Name: "An", TechID: identitymock.TechID("056190000123")})
	withKeys := func(s *oidc.Service) { s.Endpoints.Keys = r.issuer + "/oauth2/keys"; s.Issuer += "/oauth2" }
	otherKeys := func(s *oidc.Service) { withKeys(s); s.Endpoints.Keys = newRig(t).issuer + "/keys" }
	same := func(*oidc.Service) {}
	for name, c := range map[string]struct {
		change      func(*oidc.Service)
		nonce, want string
		later       time.Duration
	}{
		"the preset":       {change: same, want: an},
		"without PKCE":     {change: func(s *oidc.Service) { s.NoPKCE = true }, want: an},
		"with keys":        {change: withKeys, want: an},
		"another's keys":   {change: otherKeys, want: "signature"},
		"an injected code": {change: same, nonce: "x", want: "nonce differs"},
		"an old token":     {change: same, later: time.Hour, want: "expired"},
		"a standard claim": {change: func(s *oidc.Service) { s.Claims.Name = "" }, want: "the service gave HoVaTen"},
		"a wrong address":  {change: func(s *oidc.Service) { s.Endpoints.UserInfo += "x" }, want: "status 404"},
	} {
		s, a := r.national("s+cret"), oidc.Attempt{Secret: "random", Callback: r.RedirectURL}
		c.change(&s)
		to, err := s.Begin(t.Context(), a, "vi")
		if err != nil || s.Validate() != nil || !strings.Contains(to, "acr_values=LoA1") ||
			strings.Contains(to, "code_challenge") == s.NoPKCE {
			t.Fatal(name, to, err)
		}
		_, page := r.post(strings.Replace(to, "nonce=", "nonce="+c.nonce, 1), nil)
		ticket := regexp.MustCompile(`name="ticket" value="(\w+)"`).FindStringSubmatch(page)[1]
		back, _ := r.post(r.issuer+"/oauth2/sign-in",
			url.Values{"ticket": {ticket}, "identity": {"056190000123"}, "name": {"An"}})
		got := fmt.Sprint(s.End(t.Context(), a, back, func() time.Time { return time.Now().Add(c.later) }))
		if !strings.Contains(got, c.want) {
			t.Errorf("%s: got %s, want %s", name, got, c.want)
		}
	}
}

func TestTheDirectoryChecksAToken(t *testing.T) {
	const number = "056190000123"
	r := newRig(t)
	s, a := r.national("s+cret"), oidc.Attempt{Secret: "H32.1/random", Callback: r.RedirectURL}
	s.Issuer += "/oauth2"
	to, err := s.Begin(t.Context(), a, "vi")
	if err != nil {
		t.Fatal(err)
	}
	_, page := r.post(to, nil)
	ticket := regexp.MustCompile(`name="ticket" value="(\w+)"`).FindStringSubmatch(page)[1]
	back, _ := r.post(r.issuer+"/oauth2/sign-in", url.Values{"ticket": {ticket}, "identity": {number}, "name": {"An"}})
	_, token, err := s.EndWithToken(t.Context(), a, back, time.Now)
	if err != nil {
		t.Fatal(err)
	}

	keys := r.issuer + "/oauth2/keys"
	for name, c := range map[string]struct {
		keys   string
		change func(*client.Token)
		want   string
	}{
		"by the user info": {"", func(*client.Token) {}, number},
		"by the keys":      {keys, func(*client.Token) {}, number},
		"a made-up token":  {"", func(k *client.Token) { k.Access = "x" }, "status 401"},
		"another office's": {keys, func(k *client.Token) { k.Secret = "H32.2/random" }, "nonce differs"},
		"another service":  {"", func(k *client.Token) { k.Service = "own" }, "has not named"},
	} {
		shown := *token
		c.change(&shown)
		s.Endpoints.Keys = c.keys
		got := fmt.Sprint(oidc.CheckToken(t.Context(), oidc.Annex(s).Body, shown, time.Now))
		if !strings.Contains(got, c.want) {
			t.Errorf("%s: got %s, want %s", name, got, c.want)
		}
	}
}

func TestTheServiceIsProbed(t *testing.T) {
	r := newRig(t)
	odd := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if strings.HasPrefix(r.URL.Path, "/mute") {
			panic(http.ErrAbortHandler)
		}
		fmt.Fprint(w, "<html>")
	}))
	defer odd.Close()
	at := func(address string) func(*oidc.Service) {
		return func(s *oidc.Service) { s.Endpoints = oidc.National(address).Endpoints }
	}
	discovery := func(s *oidc.Service) { s.Endpoints = oidc.Endpoints{} }
	const agrees, differs, silent = probe.Agrees, probe.Differs, probe.Silent
	for name, c := range map[string]struct {
		secret string
		change func(*oidc.Service)
		want   []probe.Verdict
	}{
		"the preset":     {"s+cret", at(r.issuer), []probe.Verdict{agrees, agrees}},
		"discovery":      {"s+cret", discovery, []probe.Verdict{agrees, agrees}},
		"a wrong secret": {"s+crat", at(r.issuer), []probe.Verdict{agrees, differs}},
		"a wrong client": {"s+cret", func(s *oidc.Service) { s.Client = "x" }, []probe.Verdict{differs, differs}},
		"a wrong scope":  {"s+cret", func(s *oidc.Service) { s.NoProfile = false }, []probe.Verdict{differs, agrees}},
		"no discovery": {
			"s+cret", func(s *oidc.Service) { discovery(s); s.Issuer += "/oauth2" }, []probe.Verdict{differs},
		},
		"another format": {"s+cret", at(odd.URL), []probe.Verdict{agrees, differs}},
		"silence":        {"s+cret", at(odd.URL + "/mute"), []probe.Verdict{silent, silent}},
		"no answer to discovery": {
			"s+cret", func(s *oidc.Service) { discovery(s); s.Issuer = odd.URL + "/mute" }, []probe.Verdict{silent},
		},
	} {
		s := r.national(c.secret)
		c.change(&s)
		found := s.Probe(t.Context(), r.RedirectURL)
		var got []probe.Verdict
		for _, f := range found {
			got = append(got, f.Verdict)
		}
		if fmt.Sprint(got) != fmt.Sprint(c.want) || strings.Contains(fmt.Sprint(found), c.secret) {
			t.Errorf("%s: %v, want %v", name, found, c.want)
		}
	}
}

func TestEndpointsMustBeWholeAndProtected(t *testing.T) {
	r := newRig(t)
	for want, change := range map[string]func(*oidc.Service){
		"all of --authorize": func(s *oidc.Service) { s.Endpoints.UserInfo = "" },
		"want https://":      func(s *oidc.Service) { s.Endpoints.Token = "http://sso.example.vn/token" },
		`the claim "kind"`:   func(s *oidc.Service) { s.Claims.Kind = "" },
	} {
		s := r.national("s+cret")
		if change(&s); !strings.Contains(fmt.Sprint(s.Validate()), want) {
			t.Errorf("%v, want %s", s.Validate(), want)
		}
	}
}
