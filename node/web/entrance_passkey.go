package web

import (
	"cmp"
	"errors"
	"net"
	"net/http"
	"net/url"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/node/page"
	"motcua/node/people"
	"motcua/node/premises"
	"motcua/node/session"
)

// passkeyPages let citizens make passkeys and sign in by them.
type passkeyPages struct {
	ceremonies *session.Ceremonies // apart from those of staff, which strangers must not crowd out
	door       *doorPages
	factors    *factorPages
	proofs     *people.Proofs
	signIn     *signInPages
}

func (h *passkeyPages) site(c *call) session.Site {
	s := h.factors.keySite(c).ForPasskeys(hostOf(h.door.address()))
	s.Name = c.l.T("brand")
	return s
}

func (h *passkeyPages) form(c *call, k *session.Ceremony, action, next, button string) *page.KeyAsk {
	return &page.KeyAsk{
		Options: k.Options, Ceremony: h.ceremonies.Keep(k), Src: page.Script().Path, Once: newOnce(), Passkey: true,
		Action: c.base() + action, Next: next, Button: c.l.T(button),
	}
}

// ask is the sign-in page's form for a passkey, nil where none can be used.
func (h *passkeyPages) ask(c *call, next string) *page.KeyAsk {
	site := h.site(c)
	if c.door == page.Desk || !site.Usable() {
		return nil
	}
	k, err := session.BeginPasskey(site)
	if err != nil {
		c.log.Warn("passkeys not offered", "err", err)
		return nil
	}
	return h.form(c, k, "/sign-in/key", next, "passkey.sign_in")
}

func (h *passkeyPages) signInDo(c *call) error {
	v, err := c.post()
	if err != nil {
		return err
	}
	next, fault := c.next(v.Get("next")), "fault.too_many"
	var a directory.Account
	if h.signIn.limiter.Ask(c.address()) == 0 {
		if a, fault, err = h.owner(c, v); err != nil {
			return err
		}
	}
	if fault != "" {
		return h.signIn.show(c, "", next, page.Problem{Text: c.l.T(fault)})
	}
	return h.signIn.enter(c, a, next, "")
}

// owner checks the answer of a passkey. The fault is the words for a no.
func (h *passkeyPages) owner(c *call, v url.Values) (a directory.Account, fault string, err error) {
	k := h.ceremonies.Take(v.Get("ceremony"), "")
	id, err := session.PasskeyOwner(v.Get("answer"))
	if k == nil || err != nil {
		return a, "passkey.refused", nil
	}
	if a, err = h.proofs.Current(c.r.Context(), id); premises.OutOfReach(err) {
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
func (h *passkeyPages) betterSite(c *call) string {
	portal := h.door.portal()
	if (session.Site{Host: hostOf(portal), Origin: portal}).Usable() {
		return portal
	}
	if _, port, _ := net.SplitHostPort(c.r.Host); isLoopback(c.r.Host) {
		return "http://localhost:" + port
	}
	return ""
}

func (h *passkeyPages) add(c *call, a directory.Account) error {
	e, site, label := entranceOf(c), h.site(c), cmp.Or(agent(c.r.UserAgent()), c.l.T("add_totp.phone"))
	if !site.Usable() {
		return showWays(c, e.AddPasskey(nil, h.betterSite(c)))
	}
	var faults []page.Problem
	if c.r.Method == http.MethodPost {
		v, err := c.post()
		if err != nil {
			return err
		}
		label = cmp.Or(typed(v, "label"), label)
		if faults, err = h.keep(c, a, v, label); err != nil {
			return err
		} else if faults == nil {
			return c.seeDone("/account", "passkey")
		}
	}
	k, err := session.BeginKey(site, a)
	if err != nil {
		return err
	}
	ask := h.form(c, k, "/account/key", "", "passkey.add")
	ask.Make, ask.Label = true, new(page.LabelField(c.l, label).With(faults))
	return showWays(c, e.AddPasskey(ask, ""), faults...)
}

func (h *passkeyPages) keep(c *call, a directory.Account, v url.Values, label string) ([]page.Problem, error) {
	if faults := page.Overlong(c.l, page.LabelField(c.l, label)); faults != nil {
		return faults, nil
	}
	_, err := h.factors.repeats.once(c.r.Context(), "passkey/"+c.token(a, v), func() (string, error) {
		k := h.ceremonies.Take(v.Get("ceremony"), a.ID)
		if k == nil {
			return "", session.ErrKey
		}
		key, err := k.EndKey(v.Get("answer"))
		if err != nil {
			return "", err
		}
		key.Label = label
		return "", h.proofs.AddPasskey(c.r.Context(), a, key)
	})
	switch {
	case errors.Is(err, session.ErrKey):
		return []page.Problem{{Text: c.l.T("passkey.refused")}}, nil
	case err != nil && len(a.Passkeys) >= directory.MaxFactors:
		return []page.Problem{{Text: c.l.T("passkey.many", directory.MaxFactors)}}, nil
	}
	return changeFault(c.l, "label", err)
}

func (h *passkeyPages) remove(c *call, a directory.Account) error {
	i := slices.IndexFunc(a.Passkeys, func(k directory.Factor) bool { return k.ID == c.r.PathValue("key") })
	if i < 0 {
		return c.see("/account")
	}
	p := page.Ask{
		Heading: c.l.T("passkey.remove"), Text: c.l.T("passkey.remove_text", a.Passkeys[i].Label), Danger: true,
		Button: c.l.T("passkey.remove"), Back: c.base() + "/account",
	}
	return askToRemove(c, p, "passkey_gone", func() error {
		return h.proofs.RemovePasskey(c.r.Context(), a, a.Passkeys[i].ID)
	})
}

// askToRemove asks before something is removed, removes it, and goes back.
func askToRemove(c *call, p page.Ask, done string, remove func() error) error {
	if c.r.Method != http.MethodPost {
		return c.askForm(p, nil)
	}
	if _, err := c.post(); err != nil {
		return err
	}
	faults, err := changeFault(c.l, "", remove())
	if err != nil {
		return err
	}
	if faults != nil {
		return c.askForm(p, faults)
	}
	return c.seeDone(strings.TrimPrefix(p.Back, c.base()), done)
}
