package oidc

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"net"
	"net/http"
	"net/url"
	"strings"
	"time"

	"github.com/coreos/go-oidc/v3/oidc"
	"github.com/go-jose/go-jose/v4"
	"golang.org/x/oauth2"

	"motcua/crypto/digest"
	"motcua/directory/client"
	"motcua/node/base/httpclient"
	"motcua/node/mail"
)

// NumberClaim is the claim that holds the identity number, unless a Service names another.
const NumberClaim = "identity_number"

// The bounds of one exchange with a service, and of each of its answers in bytes.
const (
	serviceTime = 10 * time.Second
	maxAnswer   = 1 << 20
)

// algorithms are those that may sign an ID token. With HMAC, whoever can check a token could also write one.
var algorithms = []string{
	oidc.RS256, oidc.RS384, oidc.RS512, oidc.PS256, oidc.PS384, oidc.PS512,
	oidc.ES256, oidc.ES384, oidc.ES512, oidc.EdDSA,
}

// Why a service has signed nobody in. Any other error means that it is out of reach or that its answer does not hold.
var (
	ErrDeclined = errors.New("the person or the service has declined")
	ErrLevel    = errors.New("the person's identity is not of the level that is asked for")
	ErrKind     = errors.New("the account is neither a citizen's nor that of an enterprise with a tax code")
	ErrOldCard  = errors.New("the account has the number of an old card, and no personal number")
)

// Service is a provider that signs people in for this office. It holds no secret, but the name of a file that does.
type Service struct {
	Issuer string   `cbor:"1,keyasint" json:"issuer"`
	Client string   `cbor:"2,keyasint" json:"client"`
	Secret string   `cbor:"3,keyasint" json:"secret"`                     // see mail.ReadSecret
	Claim  string   `cbor:"4,keyasint,omitempty" json:"claim,omitempty"`  // default NumberClaim
	Levels []string `cbor:"5,keyasint,omitempty" json:"levels,omitempty"` // those that prove an identity
	Scopes []string `cbor:"6,keyasint,omitempty" json:"scopes,omitempty"` // beside openid and profile

	Endpoints Endpoints `cbor:"7,keyasint,omitzero" json:"endpoints,omitzero"` // zero: found by discovery
	Claims    Claims    `cbor:"8,keyasint,omitzero" json:"claims,omitzero"`
	ACR       []string  `cbor:"9,keyasint,omitempty" json:"acr_values,omitempty"`  // to ask for; default Levels
	NoProfile bool      `cbor:"10,keyasint,omitempty" json:"no_profile,omitempty"` // leaves out that scope
	NoPKCE    bool      `cbor:"11,keyasint,omitempty" json:"no_pkce,omitempty"`
}

// Endpoints are the addresses of a service that has no discovery.
type Endpoints struct {
	Authorize string `cbor:"1,keyasint" json:"authorize"`
	Token     string `cbor:"2,keyasint" json:"token"`
	UserInfo  string `cbor:"3,keyasint" json:"userinfo"`
	// Keys may be empty. An ID token is then believed because it has come from Token by TLS (OpenID Connect Core,
	// section 3.1.3.7), and its signature and issuer are not checked.
	Keys string `cbor:"4,keyasint,omitempty" json:"keys,omitempty"`
}

// NationalHost is the National Portal's service for signing in.
const NationalHost = "https://xacthuc.dichvucong.gov.vn"

// National returns the settings that provincial systems use with that service, for its address or that of a trial
// system. Client, secret and levels come with the connection.
func National(address string) Service {
	at := strings.TrimSuffix(address, "/") + "/oauth2/"
	return Service{
		Issuer: address, Claim: "SoDinhDanh", ACR: []string{"LoA1"}, NoProfile: true,
		Endpoints: Endpoints{Authorize: at + "authorize", Token: at + "token", UserInfo: at + "userinfo"},
		Claims: Claims{
			Name: "HoVaTen", Level: "loAs", TechID: "TechID", Kind: "LoaiTaiKhoan", OldCard: "SoCMND",
			TaxCode: "MaSoThue", EnterpriseCode: "MaSoDoanhNghiep", EnterpriseName: "TenDoanhNghiep",
		},
	}
}

func (s Service) discovers() bool { return s.Endpoints == Endpoints{} }

// checksSignatures tells whether the service's keys, and so its issuer, are known.
func (s Service) checksSignatures() bool { return s.discovers() || s.Endpoints.Keys != "" }

