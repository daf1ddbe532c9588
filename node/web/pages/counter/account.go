package counter

import (
	"errors"

	"motcua/directory"
	"motcua/node/casework/customer"
	"motcua/node/casework/dualcontrol"
	"motcua/node/document/idcard"
	"motcua/node/web/pages/account"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// confirmAccount is where a desk confirms that an account is of the person who shows the identity card.
func (h *counterPages) confirmAccount(c *site.Request, a directory.Account) error {
	g, err := h.open(c, a)
	if err != nil {
		return err
	}
	card, fault := site.TypedCard(g.Values.Get("identity"))
	if fault == "" || idcard.IsScan(g.Values.Get("identity")) {
		g.Values.Set("identity", card.Identity)
	}
	g.Begin("")
	g.Fault(fault != "", "identity", fault)
	g.Need(g.Line("identity", "counter.identity") == "" && fault == "", "identity", "counter.bad_identity")
	named := g.Line("account", "link.account")
	g.Need(named == "", "account", "link.no_account")
	g.Need(!g.Tick("seen", "link.seen"), "seen", "link.not_seen")
	if g.Stores() {
		var done customer.Confirmed
		action := dualcontrol.Action{Kind: dualcontrol.ProveAccount, Identity: card.Identity, Detail: named}
		err := h.behalf.Do(c, a, action, func() (err error) {
			done, err = h.links.Confirm(c.R.Context(), a, card.Identity, named)
			return err
		})
		if errors.Is(err, account.ErrAsked) {
			return nil
		}
		if err == nil {
			h.confirmed.Put(string(a.ID), confirmedWords(c, done))
			return c.Redirect(site.PathOf(c))
		}
		if g.Fault(true, "account", "link.unknown"); !errors.Is(err, customer.ErrNoAccount) {
			return err
		}
	}
	form := g.Finish("")
	out := ui.Ask{
		Heading: c.Lang.T("link.title"), Text: c.Lang.T("link.lead"), Help: c.Lang.T("link.help"),
		Button: c.Lang.T("link.title"),
		Back:   c.Base() + "/desk/counter", Hidden: form.Hidden, Fields: g.Part().Fields,
	}
	for i := range out.Fields {
		out.Fields[i].Auto = "off"
	}
	out.Done, _ = h.confirmed.Take(string(a.ID))
	return c.AskForm(out, form.Problems)
}

func confirmedWords(c *site.Request, done customer.Confirmed) string {
	words := c.Lang.T("link.done", done.Name, done.Linked)
	if done.Left > 0 {
		words += " " + c.Lang.T("link.left", done.Left)
	}
	return words
}
