package oidc

import (
	"context"
	"encoding/json"
	"maps"
	"net/http"
	"net/url"
	"strings"

	"github.com/go-jose/go-jose/v4"
	"github.com/go-jose/go-jose/v4/jwt"
	"golang.org/x/oauth2"

	"motcua/crypto/digest"
)

func answer(w http.ResponseWriter, status int, body any) {
	w.Header().Set("Content-Type", "application/json")
	w.Header().Set("Cache-Control", "no-store")
	w.Header().Set("X-Content-Type-Options", "nosniff")
	w.WriteHeader(status)
	json.NewEncoder(w).Encode(body)
}

func refuse(w http.ResponseWriter, status int, code, why string) {
	answer(w, status, map[string]string{"error": code, "error_description": why})
}

// caller returns the client that has shown its secret.
func (p *Provider[S]) caller(r *http.Request) (string, bool) {
	id, secret := r.PostFormValue("client_id"), r.PostFormValue("client_secret")
	if user, password, ok := r.BasicAuth(); ok { // RFC 6749, section 2.3.1
		id, _ = url.QueryUnescape(user)
		secret, _ = url.QueryUnescape(password)
	}
	c, known := p.Client(id)
	return id, known && digest.Of([]byte(secret)) == c.Secret
}

// verifiedBy also refuses a verifier where no challenge was given: somebody may have stripped it (RFC 9700, 4.8).
func (q Request) verifiedBy(verifier string) bool {
	return q.challenge+verifier == "" || q.challenge == oauth2.S256ChallengeFromVerifier(verifier)
}

func (p *Provider[S]) token(w http.ResponseWriter, r *http.Request) {
	client, shown := p.caller(r)
	g, known := p.shelves().codes.Get(r.PostFormValue("code"))
	switch {
	case !shown:
		w.Header().Set("WWW-Authenticate", `Basic realm="openid"`)
		refuse(w, http.StatusUnauthorized, "invalid_client", "client_id or client_secret is wrong")
	case r.PostFormValue("grant_type") != "authorization_code":
		refuse(w, http.StatusBadRequest, "unsupported_grant_type", "use authorization_code")
	case !known || g.Client != client || g.uses.Add(1) > 1:
		refuse(w, http.StatusBadRequest, "invalid_grant", "the code is unknown, used or too old; sign in again")
	case g.address != r.PostFormValue("redirect_uri") || !g.verifiedBy(r.PostFormValue("code_verifier")):
		refuse(w, http.StatusBadRequest, "invalid_grant", "redirect_uri or code_verifier is not that of the request")
	default:
		p.issue(r.Context(), w, g)
	}
}

func (p *Provider[S]) issue(ctx context.Context, w http.ResponseWriter, g *grant[S]) {
	claims, now := p.Claims(g.Request, g.signIn), p.Now()
	if claims == nil {
		refuse(w, http.StatusBadRequest, "invalid_grant", "the sign-in has ended; sign in again")
		return
	}
	claims["iss"], claims["aud"] = p.Issuer(), g.Client
	claims["iat"], claims["exp"] = now.Unix(), now.Add(tokenLife).Unix()
	if g.nonce != "" {
		claims["nonce"] = g.nonce
	}
	signed, err := p.sign(ctx, claims)
	if err != nil {
		refuse(w, http.StatusInternalServerError, "server_error", "the token cannot be signed; try again later")
		return
	}
	answer(w, http.StatusOK, map[string]any{
		"id_token": signed, "access_token": p.shelves().tokens.Put(g), "token_type": "Bearer",
		"expires_in": tokenLife.Seconds(),
		"scope":      strings.Join(g.Scopes, " "),
	})
}

func (p *Provider[S]) sign(ctx context.Context, claims map[string]any) (string, error) {
	k, err := p.key(ctx)
	if err != nil {
		return "", err
	}
	s, err := jose.NewSigner(jose.SigningKey{Algorithm: jose.RS256, Key: k}, new(jose.SignerOptions).WithType("JWT"))
	if err != nil {
		return "", err
	}
	return jwt.Signed(s).Claims(claims).Serialize()
}

func (p *Provider[S]) userInfo(w http.ResponseWriter, r *http.Request) {
	scheme, token, _ := strings.Cut(r.Header.Get("Authorization"), " ")
	if !strings.EqualFold(scheme, "Bearer") {
		token = r.PostFormValue("access_token")
	}
	if g, ok := p.shelves().tokens.Get(token); ok && g.uses.Load() == 1 {
		if claims := p.Claims(g.Request, g.signIn); claims != nil {
			if p.Details != nil {
				maps.Copy(claims, p.Details(g.signIn))
			}
			answer(w, http.StatusOK, claims)
			return
		}
	}
	w.Header().Set("WWW-Authenticate", `Bearer error="invalid_token"`)
	refuse(w, http.StatusUnauthorized, "invalid_token", "the token or its sign-in has ended; sign in again")
}
