package oidc

import (
	"cmp"
	"context"
	"crypto/rsa"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/go-jose/go-jose/v4"

	"motcua/crypto/digest"
	"motcua/node/account/session"
)

// How long a person may take to sign in, a program to bring its code, and a token to be used.
const (
	requestLife = 30 * time.Minute
	codeLife    = 2 * time.Minute
	tokenLife   = 10 * time.Minute
)

// maxRequest bounds the parameters of a request, in bytes.
const maxRequest = 4 << 10

// Client is a program that people sign in to.
type Client struct {
	Secret digest.Digest // of a random secret, which needs no slow hash
	// Returns tells whether people may be sent to an address.
	Returns func(address string) bool
}

// Request is a program's wish to have somebody signed in. Its client and address are checked.
type Request struct {
	Client string
	Scopes []string
	// Silent forbids any page. A sign-in before NotBefore is too old.
	Silent    bool
	NotBefore time.Time

	address, state, nonce, challenge string
}

// Provider answers programs. S is what its owner knows of a sign-in. Set every exported field.
type Provider[S any] struct {
	Now    func() time.Time
	Issuer func() string // the address below which it is served
	Key    func(context.Context) (*rsa.PrivateKey, error)
	Client func(id string) (Client, bool)
	Scopes []string
	// Ask leads a browser to where the request of a ticket is granted or refused.
	Ask func(w http.ResponseWriter, r *http.Request, ticket string, q Request)
	// Claims is what a program learns, "sub" among it. It is asked at each use, and is nil once the sign-in is over.
	Claims func(Request, S) map[string]any
	// Details are further claims that only the user info has. It alone may be nil.
	Details func(S) map[string]any

	once sync.Once
	made shelves[S]
}

// shelves hold what a provider has given out and still honours.
type shelves[S any] struct {
	requests      *session.Shelf[Request]
	codes, tokens *session.Shelf[*grant[S]]
}

// grant is a request that somebody has signed in for.
type grant[S any] struct {
	Request
	signIn S
	uses   atomic.Int32 // of its code; a second one ends its token too (RFC 6749, section 4.1.2)
}

func (p *Provider[S]) shelves() shelves[S] {
	p.once.Do(func() {
		p.made = shelves[S]{
			requests: session.NewShelf[Request](p.Now, requestLife),
			codes:    session.NewShelf[*grant[S]](p.Now, codeLife),
			tokens:   session.NewShelf[*grant[S]](p.Now, tokenLife),
		}
	})
	return p.made
}

// Mount serves the provider below the path of its issuer. None of these addresses reads a cookie.
func (p *Provider[S]) Mount(mux *http.ServeMux, path string) {
	serve := func(name string, h http.HandlerFunc, methods ...string) {
		for _, m := range methods {
			mux.Handle(m+" "+path+name, http.MaxBytesHandler(h, maxRequest))
		}
	}
	serve("/.well-known/openid-configuration", p.describe, "GET")
	serve("/keys", p.keys, "GET")
	serve("/authorize", p.authorize, "GET", "POST")
	serve("/token", p.token, "POST")
	serve("/userinfo", p.userInfo, "GET", "POST")
}

func (p *Provider[S]) describe(w http.ResponseWriter, _ *http.Request) {
	at := p.Issuer()
	answer(w, http.StatusOK, map[string]any{
		"issuer": at, "authorization_endpoint": at + "/authorize", "token_endpoint": at + "/token",
		"userinfo_endpoint": at + "/userinfo", "jwks_uri": at + "/keys", "scopes_supported": p.Scopes,

		"response_types_supported":              []string{"code"},
		"response_modes_supported":              []string{"query"},
		"grant_types_supported":                 []string{"authorization_code"},
		"subject_types_supported":               []string{"public"},
		"code_challenge_methods_supported":      []string{"S256"},
		"id_token_signing_alg_values_supported": []string{"RS256"},
		"token_endpoint_auth_methods_supported": []string{"client_secret_basic", "client_secret_post"},
		"request_uri_parameter_supported":       false,

		"authorization_response_iss_parameter_supported": true,
	})
}

