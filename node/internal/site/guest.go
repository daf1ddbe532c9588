package site

import (
	"net/http"
	"strings"
	"time"

	"motcua/directory"
	"motcua/node/filing"
	"motcua/node/internal/ui"
	"motcua/node/premises"
	"motcua/node/session"
)

// guestCookie names its office, as a desk's does: a visit holds at one node.
func guestCookie(c *Request) string { return "motcua-guest-" + string(c.Here) }

func SetGuestCookie(c *Request, token string, life time.Duration) {
	http.SetCookie(c.W, &http.Cookie{
		Name: guestCookie(c), Value: token, Path: "/", MaxAge: int(life / time.Second), HttpOnly: true,
		SameSite: http.SameSiteLaxMode, Secure: c.R.TLS != nil,
	})
}

// Guest is who uses the portal without an account.
func (gt *Auth) Guest(c *Request) (filing.Visit, bool) {
	if k, err := c.R.Cookie(guestCookie(c)); err == nil && c.Site == ui.Portal {
		return gt.Guests.Visit(k.Value)
	}
	return filing.Visit{}, false
}

// Applicant is citizen for the pages of drafts and dossiers, which let guests in too.
func (gt *Auth) Applicant(h func(*Request, premises.Citizen) error) Handler {
	return func(c *Request) error {
		who, ok := gt.Guest(c)
		if !ok {
			return gt.Citizen(h)(c)
		}
		if owner, ok := gt.SignedIn(c); ok && owner.Identity == who.Identity { // has signed in at another portal
			if _, err := gt.ClaimVisit(c, owner.Account); err != nil {
				return err
			}
			return gt.Citizen(h)(c)
		}
		c.admit(who.Account, session.Session{Account: who.ID})
		c.guest, c.Visit = true, who
		defer ChargeQuota(c, gt.Quota, who.Account)()
		return h(c, gt.guestOwner(c))
	}
}

// guestOwner returns as whom a guest asks for the draft or dossier of an address.
func (gt *Auth) guestOwner(c *Request) premises.Citizen {
	switch route := c.R.Pattern; {
	case strings.Contains(route, "/drafts/{id}"):
		return gt.Guests.OwnerOfDraft(c.R.Context(), c.Visit, c.R.PathValue("id"))
	case strings.Contains(route, "/dossiers/{code}"), strings.Contains(route, "/submissions/{code}"):
		return gt.Guests.OwnerOfDossier(c.R.Context(), c.Visit, c.R.PathValue("code"))
	}
	return c.Visit.Citizen
}

// EndVisit ends the visit of a guest, if the browser has one.
func (gt *Auth) EndVisit(c *Request) error {
	k, err := c.R.Cookie(guestCookie(c))
	if err != nil || c.Site != ui.Portal {
		return nil
	}
	SetGuestCookie(c, "", -time.Second)
	return gt.Guests.Leave(c.R.Context(), k.Value)
}

// ClaimVisit puts what a guest has filed into the account that signs in, and returns the notice for that. On a shared
// computer the guest may be somebody else: then the visit just ends.
func (gt *Auth) ClaimVisit(c *Request, a directory.Account) (done string, _ error) {
	if guest, ok := gt.Guest(c); ok {
		done = ClaimNotice(gt.Guests.ClaimVisit(c.R.Context(), guest, premises.Citizen{Account: a}))
	}
	return done, gt.EndVisit(c)
}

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
func (gt *Auth) GuestValues(c *Request) map[string]string {
	who, _ := gt.Guest(c)
	v := map[string]string{
		"name": who.Name, "identity": who.Identity, "phone": who.Phone, "email": who.Email, "address": who.Address,
	}
	if country, number, ok := directory.ParsePassport(who.Identity); ok {
		v["country"], v["identity"] = country, number
	}
	return v
}
