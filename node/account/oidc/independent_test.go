//go:build e2e

package oidc_test

import (
	"bufio"
	"encoding/base64"
	"errors"
	"io"
	"net/http"
	"net/http/cookiejar"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"motcua/crypto/testenv"
	"motcua/node/account/oidc"
	"motcua/node/base/probe"
)

const (
	// officeCallback is never opened: a visitor stops at the redirect to it.
	officeCallback = "http://127.0.0.1/sign-in/back"

	// clientSecret has characters that a client must escape, in the header and in the form.
	clientSecret = "s+cret: 100% & more"

	visitorNumber = "056185000123"
	visitorName   = "Lê Thị Hường"
)

// An independent is a running oidc-provider, which shares no code with us.
type independent struct{ issuer, secretFile string }

func startIndependent(t *testing.T) independent {
	t.Helper()
	library := testenv.Installed(t, "node_modules/oidc-provider/lib/index.js")
	cmd := exec.Command(testenv.Program(t, "node"), "testdata/provider.mjs", library, officeCallback, clientSecret)
	cmd.Stderr = t.Output()
	input, err := cmd.StdinPipe()
	noError(t, err)
	output, err := cmd.StdoutPipe()
	noError(t, err)

	noError(t, cmd.Start())
	t.Cleanup(func() {
		input.Close()
		cmd.Wait()
	})
	issuer, err := bufio.NewReader(output).ReadString('\n')
	noError(t, err)

	p := independent{issuer: strings.TrimSpace(issuer), secretFile: filepath.Join(t.TempDir(), "secret")}
	noError(t, os.WriteFile(p.secretFile, []byte(clientSecret), 0o600))
	return p
}

func noError(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// services returns an office's ways to connect, for ID tokens that are signed with an algorithm.
func (p independent) services(algorithm string) map[string]oidc.Service {
	discovered := oidc.Service{Issuer: p.issuer, Client: algorithm + "-basic", Secret: p.secretFile}
	discovered.Claims.Level, discovered.Levels = "loAs", []string{"LoA2"}

	preset := oidc.National(p.issuer)
	preset.Client, preset.Secret, preset.Levels = algorithm+"-post", p.secretFile, []string{"LoA2"}

	withKeys := preset
	withKeys.Endpoints.Keys = p.issuer + "/keys"
	return map[string]oidc.Service{"discovery": discovered, "preset": preset, "preset with keys": withKeys}
}

// A visitor is a person's browser at the provider's own pages.
type visitor struct {
	t      *testing.T
	client *http.Client
	at     *url.URL // the page, or the callback with its parameters
	page   string
}

// sentBy returns a visitor whom an office has sent to the provider.
func sentBy(t *testing.T, s oidc.Service, a oidc.Attempt) *visitor {
	t.Helper()
	address, err := s.Begin(t.Context(), a, "vi")
	noError(t, err)
	jar, err := cookiejar.New(nil)
	noError(t, err)

	stopAtOffice := func(next *http.Request, _ []*http.Request) error {
		if !strings.HasPrefix(next.URL.String(), s.Issuer+"/") {
			return http.ErrUseLastResponse
		}
		return nil
	}
	v := &visitor{t: t, client: &http.Client{Jar: jar, CheckRedirect: stopAtOffice}}
	v.arrives(v.client.Get(address))
	return v
}

func (v *visitor) arrives(answer *http.Response, err error) {
	v.t.Helper()
	noError(v.t, err)
	defer answer.Body.Close()
	page, err := io.ReadAll(answer.Body)
	noError(v.t, err)

	v.at, v.page = answer.Request.URL, string(page)
	if next, err := answer.Location(); err == nil {
		v.at = next
	}
}

// link returns the address that a pattern's group finds in the page.
func (v *visitor) link(pattern string) string {
	v.t.Helper()
	found := regexp.MustCompile(pattern).FindStringSubmatch(v.page)
	if found == nil {
		v.t.Fatalf("%s has no %s:\n%s", v.at, pattern, v.page)
	}
	return found[1]
}

// signsIn also consents, and returns the parameters of the callback.
func (v *visitor) signsIn() url.Values {
	v.t.Helper()
	const form = `action="([^"]+)"`
	v.arrives(v.client.PostForm(v.link(form), url.Values{"prompt": {"login"}, "login": {visitorNumber}}))
	v.arrives(v.client.PostForm(v.link(form), url.Values{"prompt": {"consent"}}))
	return v.at.Query()
}

// cancels returns the parameters of the callback.
func (v *visitor) cancels() url.Values {
	v.t.Helper()
	v.arrives(v.client.Get(v.link(`href="([^"]+/abort)"`)))
	return v.at.Query()
}

func TestAnIndependentProvider(t *testing.T) {
	p := startIndependent(t)
	attempt := oidc.Attempt{Secret: "H32.1/random", Callback: officeCallback}

	for _, algorithm := range []string{"RS256", "ES256", "PS256"} {
		for way, s := range p.services(algorithm) {
			t.Run(way+" signs in with "+algorithm, func(t *testing.T) { wantSignIn(t, s, attempt, algorithm) })
		}
	}

	for way, s := range p.services("RS256") {
		t.Run(way+" is cancelled", func(t *testing.T) {
			_, err := s.End(t.Context(), attempt, sentBy(t, s, attempt).cancels(), time.Now)
			if !errors.Is(err, oidc.ErrDeclined) {
				t.Errorf("error = %v, want %v", err, oidc.ErrDeclined)
			}
		})

		t.Run(way+" is probed", func(t *testing.T) {
			for _, finding := range s.Probe(t.Context(), officeCallback) {
				if finding.Verdict != probe.Agrees {
					t.Errorf("%+v", finding)
				}
			}
		})

		// This proves that the other cases have passed the provider's check of PKCE.
		t.Run(way+" is refused without PKCE", func(t *testing.T) {
			s.NoPKCE = true
			_, err := s.End(t.Context(), attempt, sentBy(t, s, attempt).at.Query(), time.Now)
			if err == nil || !strings.Contains(err.Error(), "invalid_request") {
				t.Errorf("error = %v, want the provider's invalid_request", err)
			}
		})
	}
}

// wantSignIn signs a visitor in at an office, and has the directory check the token.
func wantSignIn(t *testing.T, s oidc.Service, a oidc.Attempt, algorithm string) {
	noError(t, s.Validate())
	person, token, err := s.EndWithToken(t.Context(), a, sentBy(t, s, a).signsIn(), time.Now)
	noError(t, err)

	want := oidc.Person{Identity: visitorNumber, Name: visitorName}
	if s.Claims.TechID != "" {
		want.TechID = "tech-" + visitorNumber
	}
	if person != want {
		t.Errorf("person = %+v, want %+v", person, want)
	}

	encoded, _, _ := strings.Cut(token.ID, ".")
	header, err := base64.RawURLEncoding.DecodeString(encoded)
	noError(t, err)
	if !strings.Contains(string(header), `"alg":"`+algorithm+`"`) {
		t.Errorf("the ID token's header = %s, want %s", header, algorithm)
	}

	number, _, err := oidc.CheckToken(t.Context(), oidc.Annex(s).Body, *token, time.Now)
	noError(t, err)
	if number != visitorNumber {
		t.Errorf("the directory finds %q, want %q", number, visitorNumber)
	}
}
