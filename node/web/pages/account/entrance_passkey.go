package account

import (
	"cmp"
	"errors"
	"net"
	"net/http"
	"net/url"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/node/account"
	"motcua/node/account/session"
	"motcua/node/account/signinlog"
	"motcua/node/store/env"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// passkeyPages let citizens make passkeys and sign in by them.
type passkeyPages struct {
	ceremonies *session.Ceremonies // apart from those of staff, which strangers must not crowd out
	door       *frontPages
	factors    *factorPages
	proofs     *account.Proofs
	signIn     *SignInPages
}

func (h *passkeyPages) site(c *site.Request) session.Site {
	s := h.factors.keySite(c).ForPasskeys(hostOf(h.door.address()))
	s.Name = c.Lang.T("brand")
	return s
}

func (h *passkeyPages) form(c *site.Request, k *session.Ceremony, action, next, button string) *ui.KeyAsk {
	ask := keyForm(c, h.ceremonies, k, action, next, button)
	ask.Passkey = true
	return ask
}

// ask is the sign-in page's form for a passkey, nil where none can be used.
func (h *passkeyPages) ask(c *site.Request, next string) *ui.KeyAsk {
	party := h.site(c)
	if c.Site == ui.Desk || !party.Usable() {
		return nil
	}
	k, err := session.BeginPasskeyAt(party, c.Here, c.Now())
	if err != nil {
		c.Log.Warn("passkeys not offered", "err", err)
		return nil
	}
	return h.form(c, k, "/sign-in/key", next, "passkey.sign_in")
}

func (h *passkeyPages) signInDo(c *site.Request) error {
	v, err := c.Post()
	if err != nil {
		return err
	}
	next, fault := c.Next(v.Get("next")), "fault.too_many"
	var a directory.Account
	k := h.ceremonies.Take(v.Get("ceremony"), "")
	if h.signIn.Limiter.Ask(c.Address()) == 0 {
		if a, fault, err = h.owner(c, k, v); err != nil {
			return err
		}
	}
	if fault != "" {
		var meant []directory.AccountID
		if a.ID != "" && !a.Erased() {
			meant = append(meant, a.ID)
		}
		h.signIn.log.Failed(c.R.Context(), signinlog.Passkey, c.Origin(), meant...)
		return h.signIn.show(c, "", next, faultAt(c, "", fault)...)
	}
	return h.signIn.enter(c, a, signinlog.Passkey, k.Claim(v.Get("answer")), next, "")
}

// owner checks the answer of a passkey. The fault is the words for a no.
func (h *passkeyPages) owner(
	c *site.Request, k *session.Ceremony, v url.Values,
) (a directory.Account, fault string, err error) {
	id, err := session.PasskeyOwner(v.Get("answer"))
	if k == nil || err != nil {
		return a, "passkey.refused", nil
	}
	if a, err = h.proofs.Current(c.R.Context(), id); env.OutOfReach(err) {
		return a, "fault.sign_in_cut", nil
	}
	key, count, errKey := k.EndPasskey(v.Get("answer"), a)
	if err != nil || errKey != nil || a.Kind == directory.Staff {
		return a, "passkey.unknown", nil
	}
	if a.Disabled {
		return a, "fault.closed", nil
	}
	if ok, err := h.factors.takeKey(c, a, k, key, count); !ok {
		return a, "passkey.refused", err
	}
	return a, "", nil
}

// betterSite is an address of this node at which passkeys can be made, "" for none.
func (h *passkeyPages) betterSite(c *site.Request) string {
	portal := h.door.portal()
	if (session.Site{Host: hostOf(portal), Origin: portal}).Usable() {
		return portal
	}
	if _, port, _ := net.SplitHostPort(c.R.Host); isLoopback(c.R.Host) {
		return "http://localhost:" + port
	}
	return ""
}

func (h *passkeyPages) add(c *site.Request, a directory.Account) error {
	e, party, label := site.EntranceOf(c), h.site(c),
		cmp.Or(site.BrowserName(c.R.UserAgent()), c.Lang.T("add_totp.phone"))
	if !party.Usable() {
		return showWays(c, e.AddPasskey(nil, h.betterSite(c)))
	}
	var faults []ui.Problem
	if c.R.Method == http.MethodPost {
		v, err := c.Post()
		if err != nil {
			return err
		}
		label = cmp.Or(site.Typed(v, "label"), label)
		if faults, err = h.keep(c, a, v, label); err != nil {
			return err
		} else if faults == nil {
			return c.RedirectDone("/account", "passkey")
		}
	}
	k, err := session.BeginKey(party, a)
	if err != nil {
		return err
	}
	ask := h.form(c, k, "/account/key", "", "passkey.add")
	ask.Make, ask.Label = true, new(LabelField(c.Lang, label).With(faults))
	return showWays(c, e.AddPasskey(ask, ""), faults...)
}

func (h *passkeyPages) keep(c *site.Request, a directory.Account, v url.Values, label string) ([]ui.Problem, error) {
	if faults := ui.Overlong(c.Lang, LabelField(c.Lang, label)); faults != nil {
		return faults, nil
	}

	c.Once(v)
	k := h.ceremonies.Take(v.Get("ceremony"), a.ID)
	if k == nil {
		return faultAt(c, "", "passkey.refused"), nil
	}
	key, err := k.EndKey(v.Get("answer"))
	if err == nil {
		key.Label = label
		err = h.proofs.AddPasskey(c.R.Context(), a, key)
	}
	switch {
	case errors.Is(err, session.ErrKey):
		return faultAt(c, "", "passkey.refused"), nil
	case err != nil && len(a.Passkeys) >= directory.MaxFactors:
		return faultAt(c, "", "passkey.many", directory.MaxFactors), nil
	}
	return changeFault(c, "label", err)
}

func (h *passkeyPages) remove(c *site.Request, a directory.Account) error {
	i := slices.IndexFunc(a.Passkeys, func(k directory.Factor) bool { return k.ID == c.R.PathValue("key") })
	if i < 0 {
		return c.Redirect("/account")
	}
	p := ui.Ask{
		Heading: c.Lang.T("passkey.remove"), Text: c.Lang.T("passkey.remove_text", a.Passkeys[i].Label), Danger: true,
		Button: c.Lang.T("passkey.remove"), Back: c.Base() + "/account",
	}
	return askToRemove(c, p, "passkey_gone", func() error {
		return h.proofs.RemovePasskey(c.R.Context(), a, a.Passkeys[i].ID)
	})
}

// askToRemove asks before something is removed, removes it, and goes back.
func askToRemove(c *site.Request, p ui.Ask, done string, remove func() error) error {
	if c.R.Method != http.MethodPost {
		return c.AskForm(p, nil)
	}
	if _, err := c.Post(); err != nil {
		return err
	}
	faults, err := changeFault(c, "", remove())
	if err != nil {
		return err
	}
	if faults != nil {
		return c.AskForm(p, faults)
	}
	return c.RedirectDone(strings.TrimPrefix(p.Back, c.Base()), done)
}
