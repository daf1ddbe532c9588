// Package identitymock mocks the national identity service. It accepts any identity without proof, so it redirects
// only to addresses of this machine.
//
// Below /oauth2 it is the National Portal's service as provincial systems know it: no discovery, the scope openid
// alone, the secret in the form, and the national claims in the user info only. That needs [oidc.National]. At the
// issuer itself it is a plain provider of OpenID Connect, with discovery and the standard claims.
package identitymock

import (
	"context"
	"crypto/rand"
	"crypto/rsa"
	_ "embed"
	"errors"
	"fmt"
	"html/template"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"sync"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/account/oidc"
)

// Client is the id of the one client that the mock knows. Level is that of an identity that the police has seen; the
// real service's values are not known.
const (
	Client = "motcua"
	Level  = "2"
)

// Person is somebody whom the mock's page offers. Anybody else is typed in.
type Person struct{ Identity, Name, Note string }

type signIn struct{ identity, name, how string }

//go:embed page.html
var pageSource string

type service struct {
	oidc.Provider[signIn]
	page   *template.Template
	people []Person
}

// New returns the service. It is to be served at the path of its issuer.
func New(issuer, secret string, people []Person) (http.Handler, error) {
	return NewWithClock(issuer, secret, people, time.Now)
}

// NewWithClock is [New] for a province whose time is not the machine's.
func NewWithClock(issuer, secret string, people []Person, now func() time.Time) (http.Handler, error) {
	at, errIssuer := url.Parse(issuer)
	page, errPage := template.New("").Parse(pageSource)
	if err := errors.Join(errIssuer, errPage); err != nil {
		return nil, fmt.Errorf("mock of the national identity: %w", err)
	}
	key := sync.OnceValues(func() (*rsa.PrivateKey, error) { return rsa.GenerateKey(rand.Reader, 2048) })
	mux := http.NewServeMux()
	mount := func(path string, scopes ...string) *service {
		s := &service{page: page, people: people}
		s.Now, s.Scopes, s.Issuer = now, scopes, func() string { return issuer + path }
		s.Key = func(context.Context) (*rsa.PrivateKey, error) { return key() }
		s.Ask = func(w http.ResponseWriter, _ *http.Request, ticket string, _ oidc.Request) { s.show(w, ticket, nil) }
		s.Client = func(id string) (oidc.Client, bool) {
			return oidc.Client{Secret: digest.Of([]byte(secret)), Returns: onThisMachine}, id == Client
		}
		s.Mount(mux, at.Path+path)
		mux.Handle("POST "+at.Path+path+"/sign-in", http.MaxBytesHandler(http.HandlerFunc(s.signIn), 4<<10))
		return s
	}
	mount("", "openid", "profile").Claims = standardClaims
	national := mount("/oauth2", "openid")
	national.Claims, national.Details = tokenClaims, nationalClaims
	return asNational(at.Path+"/oauth2/", mux), nil
}

// asNational takes away, below a path, what the provinces' systems were not seen to use.
func asNational(path string, next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		switch name, _ := strings.CutPrefix(r.URL.Path, path); {
		case name == ".well-known/openid-configuration":
			http.NotFound(w, r)
		case name == "authorize" && r.FormValue("scope") != "openid":
			http.Error(w, `{"error": "invalid_scope"}`, http.StatusBadRequest)
		case name == "token":
			r.Header.Del("Authorization")
			fallthrough
		default:
			next.ServeHTTP(w, r)
		}
	})
}

func onThisMachine(address string) bool {
	u, err := url.Parse(address)
	return err == nil && u.Scheme == "http" && oidc.Protected(u)
}

func (s signIn) level() string {
	if s.how == "low" {
		return "1"
	}
	return Level
}

func tokenClaims(_ oidc.Request, s signIn) map[string]any {
	out := map[string]any{"sub": digest.Of([]byte(s.identity)).String(), "amr": []string{"pwd", "otp"}}
	if s.how == "chip" {
		out["amr"] = []string{"sc"}
	}
	return out
}

func standardClaims(q oidc.Request, s signIn) map[string]any {
	out := tokenClaims(q, s)
	out[oidc.NumberClaim], out["name"], out["acr"] = s.identity, s.name, s.level()
	return out
}

// TechID is the id of the account that the mock has for an identity number or a tax code.
func TechID(identity string) string { return digest.Of([]byte("TechID " + identity)).String()[:36] }

// nationalClaims give the kind as a number for an account of VNeID, and as text for one of the Portal's own.
func nationalClaims(s signIn) map[string]any {
	out := map[string]any{"TechID": TechID(s.identity), "loAs": s.level(), "LoaiTaiKhoan": "1", "HoVaTen": s.name}
	switch {
	case s.how == "organisation":
		out["LoaiTaiKhoan"], out["TenDoanhNghiep"], out["HoVaTen"] = "3", s.name, nil
	case directory.KindOf(s.identity) == directory.Business:
		out["LoaiTaiKhoan"], out["TenDoanhNghiep"], out["HoVaTen"] = "2", s.name, nil
		out["MaSoThue"], out["MaSoDoanhNghiep"] = s.identity, s.identity
	case isOldCard(s.identity):
		out["SoCMND"], out["SoDinhDanh"] = s.identity, ""
	case s.how == "low":
		out["SoDinhDanh"] = s.identity
	default:
		out["SoDinhDanh"], out["LoaiTaiKhoan"] = s.identity, 1
	}
	return out
}

func isOldCard(number string) bool {
	return len(number) == 9 && strings.Trim(number, "0123456789") == ""
}

// show shows the form, with what was typed if that was wrong.
func (s *service) show(w http.ResponseWriter, ticket string, wrong url.Values) {
	w.Header().Set("Content-Type", "text/html; charset=utf-8")
	s.page.Execute(w, map[string]any{"Issuer": s.Issuer(), "Ticket": ticket, "People": s.people, "Wrong": wrong})
}

func (s *service) signIn(w http.ResponseWriter, r *http.Request) {
	v := r.PostFormValue
	in := signIn{directory.NormalIdentity(v("identity")), strings.TrimSpace(v("name")), v("how")}
	if i := slices.IndexFunc(s.people, func(p Person) bool { return p.Identity == v("person") }); i >= 0 {
		in.identity, in.name = s.people[i].Identity, s.people[i].Name
	}
	switch q, ok := s.Pending(v("ticket")); {
	case !ok:
		http.Error(w, "Phiên đã hết hạn, hãy bắt đầu lại. The session has ended; begin again.", http.StatusGone)
	case v("decline") != "":
		http.Redirect(w, r, s.Refuse(q, "access_denied"), http.StatusSeeOther)
	case !directory.ValidIdentity(in.identity) && !isOldCard(in.identity) || in.name == "":
		s.show(w, v("ticket"), r.PostForm)
	default:
		http.Redirect(w, r, s.Grant(q, in), http.StatusSeeOther)
	}
}
