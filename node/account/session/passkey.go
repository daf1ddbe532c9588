package session

import (
	"crypto/rand"
	"fmt"
	"strings"
	"time"

	"github.com/go-webauthn/webauthn/protocol"
	"github.com/go-webauthn/webauthn/webauthn"
	"golang.org/x/net/publicsuffix"

	"motcua/directory"
	"motcua/directory/client"
)

// ForPasskeys returns the site as citizens' passkeys know it. They are made for the domain that the site shares with
// the province's host, so that one passkey serves at every office below that domain. Without one it serves here alone.
func (s Site) ForPasskeys(province string) Site {
	s.passkeys = true
	if !s.Usable() {
		return s
	}
	for domain := province; domain != ""; _, domain, _ = strings.Cut(domain, ".") {
		if suffix, _ := publicsuffix.PublicSuffix(domain); suffix == domain {
			break
		}
		if strings.HasSuffix("."+s.Host, "."+domain) {
			s.Host = domain
			break
		}
	}
	return s
}

// selection is what a key must do. A second factor follows a password; a passkey names and checks its owner itself.
func (s Site) selection() protocol.AuthenticatorSelection {
	if s.passkeys {
		return protocol.AuthenticatorSelection{
			UserVerification: protocol.VerificationRequired, ResidentKey: protocol.ResidentKeyRequirementRequired,
			RequireResidentKey: new(true),
		}
	}
	return protocol.AuthenticatorSelection{
		UserVerification: protocol.VerificationPreferred, ResidentKey: protocol.ResidentKeyRequirementDiscouraged,
	}
}

// BeginPasskeyAt is BeginPasskey with a challenge that the directory can check too.
func BeginPasskeyAt(s Site, office directory.OfficeCode, now time.Time) (*Ceremony, error) {
	p, err := s.party()
	if err != nil {
		return nil, fmt.Errorf("ask passkey: %w", err)
	}

	asked := client.Passkey{Random: rand.Text(), Asked: now.Unix()}
	options, data, err := p.BeginDiscoverableLogin(webauthn.WithChallenge(asked.Challenge(office)))
	if err != nil {
		return nil, fmt.Errorf("ask passkey: %w", err)
	}

	c, err := newCeremony(options.Response, data, s, keyUser{})
	if err == nil {
		c.asked = asked
	}
	return c, err
}

// Claim returns a passkey's answer as the directory checks it.
func (c *Ceremony) Claim(answer string) client.Claim {
	shown := c.asked
	shown.Answer = answer
	return client.Claim{Passkey: &shown}
}

// PasskeyOwner returns whose passkey an answer claims to be. It proves nothing. The error wraps ErrKey.
func PasskeyOwner(answer string) (directory.AccountID, error) {
	parsed, err := protocol.ParseCredentialRequestResponseBytes([]byte(answer))
	if err != nil || len(parsed.Response.UserHandle) == 0 || len(parsed.Response.UserHandle) > 64 {
		return "", fmt.Errorf("%w: it names no account", ErrKey)
	}
	return directory.AccountID(parsed.Response.UserHandle), nil
}

// EndPasskey is EndProof for a ceremony of BeginPasskey, with the account that PasskeyOwner has named.
func (c *Ceremony) EndPasskey(answer string, a directory.Account) (passkey string, count uint32, err error) {
	c.user, c.data.UserID = keyUser{a, KeysAt(a, c.site)}, []byte(a.ID)
	return c.EndProof(answer)
}
