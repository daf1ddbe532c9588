package openid

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net"
	"net/url"
	"slices"
	"strings"
	"time"

	"github.com/coreos/go-oidc/v3/oidc"
	"golang.org/x/oauth2"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/input"
	"motcua/node/internal/httpclient"
	"motcua/node/notice"
)

// NumberClaim is the claim that holds the identity number, unless a Service names another.
const NumberClaim = "identity_number"

// The bounds of one exchange with a service, and of each of its answers in bytes.
const (
	serviceTime = 10 * time.Second
	maxAnswer   = 1 << 20
)

// Why a service has signed nobody in. Any other error means that it is out of reach or that its answer does not hold.
var (
	ErrDeclined = errors.New("the person or the service has declined")
	ErrLevel    = errors.New("the person's identity is not of the level that is asked for")
)

// Service is a provider that signs people in for this office. It holds no secret, but the name of a file that does.
type Service struct {
	Issuer string   `cbor:"1,keyasint" json:"issuer"`
	Client string   `cbor:"2,keyasint" json:"client"`
	Secret string   `cbor:"3,keyasint" json:"secret"`                     // see notice.ReadSecret
	Claim  string   `cbor:"4,keyasint,omitempty" json:"claim,omitempty"`  // default NumberClaim
	Levels []string `cbor:"5,keyasint,omitempty" json:"levels,omitempty"` // values of "acr" that do; none: any
	Scopes []string `cbor:"6,keyasint,omitempty" json:"scopes,omitempty"` // beside openid and profile
}

// Person is who a service has signed in.
type Person struct {
	Identity, Name string
	// Chip tells that the service has read the card's chip: "sc" is among the methods (RFC 8176).
	Chip bool
}

// Attempt is one sign-in. State, nonce and PKCE verifier follow from its random secret, which the browser keeps.
type Attempt struct{ Secret, Callback string }

func (a Attempt) derive(what string) string {
	return digest.Of([]byte(what + "\n" + a.Secret)).String()
}

// Began tells whether the parameters of a callback answer this attempt.
func (a Attempt) Began(v url.Values) bool {
	return a.Secret != "" && v.Get("state") == a.derive("state")
}

// Validate checks everything that can be checked without a connection.
func (s Service) Validate() error {
	if u, err := url.Parse(s.Issuer); err != nil || !Protected(u) || u.RawQuery != "" {
		return fmt.Errorf("issuer %q: want https://HOST/PATH, letter for letter as the service names itself", s.Issuer)
	}
	if s.Client == "" || s.Secret == "" {
		return errors.New("the service needs the client's id and the file with its secret")
	}
	_, err := notice.ReadSecret(s.Secret)
	return err
}

// Protected tells whether secrets may be sent to an address: by HTTPS, or within the machine.
func Protected(u *url.URL) bool {
	host := u.Hostname()
	local := strings.HasSuffix("."+host, ".localhost") || net.ParseIP(host).IsLoopback()
	return host != "" && u.User == nil && u.Fragment == "" && (u.Scheme == "https" || u.Scheme == "http" && local)
}

func checkProtected(u *url.URL) error {
	if !Protected(u) {
		return errors.New("the service names an address without HTTPS")
	}
	return nil
}

func exchange(ctx context.Context) (context.Context, context.CancelFunc) {
	client := httpclient.Options{
		Timeout: serviceTime, MaxAnswer: maxAnswer, Redirects: true, CheckURL: checkProtected,
	}.Client()
	return context.WithTimeout(oidc.ClientContext(ctx, client), serviceTime)
}

// discover asks each time, so that nobody is sent to a service that is down.
func (s Service) discover(ctx context.Context, a Attempt) (*oidc.Provider, *oauth2.Config, error) {
	secret, err := notice.ReadSecret(s.Secret)
	if err != nil {
		return nil, nil, err
	}
	p, err := oidc.NewProvider(ctx, s.Issuer)
	if err != nil {
		return nil, nil, fmt.Errorf("ask %s: %.200s", s.Issuer, err)
	}
	return p, &oauth2.Config{
		ClientID: s.Client, ClientSecret: secret, Endpoint: p.Endpoint(), RedirectURL: a.Callback,
		Scopes: append([]string{oidc.ScopeOpenID, "profile"}, s.Scopes...),
	}, nil
}

