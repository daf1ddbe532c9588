package privacy

import (
	"cmp"
	"errors"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"time"

	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/casework/dualcontrol"
	"motcua/node/records/privacy"
	"motcua/node/web/pages/account"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// visitLife is how long a card that was seen opens its holder's pages. The browser's history keeps their address.
const visitLife = 30 * time.Minute

// askCard asks who stands at the desk. The number stays out of addresses: a visit stands for it.
func (p *pages) askCard(c *site.Request, clerk directory.Account) error {
	if !p.service.Serves(clerk) {
		return directory.Errorf("personal data", directory.Denied, "only a desk officer may")
	}
	v, err := site.PostedForm(c)
	if err != nil {
		return err
	}
	form := cardForm(c.Lang, v)
	if v == nil {
		return c.AskForm(form, nil)
	}
	c.LogSearch(v.Get("identity"))
	card, fault := site.TypedCard(v.Get("identity"))
	name := cmp.Or(card.Name, site.Typed(v, "name"))
	if fault == "" && directory.KindOf(card.Identity) == directory.Business {
		fault = "rights.no_person"
	}
	faults := slices.Concat(
		site.FaultIf(!privacy.IsPersonal(card.Identity), "identity", c.Lang.T(cmp.Or(fault, "rights.no_number"))),
		site.FaultIf(name == "", "name", c.Lang.T("rights.no_name")),
		site.FaultIf(v.Get("seen") == "", "seen", c.Lang.T("rights.not_seen")),
		ui.Overlong(c.Lang, form.Fields...))
	if len(faults) > 0 {
		return c.AskForm(form, faults)
	}
	visit := site.NewOnce()
	ends := strconv.FormatInt(p.service.Now().Add(visitLife).Unix(), 10)
	action := dualcontrol.Action{Kind: dualcontrol.ReadData, Name: name, Identity: card.Identity}
	err = p.behalf.Do(c, clerk, action, func() error {
		p.cards.Put(string(clerk.ID)+"/"+visit, ends+"\n"+card.Identity+"\n"+name)
		return nil
	})
	if errors.Is(err, account.ErrAsked) {
		return nil
	}
	if err != nil {
		return err
	}
	return c.Redirect(deskPath + "/" + visit)
}

func cardForm(l i18n.Lang, v url.Values) ui.Ask {
	return ui.Ask{
		Heading: l.T("rights.desk"), Text: l.T("rights.desk_lead"), Button: l.T("continue"), Help: l.T("rights.desk_help"),
		Fields: []ui.Field{
			{
				Name: "identity", Label: l.T("rights.card"), Kind: ui.TextField, Value: site.Typed(v, "identity"),
				Auto: "off", Focus: v == nil,
			},
			{
				Name: "name", Label: l.T("rights.card_name"), Hint: l.T("rights.card_name_hint"), Kind: ui.TextField,
				Value: site.Typed(v, "name"), Auto: "off", MaxBytes: directory.MaxAccountName,
			},
			{Name: "seen", Label: l.T("rights.seen"), Kind: ui.CheckField, Value: v.Get("seen")},
		},
	}
}

// cardOf is the card of the visit in the address, false if this clerk has entered none, or the visit is over.
func (p *pages) cardOf(c *site.Request, clerk directory.Account) (card privacy.Card, ok bool) {
	seen, _ := p.cards.Get(string(clerk.ID) + "/" + c.R.PathValue("visit"))
	until, seen, _ := strings.Cut(seen, "\n")
	card.Identity, card.Name, _ = strings.Cut(seen, "\n")
	ends, err := strconv.ParseInt(until, 10, 64)
	return card, err == nil && p.service.Now().Unix() < ends
}

// visiting records the errand, and serves the page of the card's holder.
func (p *pages) visiting(errand privacy.Errand, next handler) site.DeskHandler {
	return func(c *site.Request, clerk directory.Account) error {
		card, ok := p.cardOf(c, clerk)
		if !ok {
			return c.RedirectDone(deskPath, "visit_over")
		}
		who, err := p.service.AtDesk(c.R.Context(), clerk, card, errand)
		if err != nil {
			return showLimit(c, err)
		}
		return next(c, who)
	}
}