func (p *Provider[S]) key(ctx context.Context) (jose.JSONWebKey, error) {
	k, err := p.Key(ctx)
	if err != nil {
		return jose.JSONWebKey{}, err
	}
	return jose.JSONWebKey{Key: k, KeyID: digest.Of(k.N.Bytes()).Short(), Algorithm: "RS256", Use: "sig"}, nil
}

func (p *Provider[S]) keys(w http.ResponseWriter, r *http.Request) {
	k, err := p.key(r.Context())
	if err != nil {
		refuse(w, http.StatusInternalServerError, "server_error", "the key cannot be read; try again later")
		return
	}
	answer(w, http.StatusOK, jose.JSONWebKeySet{Keys: []jose.JSONWebKey{k.Public()}})
}

// authorize sends nobody to an address that is not the client's, not even with an error.
func (p *Provider[S]) authorize(w http.ResponseWriter, r *http.Request) {
	if len(r.URL.RawQuery) > maxRequest || r.ParseForm() != nil {
		refuse(w, http.StatusBadRequest, "invalid_request", "the request is malformed or over 4 KB")
		return
	}
	q, fault := readRequest(r.Form, p.Scopes, p.Now())
	switch c, known := p.Client(q.Client); {
	case !known:
		refuse(w, http.StatusBadRequest, "invalid_client",
			"this client_id is not registered, or waits for the line after a restore; ask the office's admin")
	case !c.Returns(q.address):
		refuse(w, http.StatusBadRequest, "invalid_request", "this redirect_uri is not registered, letter for letter")
	case fault != "":
		http.Redirect(w, r, p.Refuse(q, fault), http.StatusSeeOther)
	default:
		p.Ask(w, r, p.shelves().requests.Put(q), q)
	}
}

// readRequest returns a request, and the code of OAuth for what is wrong with it. Of the scopes it keeps those that
// are offered, each once: anybody can leave thousands of requests waiting.
func readRequest(v url.Values, offered []string, now time.Time) (q Request, fault string) {
	prompt, asked := strings.Fields(v.Get("prompt")), strings.Fields(v.Get("scope"))
	scopes := slices.DeleteFunc(slices.Clone(offered), func(s string) bool { return !slices.Contains(asked, s) })
	q = Request{
		Client: v.Get("client_id"), Scopes: scopes, Silent: slices.Contains(prompt, "none"),
		address: v.Get("redirect_uri"), state: v.Get("state"), nonce: v.Get("nonce"),
		challenge: v.Get("code_challenge"),
	}
	age, err := strconv.ParseUint(v.Get("max_age"), 10, 32)
	if slices.Contains(prompt, "login") {
		q.NotBefore = now
	} else if err == nil {
		q.NotBefore = now.Add(-time.Duration(age) * time.Second)
	}
	switch {
	case v.Get("response_type") != "code":
		fault = "unsupported_response_type"
	case !slices.Contains(q.Scopes, "openid"):
		fault = "invalid_scope"
	case v.Get("request") != "":
		fault = "request_not_supported"
	case v.Get("request_uri") != "":
		fault = "request_uri_not_supported"
	case q.challenge != "" && v.Get("code_challenge_method") != "S256", err != nil && v.Get("max_age") != "",
		q.Silent && len(prompt) > 1, cmp.Or(v.Get("response_mode"), "query") != "query":
		fault = "invalid_request"
	}
	return q, fault
}

// Pending returns the request of a ticket, false when its time is over.
func (p *Provider[S]) Pending(ticket string) (Request, bool) { return p.shelves().requests.Get(ticket) }

// Grant returns the address that takes a browser back to the program with a code.
func (p *Provider[S]) Grant(q Request, signIn S) string {
	return p.back(q, "code", p.shelves().codes.Put(&grant[S]{Request: q, signIn: signIn}))
}

// Refuse returns the address that takes it back with an error of OAuth, such as "access_denied".
func (p *Provider[S]) Refuse(q Request, why string) string { return p.back(q, "error", why) }

func (p *Provider[S]) back(q Request, name, value string) string {
	v := url.Values{name: {value}, "iss": {p.Issuer()}}
	if q.state != "" {
		v.Set("state", q.state)
	}
	if strings.Contains(q.address, "?") {
		return q.address + "&" + v.Encode()
	}
	return q.address + "?" + v.Encode()
}
