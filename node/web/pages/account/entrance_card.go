package account

import (
	"cmp"
	"errors"
	"net/url"
	"path"
	"slices"

	"motcua/directory"
	"motcua/node/account"
	"motcua/node/account/session"
	"motcua/node/casework/dualcontrol"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// cardPages let any desk officer find the account of somebody who shows the card, prove it, and give it back.
type cardPages struct {
	behalf *BehalfPages
	codes  *session.Shelf[account.ResetCode]
	door   *frontPages
	links  adopter
	proofs *account.Proofs
	roles  func(directory.Account) []directory.Role
}

func (h *cardPages) atDesk(a directory.Account) bool {
	return slices.Contains(h.roles(a), directory.DeskOfficer)
}

// find posts the number, so that it stands in no address.
func (h *cardPages) find(c *site.Request, officer directory.Account) error {
	if !h.atDesk(officer) {
		return directory.Errorf("find account", directory.Denied, "only a desk officer may")
	}
	v, err := site.PostedForm(c)
	if err != nil {
		return err
	}
	if v == nil {
		return showWays(c, FindByCard(c.Lang, nil))
	}
	again, login := FindByCard(c.Lang, site.TypedAll(v)), directory.NormalLogin(v.Get("login"))
	c.LogSearch(v.Get("identity"))
	card, fault := site.TypedCard(v.Get("identity"))
	if fault != "" || card.Identity == "" {
		return showWays(c, again, faultAt(c, "identity", cmp.Or(fault, "counter.bad_identity"))...)
	}
	a, err := h.proofs.AtDesk(c.R.Context(), officer, card.Identity, login)
	switch v.Set("identity", card.Identity); {
	case err != nil:
		return refusedWays(c, again, "identity", err)
	case a.ID == "" && login != "":
		return showWays(c, again, faultAt(c, "login", "card.no_login")...)
	case v.Has("found"):
		return h.serve(c, officer, a, v)
	case !card.Garbled:
		v.Set("name", card.Name)
	}
	return showWays(c, cardHolder(c, a, v))
}

// cardHolder warns the officer whose check would end a wait.
func cardHolder(c *site.Request, a directory.Account, v url.Values) ui.Ways {
	p := CardHolder(c.Lang, a, site.TypedAll(v))
	for _, w := range []directory.Wait{a.Proofs.AccessWait, a.Proofs.NumberWait} {
		if w.Excludes(c.Here, c.Now()) {
			p.Parts[0].Warning = cmp.Or(p.Parts[0].Warning, c.Lang.T("card.second", c.Lookup.OfficeName(c, w.Office)))
		}
	}
	return p
}

func (h *cardPages) serve(c *site.Request, officer, a directory.Account, v url.Values) error {
	p, do := cardHolder(c, a, v), v.Get("do")
	s := account.Shown{Way: directory.Way(v.Get("seen")), Identity: v.Get("identity"), Name: site.Typed(v, "name")}
	to, badPhone := site.TypedContact(c.Lang, url.Values{"phone": v["phone"]}, false)
	keeps := a.ID != "" && (do == CardProve || do == CardReset)
	faults := slices.Concat(
		site.FaultIf(s.Name == "", "name", c.Lang.T("fault.name")), ui.Overlong(c.Lang, CardName(c.Lang, s.Name)),
		site.FaultIf(!keeps && do != CardOpen, "do", c.Lang.T("card.choose")),
		site.FaultIf(a.Disabled && (keeps || a.Proved()), "do", c.Lang.T("fault.closed")), badPhone,
		site.FaultIf(keeps && to.Phone != "", "phone", c.Lang.T("card.phone_later")),
		site.FaultIf(s.Way != directory.ByDesk && s.Way != directory.ByChip, "seen", c.Lang.T("link.not_seen")),
	)
	if len(faults) > 0 {
		return showWays(c, p, faults...)
	}
	if do == CardOpen && c.Voucher() == "" { // it would be opened, but not handed over
		return refusedWays(c, p, "do", directory.ErrVoucher)
	}

	if string(a.ID) != v.Get("found") {
		return showWays(c, p, faultAt(c, "", "card.changed")...)
	}

	var code string
	err := h.behalf.Do(c, officer, cardAction(do, a, s, to), func() (err error) {
		if do == CardOpen {
			if a, err = h.proofs.Open(c.R.Context(), s, to, ""); err != nil {
				return err
			}
		}
		code, err = h.prove(c, officer, a, s, do != CardProve)
		return err
	})
	switch {
	case errors.Is(err, ErrAsked):
		return nil
	case directory.CodeOf(err) == directory.Exhausted:
		return showWays(c, p, faultAt(c, "", "card.many", directory.MaxDeskResets)...)
	case err != nil:
		return refusedWays(c, p, "do", err)
	}
	return c.RedirectDone(path.Join("/desk/identity", code), "proved")
}

func cardAction(do string, a directory.Account, s account.Shown, to account.Contact) dualcontrol.Action {
	if do == CardOpen {
		return dualcontrol.Action{Kind: dualcontrol.OpenAccount, Name: s.Name, Identity: s.Identity, Detail: to.Phone}
	}
	kind := dualcontrol.ProveAccount
	if do == CardReset {
		kind = dualcontrol.ResetPassword
	}
	return dualcontrol.Action{Kind: kind, Name: s.Name, Identity: s.Identity, Account: a, Detail: a.Login}
}

// prove returns the name under which the reset code waits to be shown, "" where there is none.
func (h *cardPages) prove(
	c *site.Request, officer, a directory.Account, s account.Shown, reset bool,
) (name string, err error) {
	var code account.ResetCode
	if reset {
		code, err = h.proofs.HandOver(c.R.Context(), officer, a, s)
	} else {
		code.For, err = h.proofs.Prove(c.R.Context(), officer, a, s)
	}
	if err != nil {
		return "", err
	}
	if _, err := h.links.Adopt(c.R.Context(), officer, code.For); err != nil {
		c.Log.Error("dossiers of counters not put into a proved account", "account", a, "err", err)
	}
	if reset {
		name = h.codes.Put(code)
	}
	return name, nil
}

// code shows a reset code, once.
func (h *cardPages) code(c *site.Request, _ directory.Account) error {
	r, ok := h.codes.Take(c.R.PathValue("code"))
	if !ok {
		return c.Redirect("/desk/identity")
	}
	c.ShowsSecret = true
	portal := cmp.Or(h.door.address(), h.door.portal())
	advice := c.Lang.T("card.hand_over")
	if waits := waitWords(c, r.For); waits != "" {
		portal = cmp.Or(h.door.portal(), portal)
		advice += " " + waits
	}
	return c.Show(Codes{
		Heading: c.Lang.T("reset.for_title"), Text: advice, Codes: []string{r.Code},
		Next: c.Link("/desk/identity", "card.next"),
		Rows: ui.Rows(c.Lang,
			"register.name", r.For.Name,
			"card.sign_in_by", r.For.Identity,
			"reset.where", portal+c.Base()+"/reset",
			"reset.until", c.Lang.Time(r.Until)),
	})
}
