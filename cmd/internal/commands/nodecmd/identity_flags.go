package nodecmd

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"motcua/cmd/internal/cli"
	"motcua/node/account/oidc"
)

// identityFlags are the settings of the national identity as they are typed.
type identityFlags struct {
	preset, issuer, client, secret, claim, claims, levels, acr, scopes string

	endpoints         oidc.Endpoints
	noProfile, noPKCE bool
}

// AddIdentityFlags returns what reads the flags. That returns nil if none is given, and a service without an issuer to
// take the service away.
func AddIdentityFlags(c *cli.Command) func() (*oidc.Service, error) {
	f, text := new(identityFlags), c.Flags.StringVar
	text(&f.preset, "preset", "", "`national` fills in the National Portal's endpoints, scopes and claims")
	text(&f.issuer, "issuer", "", "`URL` of the service, or none")
	text(&f.client, "client", "", "`id` under which it knows this office")
	text(&f.secret, "secret", "", "`file` with the secret; a name without a folder is a credential of systemd")
	text(&f.claim, "claim", "", "`claim` with the identity number (default "+oidc.NumberClaim+")")
	text(&f.claims, "claims", "", "the other claims, a `list` of WHAT=CLAIM; WHAT is "+claimWords())
	text(&f.levels, "levels", "", "`list` of the levels that prove an identity")
	text(&f.acr, "acr-values", "", "`list` of levels to ask for (default: those of --levels)")
	text(&f.scopes, "scopes", "", "`list` of scopes to ask for beside openid and profile")
	text(&f.endpoints.Authorize, "authorize", "", "`URL` of the sign-in page, for a service without discovery")
	text(&f.endpoints.Token, "token", "", "`URL` of its token endpoint")
	text(&f.endpoints.UserInfo, "userinfo", "", "`URL` of its user info")
	text(&f.endpoints.Keys, "keys", "", "`URL` of its keys (JWKS), if it publishes them")
	c.Flags.BoolVar(&f.noProfile, "no-profile", false, "do not ask for the scope profile")
	c.Flags.BoolVar(&f.noPKCE, "no-pkce", false, "send no PKCE, for a service that refuses it")
	return f.service
}

func (f *identityFlags) service() (*oidc.Service, error) {
	s := oidc.Service{Issuer: f.issuer}
	switch preset := strings.ToLower(strings.TrimSpace(f.preset)); {
	case *f == identityFlags{}:
		return nil, nil
	case f.issuer == "none":
		return new(oidc.Service), nil
	case preset == "national":
		s = oidc.National(cmp.Or(f.issuer, oidc.NationalHost))
	case preset != "":
		return nil, cli.Usagef("node identity: --preset %q: want national", f.preset)
	case f.issuer == "":
		return nil, cli.Usagef("node identity: give all settings at once, --issuer among them")
	}
	if f.levels == "" {
		return nil, cli.Usagef("node identity: name the levels that prove an identity with --levels, " +
			"as your connection's documents give them")
	}

	s.Client, s.Secret, s.Claim = f.client, f.secret, cmp.Or(f.claim, s.Claim)
	s.Levels, s.Scopes = cli.List(f.levels), cli.List(f.scopes)
	s.NoProfile, s.NoPKCE = s.NoProfile || f.noProfile, f.noPKCE
	if f.acr != "" {
		s.ACR = cli.List(f.acr)
	}
	e, typed := &s.Endpoints, f.endpoints
	e.Authorize, e.Token = cmp.Or(typed.Authorize, e.Authorize), cmp.Or(typed.Token, e.Token)
	e.UserInfo, e.Keys = cmp.Or(typed.UserInfo, e.UserInfo), typed.Keys
	return &s, nameClaims(&s.Claims, f.claims)
}

func claimsByWord(c *oidc.Claims) map[string]*string {
	return map[string]*string{
		"name": &c.Name, "level": &c.Level, "techid": &c.TechID, "kind": &c.Kind, "old_card": &c.OldCard,
		"tax_code": &c.TaxCode, "enterprise_code": &c.EnterpriseCode, "enterprise_name": &c.EnterpriseName,
	}
}

func claimWords() string {
	return strings.Join(slices.Sorted(maps.Keys(claimsByWord(new(oidc.Claims)))), ", ")
}

// nameClaims takes "name=fullName,kind=". An empty name takes a claim of the preset away.
func nameClaims(c *oidc.Claims, typed string) error {
	for _, pair := range cli.List(typed) {
		word, claim, ok := strings.Cut(pair, "=")
		at := claimsByWord(c)[strings.ToLower(word)]
		if !ok || at == nil {
			return cli.Usagef("node identity: --claims %q: want WHAT=CLAIM, where WHAT is %s", pair, claimWords())
		}
		*at = claim
	}
	return nil
}
