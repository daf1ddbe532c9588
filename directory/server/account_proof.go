package server

import (
	"cmp"
	"context"
	"crypto/subtle"

	"motcua/directory"
	"motcua/directory/client"
	"motcua/directory/command"
	"motcua/directory/securitylog"
	"motcua/directory/state"
)

// allParams names the parameters of each verifier that a name may mean, made-up ones if it means none.
func allParams(t state.Reader, name string) (out []string, _ error) {
	secret, err := state.Secret(t)
	if err == nil && len(secret) == 0 {
		err = directory.Errorf("sign in", directory.NoLeader, "the directory is not ready yet: try again shortly")
	}
	if n := len(name); err == nil && n > client.MaxLogin {
		err = directory.Errorf("sign in", directory.Invalid, "login of %d bytes, at most %d", n, client.MaxLogin)
	}
	if err != nil {
		return nil, err
	}
	all, err := state.AccountsByName(t, name)
	for _, a := range all {
		if p, ok := directory.VerifierParams(a.Verifier); ok {
			out = append(out, p)
		}
	}
	if err != nil || len(out) > 0 {
		return out, err
	}
	return []string{directory.DecoyParams(secret, cmp.Or(directory.Alias(name), name))}, nil
}

// opened returns the accounts whose password was shown. One whose login was typed stands alone. Shared tells that
// the try was a guess at several accounts.
func opened(t state.Reader, e client.Entry) (out []directory.Account, shared bool, _ error) {
	all, err := state.AccountsByName(t, e.SignIn.Login)
	shown := append([]string{e.SignIn.Verifier}, e.Others...)
	for _, a := range all {
		if _, ok := directory.VerifierParams(a.Verifier); !ok || len(shown) == 0 {
			continue
		}
		// They come in the order of allParams, so a try is one guess at each account.
		right := subtle.ConstantTimeCompare([]byte(a.Verifier), []byte(shown[0])) == 1
		if shown = shown[1:]; right && a.Login == directory.NormalLogin(e.SignIn.Login) {
			return []directory.Account{a}, false, err
		} else if right {
			out = append(out, a)
		}
	}
	return out, len(all) > 1, err
}

// findAccounts serves desks, lost passwords and the national identity. Its pace is slow, and each find is logged.
func (s *accountService) findAccounts(
	t state.Reader, c caller, name string,
) (out []directory.Account, _ error) {
	if len(name) > client.MaxLogin {
		return nil, nil
	}
	w, err := c.viewer(t, s.limits.now())
	if err != nil {
		return nil, err
	}
	if !w.seesAll && w.known.Name == "" {
		return nil, directory.ErrVoucher
	}

	all, err := state.AccountsByName(t, name)
	for _, a := range all {
		if a.Kind == directory.Staff {
			continue
		}
		if isOwner := c.tokenFits && a.Identity == directory.Alias(name); !isOwner && !w.finds(&a) {
			if err := s.countGuess(c, bySearch, a.ID); err != nil {
				return nil, err
			}
			continue
		}

		s.logEvent(c, "read_account", securitylog.OK, "", "target", a.ID)
		a, err := s.masked(t, c, a, name)
		if err == nil {
			err = s.countStranger(c, bySearch, string(a.ID))
		}
		if err != nil {
			return nil, err
		}
		out = append(out, a)
	}
	return out, err
}

// searchesByToken tells whether the national identity has signed in the bearer of the number that is sought. It asks
// only where an account has that number under another name.
func (s *nodeService) searchesByToken(ctx context.Context, c caller) bool {
	var typed string
	if c.q.Token == nil || c.q.Known == nil || c.decode(&typed) != nil {
		return false
	}

	var a directory.Account
	err := s.store.look(func(t state.Reader) (err error) {
		a, _, err = state.AccountByIdentity(t, directory.Alias(typed))
		return err
	})
	byName := viewer{known: *c.q.Known}
	if err != nil || a.ID == "" || byName.finds(&a) {
		return false
	}

	_, err = s.checkToken(ctx, c.office, c.q.Token, a.Identity)
	return err == nil
}

func (s *accountService) recoverAccount(ctx context.Context, c caller) (client.Response, error) {
	var cmd command.Recover
	if err := c.decode(&cmd); err != nil {
		return client.Response{}, err
	}
	cmd.Office = c.office
	list, index, err := s.proposeAccount(ctx, c, &cmd)
	if err != nil {
		return client.Response{}, err
	}
	return respond(list[0], index)
}
