package oidc_test

import (
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"net/url"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/coreos/go-oidc/v3/oidc"
	"golang.org/x/oauth2"

	ownoidc "motcua/node/account/oidc"
	"motcua/node/testkit/mock/identitymock"
)

// rig is a provider, and a stock client of it.
type rig struct {
	t *testing.T
	*oidc.Provider
	oauth2.Config
	issuer string
}

func newRig(t *testing.T) *rig {
	site := httptest.NewUnstartedServer(nil)
	issuer := "http://" + site.Listener.Addr().String()
	site.Config.Handler, _ = identitymock.New(issuer, "s+cret", nil)
	site.Start()
	t.Cleanup(site.Close)
	p, err := oidc.NewProvider(t.Context(), issuer)
	if err != nil {
		t.Fatal(err)
	}
	return &rig{t, p, oauth2.Config{
		ClientID: identitymock.Client, ClientSecret: "s+cret", Endpoint: p.Endpoint(), RedirectURL: issuer + "/back",
		Scopes: []string{"openid"},
	}, issuer}
}

// post returns the parameters that the browser would take back to the client, and the page.
func (r *rig) post(address string, form url.Values) (url.Values, string) {
	client := http.Client{CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }}
	res, err := client.PostForm(address, form)
	if err != nil {
		r.t.Fatal(err)
	}
	defer res.Body.Close()
	page, _ := io.ReadAll(res.Body)
	to, _ := url.Parse(res.Header.Get("Location"))
	return to.Query(), string(page)
}

func (r *rig) signIn(address string) url.Values {
	_, page := r.post(address, nil)
	ticket := regexp.MustCompile(`name="ticket" value="(\w+)"`).FindStringSubmatch(page)[1]
	back, _ := r.post(r.issuer+"/sign-in", url.Values{"ticket": {ticket}, "identity": {"056190000123"}, "name": {"An"}})
	return back
}

func TestACodeIsGoodOnceAndForItsRequestAlone(t *testing.T) {
	r, verifier := newRig(t), oauth2.GenerateVerifier()
	code := func() string { return r.signIn(r.AuthCodeURL("", oauth2.S256ChallengeOption(verifier))).Get("code") }
	refused := func(what string, c oauth2.Config, code, verifier string) {
		if _, err := c.Exchange(t.Context(), code, oauth2.VerifierOption(verifier)); err == nil {
			t.Errorf("%s gets a token", what)
		}
	}
	wrongSecret, wrongAddress := r.Config, r.Config
	wrongSecret.ClientSecret, wrongAddress.RedirectURL = "", r.issuer+"/other"
	refused("no secret", wrongSecret, code(), verifier)
	refused("another address", wrongAddress, code(), verifier)
	refused("no verifier", r.Config, code(), "")
	refused("a verifier without a challenge", r.Config, r.signIn(r.AuthCodeURL("")).Get("code"), verifier)
	for _, r.Config.Endpoint.AuthStyle = range []oauth2.AuthStyle{oauth2.AuthStyleInHeader, oauth2.AuthStyleInParams} {
		once := code()
		token, err := r.Exchange(t.Context(), once, oauth2.VerifierOption(verifier))
		if err != nil {
			t.Fatal(err)
		}
		_, before := r.UserInfo(t.Context(), oauth2.StaticTokenSource(token))
		refused("a second use", r.Config, once, verifier)
		if _, after := r.UserInfo(t.Context(), oauth2.StaticTokenSource(token)); before != nil || after == nil {
			t.Errorf("user info before the second use: %v; after it: %v", before, after)
		}
	}
}

func TestWrongRequestsAreNamed(t *testing.T) {
	r := newRig(t)
	for change, want := range map[string]string{
		"response_type=token": "unsupported_response_type", "scope=profile": "invalid_scope",
		"code_challenge=x": "invalid_request", "max_age=-1": "invalid_request", "prompt=none+login": "invalid_request",
		"client_id=other": "", "redirect_uri=/elsewhere": "", // nobody is sent anywhere
	} {
		form, _ := url.ParseQuery(change)
		back, page := r.post(r.AuthCodeURL("s"), form)
		if back.Get("error") != want || strings.Contains(page, "ticket") {
			t.Errorf("%s: %v %s", change, back, page)
		}
	}
}

func TestAServiceIsBelievedOnlyForThisAttempt(t *testing.T) {
	r, secret := newRig(t), filepath.Join(t.TempDir(), "secret")
	if err := os.WriteFile(secret, []byte(r.ClientSecret), 0o600); err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct {
		want, claim, nonce string
		later              time.Duration
	}{
		{want: "056190000123 An"}, {want: "expired", later: time.Hour}, {want: "not valid", nonce: "x"},
		{want: `"cccd" holds no identity number`, claim: "cccd"},
	} {
		s := ownoidc.Service{Issuer: r.issuer, Client: identitymock.Client, Secret: secret, Claim: c.claim}
		s.Levels = []string{identitymock.Level}
		a := ownoidc.Attempt{Secret: "random", Callback: r.RedirectURL}
		to, err := s.Begin(t.Context(), a, "vi")
		if err != nil {
			t.Fatal(err)
		}
		back := r.signIn(strings.Replace(to, "nonce=", "nonce="+c.nonce, 1))
		got := fmt.Sprint(s.End(t.Context(), a, back, func() time.Time { return time.Now().Add(c.later) }))
		if !strings.Contains(got, c.want) {
			t.Errorf("got %s, want %s", got, c.want)
		}
	}
}

func TestOnlyOfferedScopesAreKept(t *testing.T) {
	r := newRig(t)
	r.Scopes = []string{"profile", "unknown", "openid", "profile"}
	token, err := r.Exchange(t.Context(), r.signIn(r.AuthCodeURL("")).Get("code"))
	if err != nil {
		t.Fatal(err)
	}
	if got := token.Extra("scope"); got != "openid profile" {
		t.Errorf("granted: %v", got)
	}
}
