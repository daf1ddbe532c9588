package server

import (
	"context"
	"crypto/subtle"
	"time"

	"motcua/directory"
	"motcua/directory/client"
	"motcua/directory/securitylog"
	"motcua/directory/server/cluster"
	"motcua/directory/state"
	"motcua/replication/ratelimit"
)

// vouching is the pace at which an office has sign-ins checked.
var vouching = &ratelimit.Rate{Burst: 300, Every: time.Second / 2}

var errUnproven = directory.Errorf("vouch", directory.Denied, "what was shown does not open this account")

// vouch checks what a person has shown at an office, and signs that.
func (s *nodeService) vouch(ctx context.Context, c caller) (client.Response, error) {
	if !s.limits.take(vouching, string(c.office)) {
		return client.Response{}, directory.Errorf("vouch", directory.Exhausted, "too many sign-ins: wait a moment")
	}

	var claim client.Claim
	if err := c.decode(&claim); err != nil {
		return client.Response{}, err
	}

	var a directory.Account
	err := s.store.read(ctx, cluster.AtLeast(c.q.AtLeast), func(t state.Reader) (err error) {
		a, _, err = state.AccountByID(t, claim.Account)
		return err
	})
	if err != nil {
		return client.Response{}, err
	}
	if err := s.checkClaim(ctx, c.office, a, claim); err != nil {
		s.accounts.logEvent(c, "vouch", securitylog.Failed, a.ID)
		return client.Response{}, err
	}

	v := directory.Voucher{
		Account: a.ID, Office: c.office, Nonce: claim.Nonce, Issued: claim.Issued, Since: a.Since,
		Expires: s.now().Add(directory.VoucherLife).Unix(), Server: s.member.self.Name, ByPasskey: claim.Passkey != nil,
		Local: a.Kind == directory.Staff || !state.MayVouch(a, s.now()), Person: directory.PersonOf(a.SeenAt("", s.now())),
	}
	if a.Kind == directory.Staff {
		v.Person = client.OfficerOf(c.office)
		v.Expires = s.now().Add(officerVoucherLife).Unix()
	}

	text, err := v.Sign(s.member.identity)
	if err != nil {
		return client.Response{}, err
	}
	s.accounts.logEvent(c, "vouch", securitylog.OK, a.ID)
	return respond(text, 0)
}

func (s *nodeService) checkClaim(
	ctx context.Context, office directory.OfficeCode, a directory.Account, claim client.Claim,
) error {
	maySignIn := a.ID != "" && !a.Disabled && mayHave(office, a)
	nonce, fixed := claim.FixedNonce()
	switch {
	case !maySignIn, fixed && nonce != claim.Nonce:
		return errUnproven
	case claim.Passkey != nil:
		return checkPasskey(office, a, *claim.Passkey, s.now())
	case claim.Token != nil && !a.Proved() && a.Kind != directory.Staff:
		return errUnproven
	case claim.Token != nil:
		_, err := s.checkToken(ctx, office, claim.Token, a.Identity)
		return err
	}

	// A wrong verifier is a guess like any other. Whoever has the right one can guess without the directory.
	name := "id " + string(a.ID)
	if wait := s.limits.guesses.try(office, name, client.Device{}); wait > 0 {
		return directory.Errorf("vouch", directory.Exhausted, "too many wrong passwords: try again in %s", wait)
	}
	if subtle.ConstantTimeCompare([]byte(claim.Verifier), []byte(a.Verifier)) != 1 {
		return errUnproven
	}
	s.limits.guesses.right(office, name, client.Device{})

	return s.passwords.check(ctx, office, a.Verifier, claim.Password)
}