// Begin returns where to send the browser. The service is told to ask anew, for computers are shared.
func (s Service) Begin(ctx context.Context, a Attempt, lang string) (string, error) {
	ctx, cancel := exchange(ctx)
	defer cancel()
	_, c, err := s.discover(ctx, a)
	if err != nil {
		return "", err
	}
	options := []oauth2.AuthCodeOption{
		oidc.Nonce(a.derive("nonce")), oauth2.S256ChallengeOption(a.derive("verifier")),
		oauth2.SetAuthURLParam("prompt", "login"), oauth2.SetAuthURLParam("ui_locales", lang),
	}
	if len(s.Levels) > 0 {
		options = append(options, oauth2.SetAuthURLParam("acr_values", strings.Join(s.Levels, " ")))
	}
	return c.AuthCodeURL(a.derive("state"), options...), nil
}

// End takes the parameters of the callback, and returns who has signed in.
func (s Service) End(ctx context.Context, a Attempt, v url.Values, now func() time.Time) (Person, error) {
	switch {
	case !a.Began(v) || v.Has("iss") && v.Get("iss") != s.Issuer:
		return Person{}, errors.New("the answer is to another request")
	case v.Get("error") == "access_denied":
		return Person{}, ErrDeclined
	case v.Has("error"):
		return Person{}, fmt.Errorf("the service answers %.40q", v.Get("error"))
	}
	ctx, cancel := exchange(ctx)
	defer cancel()
	s.Claim = cmp.Or(s.Claim, NumberClaim)
	claims, err := s.claims(ctx, a, v.Get("code"), now)
	if err != nil {
		return Person{}, err
	}
	return s.person(claims)
}

// claims returns those of the verified ID token, completed by the user info where number or name are missing.
func (s Service) claims(ctx context.Context, a Attempt, code string, now func() time.Time) (map[string]any, error) {
	p, c, err := s.discover(ctx, a)
	if err != nil {
		return nil, err
	}
	token, err := c.Exchange(ctx, code, oauth2.VerifierOption(a.derive("verifier")))
	if err != nil {
		return nil, fmt.Errorf("exchange the code: %.200s", err)
	}
	raw, _ := token.Extra("id_token").(string)
	id, err := p.Verifier(&oidc.Config{ClientID: s.Client, Now: now}).Verify(ctx, raw)
	if err != nil || id.Nonce != a.derive("nonce") {
		return nil, errors.Join(errors.New("the ID token is not valid for this request"), err)
	}
	var out map[string]any
	if err := id.Claims(&out); err != nil || out[s.Claim] != nil && out["name"] != nil {
		return out, err
	}
	info, err := p.UserInfo(ctx, oauth2.StaticTokenSource(token))
	if err != nil || info.Subject != id.Subject {
		return nil, fmt.Errorf("the ID token lacks %q or the name, and no user info of that person came", s.Claim)
	}
	err = errors.Join(info.Claims(&out), id.Claims(&out)) // what is signed stands
	return out, err
}

// person takes the number as text alone: as a JSON number it has lost its leading zero.
func (s Service) person(claims map[string]any) (Person, error) {
	text := func(name string) string { v, _ := claims[name].(string); return input.Line(v) }
	methods, _ := claims["amr"].([]any)
	p := Person{directory.NormalIdentity(text(s.Claim)), text("name"), slices.Contains(methods, any("sc"))}
	switch {
	case len(s.Levels) > 0 && !slices.Contains(s.Levels, text("acr")):
		return Person{}, ErrLevel
	case !directory.ValidIdentity(p.Identity):
		return Person{}, fmt.Errorf("the claim %q holds no identity number; name the right one with --claim", s.Claim)
	case p.Name == "" || len(p.Name) > directory.MaxAccountName:
		return Person{}, errors.New(`the claim "name" is missing or too long`)
	}
	return p, nil
}
