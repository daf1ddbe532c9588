package site

import (
	"net/http"
	"net/netip"
	"slices"

	"motcua/directory"
	"motcua/node/web/middleware"
	"motcua/node/web/ui"
)

// online tells whether the directory is in reach. Otherwise nobody could correct a rule that keeps the staff out.
func (auth *Auth) online() bool { return auth.Line.Line() && auth.Line.DirectoryInReach() }

func isPublic(a netip.Addr) bool { return !a.IsLoopback() && !a.IsPrivate() && !a.IsLinkLocalUnicast() }

// NeedsFactorHere tells whether a signatory or an admin comes from a public address, and has no second factor.
func (auth *Auth) NeedsFactorHere(c *Request, a directory.Account) bool {
	from, _ := middleware.ParseAddress(c.Address()) // one that cannot be read counts as public
	return a.Kind == directory.Staff && isPublic(from) && auth.Accounts.LeadsWithoutFactor(a)
}

// checkNetwork refuses a request for the desk from a network that the security policy does not list. This machine
// always passes, and any private address does with orPrivate.
func (auth *Auth) checkNetwork(c *Request, orPrivate bool) error {
	from, _ := middleware.ParseAddress(c.Address()) // one that cannot be read is in no network
	if from.IsLoopback() || !isPublic(from) && orPrivate {
		return nil
	}

	networks := auth.Accounts.SecurityPolicy().Security().NetworksOf(c.Here)
	listed := slices.ContainsFunc(networks, func(n directory.DeskNetwork) bool {
		prefix, err := netip.ParsePrefix(n.Prefix)
		return err == nil && prefix.Contains(from)
	})
	if listed || len(networks) == 0 {
		return nil
	}
	return &Refusal{Code: http.StatusForbidden, Page: ui.Worded(c.Lang, "network", c.Address())}
}

// fromDeskNetwork is middleware that closes the whole desk, with its sign-in, to unlisted public addresses.
func (auth *Auth) fromDeskNetwork(serve Handler) Handler {
	return func(c *Request) error {
		if err := auth.checkNetwork(c, true); err != nil {
			return err
		}
		return serve(c)
	}
}

// applyPolicy refuses staff whom the security policy keeps out, and notes that the others are at work.
func (auth *Auth) applyPolicy(c *Request, a directory.Account, stage Stage) error {
	online := auth.online()
	if err := auth.checkNetwork(c, !online || auth.rights.IsAdmin(a)); err != nil {
		return err
	}

	if !online && auth.NeedsFactorHere(c, a) { // none can be added now
		return &Refusal{Code: http.StatusForbidden, Page: ui.Worded(c.Lang, "public_address")}
	}
	if online && auth.Accounts.FirstPasswordExpired(a) {
		return &Refusal{Code: http.StatusForbidden, Page: ui.Worded(c.Lang, "first_password")}
	}

	dormant := auth.Accounts.Dormant(a)
	if dormant && online {
		days := auth.Accounts.SecurityPolicy().Security().DormantDays
		return &Refusal{Code: http.StatusForbidden, Page: ui.Worded(c.Lang, "dormant", days)}
	}
	if dormant || stage == StageFactor { // neither a pulled cable nor half a sign-in wakes an account
		return nil
	}

	if err := auth.Accounts.NoteUse(c.R.Context(), a.ID); err != nil {
		c.Log.Warn("use of account not noted", "account", a, "err", err)
	}
	return nil
}