// Person is who a service has signed in.
type Person struct {
	Identity, Name string // of an enterprise: its tax code and its name
	// Chip tells that the service has read the card's chip: "sc" is among the methods (RFC 8176).
	Chip bool
	// TechID is the id of the account at the National Portal, "" if the service gives none.
	TechID string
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
	_, err := mail.ReadSecret(s.Secret)
	return cmp.Or(s.Endpoints.validate(), s.Claims.validate(), err)
}

func (e Endpoints) validate() error {
	if e == (Endpoints{}) {
		return nil
	}
	for _, address := range []string{e.Authorize, e.Token, e.UserInfo, cmp.Or(e.Keys, e.Token)} {
		if address == "" {
			return errors.New("without discovery the service needs all of --authorize, --token and --userinfo")
		}
		if u, err := url.Parse(address); err != nil || !Protected(u) {
			return fmt.Errorf("endpoint %q: want https://HOST/PATH", address)
		}
	}
	return nil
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

func newClient(redirects bool) *http.Client {
	return httpclient.Options{
		Timeout: serviceTime, MaxAnswer: maxAnswer, Redirects: redirects, CheckURL: checkProtected,
	}.Client()
}

func exchange(ctx context.Context) (context.Context, context.CancelFunc) {
	return context.WithTimeout(oidc.ClientContext(ctx, newClient(true)), serviceTime)
}

// connect finds the service's endpoints.
func (s Service) connect(ctx context.Context, a Attempt) (p *oidc.Provider, c *oauth2.Config, err error) {
	c = &oauth2.Config{ClientID: s.Client, RedirectURL: a.Callback, Scopes: []string{oidc.ScopeOpenID, "profile"}}
	if s.NoProfile {
		c.Scopes = c.Scopes[:1]
	}
	c.Scopes = append(c.Scopes, s.Scopes...)
	if c.ClientSecret, err = mail.ReadSecret(s.Secret); err != nil {
		return nil, nil, err
	}
	if p, err = s.provider(ctx); err != nil {
		return nil, nil, err
	}
	c.Endpoint = p.Endpoint()
	if e := s.Endpoints; !s.discovers() {
		c.Endpoint = oauth2.Endpoint{AuthURL: e.Authorize, TokenURL: e.Token, AuthStyle: oauth2.AuthStyleInParams}
	}
	return p, c, nil
}

func (s Service) provider(ctx context.Context) (*oidc.Provider, error) {
	if !s.discovers() {
		return (&oidc.ProviderConfig{IssuerURL: s.Issuer, JWKSURL: s.Endpoints.Keys}).NewProvider(ctx), nil
	}

	p, err := oidc.NewProvider(ctx, s.Issuer)
	if err != nil {
		return nil, fmt.Errorf("ask %s: %.200w", s.Issuer, err)
	}
	return p, nil
}

// checkUp stands in for discovery as a sign of life. A token endpoint refuses GET, and that is answer enough.
func (s Service) checkUp(ctx context.Context) error {
	if s.discovers() {
		return nil
	}
	resp, err := get(ctx, s.Endpoints.Token)
	if err == nil && resp.StatusCode >= http.StatusBadGateway {
		return fmt.Errorf("ask %s: status %d", s.Issuer, resp.StatusCode)
	}
	return err
}

// get follows no redirect, and returns an answer without its body.
func get(ctx context.Context, address string) (*http.Response, error) {
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, address, nil)
	if err != nil {
		return nil, err
	}
	resp, err := newClient(false).Do(req)
	if err == nil {
		resp.Body.Close()
	}
	return resp, err
}

// Begin returns where to send the browser. It asks the service each time, so that nobody is sent to one that is down.
func (s Service) Begin(ctx context.Context, a Attempt, lang string) (string, error) {
	ctx, cancel := exchange(ctx)
	defer cancel()
	_, c, err := s.connect(ctx, a)
	if err == nil {
		err = s.checkUp(ctx)
	}
	if err != nil {
		return "", err
	}
	return s.signInPage(c, a, lang), nil
}

// signInPage tells the service to ask anew, for computers are shared.
func (s Service) signInPage(c *oauth2.Config, a Attempt, lang string) string {
	options := []oauth2.AuthCodeOption{
		oidc.Nonce(a.derive("nonce")), oauth2.SetAuthURLParam("prompt", "login"),
		oauth2.SetAuthURLParam("ui_locales", lang),
	}
	if !s.NoPKCE {
		options = append(options, oauth2.S256ChallengeOption(a.derive("verifier")))
	}
	if acr := cmp.Or(strings.Join(s.ACR, " "), strings.Join(s.Levels, " ")); acr != "" {
		options = append(options, oauth2.SetAuthURLParam("acr_values", acr))
	}
	return c.AuthCodeURL(a.derive("state"), options...)
}

