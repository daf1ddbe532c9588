package oidc

import (
	"crypto/ecdsa"
	"crypto/ed25519"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/rsa"
	"encoding/base64"
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"testing"
	"time"

	"github.com/go-jose/go-jose/v4"

	"motcua/directory/client"
)

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

func TestIDTokensNeedAnAsymmetricAlgorithm(t *testing.T) {
	rsaKey := must(rsa.GenerateKey(rand.Reader, 2048))
	keys := map[jose.SignatureAlgorithm]any{
		jose.RS256: rsaKey, jose.RS384: rsaKey, jose.RS512: rsaKey,
		jose.PS256: rsaKey, jose.PS384: rsaKey, jose.PS512: rsaKey,
		jose.ES256: must(ecdsa.GenerateKey(elliptic.P256(), rand.Reader)),
		jose.ES384: must(ecdsa.GenerateKey(elliptic.P384(), rand.Reader)),
		jose.ES512: must(ecdsa.GenerateKey(elliptic.P521(), rand.Reader)),
		jose.EdDSA: ed25519.NewKeyFromSeed(make([]byte, ed25519.SeedSize)),
		jose.HS256: make([]byte, 32),
	}
	attempt := Attempt{Secret: "random"}
	claims := must(json.Marshal(map[string]any{
		"iss": "https://id.example.vn", "sub": "an", "exp": time.Now().Add(time.Hour).Unix(),
		"nonce": attempt.derive("nonce"), "name": "An", NumberClaim: "056190000123",
	}))

	encode := base64.RawURLEncoding.EncodeToString
	tokens := map[jose.SignatureAlgorithm]string{"none": encode([]byte(`{"alg":"none"}`)) + "." + encode(claims) + "."}
	var published jose.JSONWebKeySet
	for algorithm, key := range keys {
		signer := must(jose.NewSigner(jose.SigningKey{Algorithm: algorithm, Key: key}, nil))
		tokens[algorithm] = must(must(signer.Sign(claims)).CompactSerialize())

		public := jose.JSONWebKey{Key: key}
		if algorithm != jose.HS256 {
			public = public.Public()
		}
		published.Keys = append(published.Keys, public)
	}
	site := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		answer(w, http.StatusOK, published)
	}))
	defer site.Close()

	for _, keysAt := range []string{site.URL, ""} {
		s := Service{Issuer: "https://id.example.vn", Endpoints: Endpoints{Token: site.URL, Keys: keysAt}}
		provider := must(s.provider(t.Context()))
		for algorithm, token := range tokens {
			_, err := s.claims(t.Context(), provider, client.Token{ID: token, Secret: attempt.Secret}, time.Now)

			want := algorithm != "none" && algorithm != jose.HS256
			if (err == nil) != want {
				t.Errorf("%s with keys at %q: error = %v, want accepted = %v", algorithm, keysAt, err, want)
			}
		}
	}
}
