package web

import (
	"cmp"
	"errors"
	"net/http"
	"net/url"
	"path"
	"slices"

	"motcua/directory"
	"motcua/node/page"
	"motcua/node/people"
	"motcua/node/session"
)

// cardPages let any desk officer find the account of somebody who shows the card, prove it, and give it back.
type cardPages struct {
	codes   *session.Shelf[people.ResetCode]
	door    *doorPages
	links   adopter
	proofs  *people.Proofs
	repeats *repeats
	roles   func(directory.Account) []directory.Role
}

func (h *cardPages) atDesk(a directory.Account) bool {
	return slices.Contains(h.roles(a), directory.DeskOfficer)
}

// find posts the number, so that it stands in no address.
func (h *cardPages) find(c *call, officer directory.Account) error {
	if !h.atDesk(officer) {
		return directory.Errorf("find account", directory.Denied, "only a desk officer may")
	}
	if c.r.Method != http.MethodPost {
		return showWays(c, page.FindByCard(c.l, nil))
	}
	v, err := c.post()
	if err != nil {
		return err
	}
	again, login := page.FindByCard(c.l, typedAll(v)), directory.NormalLogin(v.Get("login"))
	card, fault := typedCard(v.Get("identity"))
	if fault != "" || card.Identity == "" {
		return showWays(c, again, page.Problem{Field: "identity", Text: c.l.T(cmp.Or(fault, "counter.bad_identity"))})
	}
	a, err := h.proofs.AtDesk(c.r.Context(), officer, card.Identity, login)
	switch v.Set("identity", card.Identity); {
	case err != nil:
		return refusedWays(c, again, "identity", err)
	case a.ID == "" && login != "":
		return showWays(c, again, page.Problem{Field: "login", Text: c.l.T("card.no_login")})
	case v.Has("found"):
		return h.serve(c, officer, a, v)
	case !card.Garbled:
		v.Set("name", card.Name)
	}
	return showWays(c, page.CardHolder(c.l, a, typedAll(v)))
}

var errOtherAccount = errors.New("another account has got the number since the page was shown")

func (h *cardPages) serve(c *call, officer, a directory.Account, v url.Values) error {
	p, do := page.CardHolder(c.l, a, typedAll(v)), v.Get("do")
	s := people.Shown{Way: directory.Way(v.Get("seen")), Identity: v.Get("identity"), Name: typed(v, "name")}
	to, badPhone := typedContact(c.l, url.Values{"phone": v["phone"]}, false)
	keeps := a.ID != "" && (do == page.CardProve || do == page.CardReset)
	faults := slices.Concat(
		faultIf(s.Name == "", "name", c.l.T("fault.name")), page.Overlong(c.l, page.CardName(c.l, s.Name)),
		faultIf(!keeps && do != page.CardOpen, "do", c.l.T("card.choose")),
		faultIf(a.Disabled && (keeps || a.Proved()), "do", c.l.T("fault.closed")), badPhone,
		faultIf(keeps && to.Phone != "", "phone", c.l.T("card.phone_later")),
		faultIf(s.Way != directory.ByDesk && s.Way != directory.ByChip, "seen", c.l.T("link.not_seen")),
	)
	if len(faults) > 0 {
		return showWays(c, p, faults...)
	}
	code, err := h.repeats.once(c.r.Context(), "card/"+c.token(officer, v), func() (_ string, err error) {
		if string(a.ID) != v.Get("found") {
			return "", errOtherAccount
		}
		if do == page.CardOpen {
			if a, err = h.proofs.Open(c.r.Context(), s, to, ""); err != nil {
				return "", err
			}
		}
		return h.prove(c, officer, a, s, do != page.CardProve)
	})
	switch {
	case errors.Is(err, errOtherAccount):
		return showWays(c, p, page.Problem{Text: c.l.T("card.changed")})
	case directory.CodeOf(err) == directory.Exhausted:
		return showWays(c, p, page.Problem{Text: c.l.T("card.many", directory.MaxDeskResets)})
	case err != nil:
		return refusedWays(c, p, "do", err)
	}
	return c.seeDone(path.Join("/desk/identity", code), "proved")
}

// prove returns the name under which the reset code waits to be shown, "" where there is none.
func (h *cardPages) prove(c *call, officer, a directory.Account, s people.Shown, reset bool) (name string, err error) {
	var code people.ResetCode
	if reset {
		code, err = h.proofs.HandOver(c.r.Context(), officer, a, s)
	} else {
		code.For, err = h.proofs.Prove(c.r.Context(), officer, a, s)
	}
	if err != nil {
		return "", err
	}
	if _, err := h.links.Adopt(c.r.Context(), officer, code.For); err != nil {
		c.log.Error("dossiers of counters not put into a proved account", "account", a, "err", err)
	}
	if reset {
		name = h.codes.Put(code)
	}
	return name, nil
}

// code shows a reset code, once.
func (h *cardPages) code(c *call, _ directory.Account) error {
	r, ok := h.codes.Take(c.r.PathValue("code"))
	if !ok {
		return c.see("/desk/identity")
	}
	return c.show(page.Codes{
		Heading: c.l.T("reset.for_title"), Text: c.l.T("card.hand_over"), Codes: []string{r.Code},
		Next: page.Link{URL: c.base() + "/desk/identity", Label: c.l.T("card.next")},
		Rows: []page.Row{
			{Label: c.l.T("register.name"), Value: r.For.Name},
			{Label: c.l.T("card.sign_in_by"), Value: r.For.Identity},
			{Label: c.l.T("reset.where"), Value: cmp.Or(h.door.address(), h.door.portal()) + c.base() + "/reset"},
			{Label: c.l.T("reset.until"), Value: c.l.Time(r.Until)},
		},
	})
}