func (s Service) redeem(ctx context.Context, c *oauth2.Config, a Attempt, code string) (*oauth2.Token, error) {
	if s.NoPKCE {
		return c.Exchange(ctx, code)
	}
	return c.Exchange(ctx, code, oauth2.VerifierOption(a.derive("verifier")))
}

// End takes the parameters of the callback, and returns who has signed in.
func (s Service) End(ctx context.Context, a Attempt, v url.Values, now func() time.Time) (Person, error) {
	p, _, err := s.EndWithToken(ctx, a, v, now)
	return p, err
}

// EndWithToken is End, and also returns the token by which the directory checks the sign-in.
func (s Service) EndWithToken(
	ctx context.Context, a Attempt, v url.Values, now func() time.Time,
) (Person, *client.Token, error) {
	switch {
	case !a.Began(v) || s.checksSignatures() && v.Has("iss") && v.Get("iss") != s.Issuer:
		return Person{}, nil, errors.New("the answer is to another request")
	case v.Get("error") == "access_denied":
		return Person{}, nil, ErrDeclined
	case v.Has("error"):
		return Person{}, nil, fmt.Errorf("the service answers %.40q", v.Get("error"))
	}

	ctx, cancel := exchange(ctx)
	defer cancel()
	p, c, err := s.connect(ctx, a)
	if err != nil {
		return Person{}, nil, err
	}
	token, err := s.redeem(ctx, c, a, v.Get("code"))
	if err != nil {
		return Person{}, nil, fmt.Errorf("exchange the code: %.200s", err)
	}

	t := client.Token{Service: s.name(), Access: token.AccessToken, Secret: a.Secret}
	t.ID, _ = token.Extra("id_token").(string)
	claims, err := s.claims(ctx, p, t, now)
	if err != nil {
		return Person{}, nil, err
	}
	person, err := s.person(claims)
	return person, &t, err
}

// claims returns those of the verified ID token, completed by the user info where one that is needed is missing.
// The directory has no client's id to compare: the nonce names the office.
func (s Service) claims(ctx context.Context, p *oidc.Provider, t client.Token, now func() time.Time) (given, error) {
	// Where it checks no signature, the library would accept such a token.
	if _, err := jose.ParseSignedCompact(t.ID, []jose.SignatureAlgorithm{"none"}); err == nil {
		return nil, &FormatError{"the ID token is not signed"}
	}

	id, err := p.Verifier(&oidc.Config{
		ClientID: s.Client, SkipClientIDCheck: s.Client == "", Now: now, SupportedSigningAlgs: algorithms,
		InsecureSkipSignatureCheck: !s.checksSignatures(), SkipIssuerCheck: !s.checksSignatures(),
	}).Verify(ctx, t.ID)
	if err != nil {
		return nil, &FormatError{fmt.Sprintf("the ID token is missing or not valid: %.200s", err)}
	}
	if id.Nonce != (Attempt{Secret: t.Secret}).derive("nonce") {
		return nil, &FormatError{"the ID token is not valid for this request: its nonce differs"}
	}
	var out given
	if err = id.Claims(&out); err != nil || s.complete(out) {
		return out, err
	}
	info, err := s.userInfo(ctx, p, &oauth2.Token{AccessToken: t.Access})
	if err == nil && info.text("sub") != id.Subject {
		err = &FormatError{`the user info has another "sub" than the ID token`}
	}
	if err != nil {
		return nil, fmt.Errorf("the ID token lacks a claim, and no user info of that person came: %w", err)
	}
	maps.Copy(info, out) // what is signed stands
	return info, nil
}

// userInfo asks a service without discovery by POST, as the provinces' systems do.
func (s Service) userInfo(ctx context.Context, p *oidc.Provider, token *oauth2.Token) (out given, _ error) {
	if s.discovers() {
		info, err := p.UserInfo(ctx, oauth2.StaticTokenSource(token))
		if err != nil {
			return nil, errors.New("the request has failed") // the library's error quotes the answer
		}
		err = info.Claims(&out)
		return out, err
	}
	req, err := http.NewRequestWithContext(ctx, http.MethodPost, s.Endpoints.UserInfo, nil)
	if err != nil {
		return nil, err
	}
	req.Header.Set("Accept", "application/json")
	token.SetAuthHeader(req)
	resp, err := newClient(false).Do(req)
	if err != nil {
		return nil, err
	}
	defer resp.Body.Close()
	if resp.StatusCode != http.StatusOK || json.NewDecoder(resp.Body).Decode(&out) != nil || out == nil {
		return nil, &FormatError{fmt.Sprintf("the user info, with status %d, is no JSON object", resp.StatusCode)}
	}
	return out, nil
}
