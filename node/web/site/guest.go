package site

import (
	"net/http"
	"net/url"
	"strings"

	"motcua/directory"
	"motcua/node/account/session"
	"motcua/node/casework/filing"
	"motcua/node/casework/slip"
	"motcua/node/store/env"
	"motcua/node/web/ui"
)

const guestCookiePrefix = "motcua-guest-"

// guestCookie is the name of a guest's cookie. It includes the office, because a visit is valid at one node only.
func guestCookie(c *Request) string { return guestCookiePrefix + string(c.Here) }

// SetGuestCookie gives the browser the token of a guest's visit, until it is closed. "" deletes the cookie.
func SetGuestCookie(c *Request, token string) {
	maxAge := 0
	if token == "" {
		maxAge = -1
	}
	http.SetCookie(c.W, c.NewCookie(guestCookie(c), token, maxAge))
}

// Guest returns the visit of a person who uses the portal without an account, if the browser has one.
func (auth *Auth) Guest(c *Request) (filing.Visit, bool) {
	if k, err := c.R.Cookie(guestCookie(c)); err == nil && c.Site == ui.Portal {
		return auth.Guests.Visit(k.Value)
	}
	return filing.Visit{}, false
}

// Applicant is like [Auth.Citizen], but also lets guests in. The pages of drafts and dossiers use it.
func (auth *Auth) Applicant(h CitizenHandler) Handler {
	return func(c *Request) error {
		who, ok := auth.Guest(c)
		if !ok {
			return auth.Citizen(h)(c)
		}

		// A slip opens its dossier also where that cannot be moved into the account.
		owner := auth.guestOwner(c, who)
		account, signedIn := auth.SignedIn(c)
		if signedIn && account.Identity == who.Identity && !slip.Is(owner.ID) { // has signed in at another portal
			if _, err := auth.ClaimVisit(c, account.Account); err != nil {
				return err
			}
			return auth.Citizen(h)(c)
		}
		if who.ByKey && beginsFiling(c) {
			return c.Redirect("/guest?next=" + url.QueryEscape(c.R.URL.RequestURI()))
		}

		c.admit(who.Account, session.Session{Account: who.ID})
		c.User, c.guest, c.Visit = guestName(c, who), true, who
		defer ChargeQuota(c, auth.Quota, who.Account)()
		return h(c, owner)
	}
}

// beginsFiling tells whether a request is for the first page of a new draft.
func beginsFiling(c *Request) bool {
	return strings.Contains(c.R.Pattern, "/procedures/") || strings.Contains(c.R.Pattern, "/life/") ||
		strings.HasSuffix(c.R.Pattern, "/open/file")
}

// guestName is what the header calls a guest.
func guestName(c *Request, visit filing.Visit) string {
	if visit.ByKey {
		return c.Lang.T("guest.unnamed")
	}
	return visit.Name
}

// guestOwner returns the owner in whose name a guest opens the draft or dossier in the path.
func (auth *Auth) guestOwner(c *Request, visit filing.Visit) env.Citizen {
	switch route := c.R.Pattern; {
	case strings.Contains(route, "/drafts/{id}"):
		return auth.Guests.OwnerOfDraft(c.R.Context(), visit, c.R.PathValue("id"))
	case strings.Contains(route, "/dossiers/{code}"), strings.Contains(route, "/submissions/{code}"):
		return auth.Guests.OwnerOfDossier(c.R.Context(), visit, c.R.PathValue("code"))
	}
	return visit.Citizen
}

// EndVisit ends the visit of a guest, if the browser has one.
func (auth *Auth) EndVisit(c *Request) error {
	k, err := c.R.Cookie(guestCookie(c))
	if err != nil || c.Site != ui.Portal {
		return nil
	}
	SetGuestCookie(c, "")
	return auth.Guests.Leave(c.R.Context(), k.Value)
}

// ClaimVisit puts what a guest has filed into the account that signs in, and returns the notice for that. On a shared
// computer the guest may be somebody else: then the visit just ends.
func (auth *Auth) ClaimVisit(c *Request, a directory.Account) (done string, _ error) {
	if guest, ok := auth.Guest(c); ok {
		done = ClaimNotice(auth.Guests.ClaimVisit(c.R.Context(), guest, env.Citizen{Account: a}))
	}
	return done, auth.EndVisit(c)
}

// ClaimNotice returns the key of the notice that says how the move of a guest's dossiers into an account ended.
func ClaimNotice(err error) string {
	switch directory.CodeOf(err) {
	case "":
		return "in_account"
	case directory.Conflict:
		return "unclaimed"
	}
	return "claim_later"
}

// GuestValues are the details of the guest, if there is one, as their fields show them.
func (auth *Auth) GuestValues(c *Request) map[string]string {
	who, _ := auth.Guest(c)
	if who.ByKey {
		return nil
	}

	v := map[string]string{
		"name": who.Name, "identity": who.Identity, "phone": who.Phone, "email": who.Email, "address": who.Address,
	}
	if country, number, ok := directory.ParsePassport(who.Identity); ok {
		v["country"], v["identity"] = country, number
	}
	return v
}
