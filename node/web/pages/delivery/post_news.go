package delivery

import (
	"cmp"
	"net/url"
	"slices"
	"strings"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/base/sorting"
	"motcua/node/dossier/action"
	"motcua/node/result/delivery/mailroom"
	"motcua/node/store"
	"motcua/node/store/ledger"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// The controls of an item. The id of its chain follows.
const (
	numberPrefix  = "number-"
	outcomePrefix = "outcome-"
	addressPrefix = "address-"
)

// sendAgain is the outcome that begins another attempt. The others are values of [mailroom.State].
const sendAgain = "again"

// news records the tracking numbers and outcomes that were typed.
func (h *mailPages) news(c *site.Request, a directory.Account) error {
	v, err := c.Post()
	if err != nil {
		return err
	}
	items, err := h.namedIn(a, v)
	if err != nil {
		return err
	}

	var faults []ui.Problem
	for _, i := range items {
		id := i.Row.Chain.String()
		faults = append(faults, ui.Overlong(c.Lang, addressField(c.Lang, id, typedAddress(v, id)))...)
	}
	switch {
	case len(faults) > 0:
		return h.showProblems(c, a, v, faults...)
	case v.Get("do") == "labels":
		return h.labelsAgain(c, items, v)
	}

	for _, i := range items {
		refused, err := h.follow(c, a, &i, v)
		if err != nil {
			return err
		}
		faults = append(faults, refused...)
	}

	if len(faults) > 0 {
		return h.showProblems(c, a, v, faults...)
	}
	return c.RedirectDone(postPath, "post_news")
}

// namedIn returns the items for which a form has controls.
func (h *mailPages) namedIn(a directory.Account, v url.Values) (items []mailroom.Item, _ error) {
	named := map[string]bool{}
	for control := range v {
		_, id, _ := strings.Cut(control, "-")
		named[id] = true
	}

	for _, id := range sorting.Keys(named) {
		chain, err := digest.Parse(id)
		if err != nil {
			continue // another control
		}

		item, posted, err := h.mailroom.Posted(a, chain)
		if err != nil {
			return nil, err
		}
		if posted {
			items = append(items, item)
		}
	}
	return items, nil
}

// follow records what a form says of one item, or says why not.
func (h *mailPages) follow(
	c *site.Request, a directory.Account, i *mailroom.Item, v url.Values,
) ([]ui.Problem, error) {
	id := i.Row.Chain.String()
	outcome := v.Get(outcomePrefix + id)
	news := mailroom.News{
		Number: site.TypedCode(v, numberPrefix+id), Outcome: mailroom.State(outcome).Kind(),
		Address: typedAddress(v, id),
	}
	if outcome == sendAgain {
		news.Outcome = action.Mailed
	}

	if news.Number != i.State.Mail.Item {
		if doubt := numberDoubt(c.Lang, v, numberPrefix+id); doubt != nil {
			return doubt, nil
		}
	}

	err := h.mailroom.Follow(c.R.Context(), a, i, news, c.Token(a, v))
	refused, err := noteRefusal(c, nil, i.Row.Code, err)
	for n := range refused {
		refused[n].Field = numberPrefix + id
	}
	return refused, err
}

// numberDoubt asks about a wrong check digit. The tick of [numberField] answers it, by sending the number twice.
func numberDoubt(l i18n.Lang, typed url.Values, control string) []ui.Problem {
	unconfirmed := mailroom.Mistyped(site.TypedCode(typed, control)) && len(typed[control]) == 1
	return site.FaultIf(unconfirmed, control, l.T("post.check_number"))
}

// numberField gives the field of a tracking number what was typed, and a tick that confirms a wrong check digit.
func numberField(l i18n.Lang, f ui.Field, typed url.Values) ui.Field {
	if !typed.Has(f.Name) {
		return f
	}

	number := site.TypedCode(typed, f.Name)
	if number != f.Value && mailroom.Mistyped(number) {
		f.Options = []ui.Option{{Value: number, Label: l.T("post.number_right", number)}}
	}
	f.Value = typed.Get(f.Name)
	return f
}

func addressField(l i18n.Lang, id, address string) ui.Field {
	return ui.Field{Name: addressPrefix + id, Label: l.T("post.head_address"), Value: address, Max: 300}
}

func typedAddress(v url.Values, id string) string { return site.Typed(v, addressPrefix+id) }

// labelsAgain prints the labels of what is to be sent again, with the addresses that are typed.
func (h *mailPages) labelsAgain(c *site.Request, items []mailroom.Item, v url.Values) error {
	items = slices.DeleteFunc(items, func(i mailroom.Item) bool { return !v.Has(addressPrefix + i.Row.Chain.String()) })
	if len(items) == 0 {
		return site.ErrNotFound
	}

	for n, i := range items {
		items[n].State.Mail.Address = cmp.Or(typedAddress(v, i.Row.Chain.String()), i.State.Mail.Address)
	}
	return h.sendPrint(c, "nhan-buu-gui.pdf", items, h.mailroom.Labels)
}

// newsLine is the line of an item that the carrier has got. Typed is nil unless its form was refused.
func (h *mailPages) newsLine(c *site.Request, i *mailroom.Item, typed url.Values, bad []ui.Problem) (MailLine, error) {
	l, address, number := c.Lang, i.Recipient().Address, i.State.Mail.Item
	line := ownLine(c, i, i18n.Address(address, l.T("post.sent_on", l.Day(sentOn(i))), stateWords(l, i.Place())))
	if i.Place().Failed() {
		line.Fields = []ui.Field{addressField(l, line.ID, cmp.Or(typedAddress(typed, line.ID), address))}
		number = "" // the field is for the next attempt
	}
	line.Fields = ui.Beside(append(line.Fields, newsFields(l, line.ID, number, i.Place(), typed)...), bad)

	recalled, err := h.mailroom.Recalled(i)
	if recalled {
		line.Marks = append(line.Marks, l.T("post.recalled"))
	}
	if mailroom.Mistyped(number) {
		line.Marks = append(line.Marks, l.T("post.mistyped"))
	}
	return line, err
}

func stateWords(l i18n.Lang, s mailroom.State) string { return l.T("import.is." + string(s)) }

// newsFields ask for the tracking number of an item, and for another state than it has.
func newsFields(l i18n.Lang, id, number string, place mailroom.State, typed url.Values) []ui.Field {
	offered := []mailroom.State{mailroom.Delivered, mailroom.CameBack, mailroom.Lost, mailroom.UnderWay}
	offered = slices.DeleteFunc(offered, func(s mailroom.State) bool { return s.Kind() == place.Kind() })
	if place.Failed() {
		offered = slices.Insert(offered, 0, sendAgain)
	}

	options := ui.Choose(site.Choices(l, "import.is.", offered...), typed.Get(outcomePrefix+id))

	item := ui.Field{Name: numberPrefix + id, Label: l.T("post.head_number"), Value: number, Auto: "off"}
	return []ui.Field{
		numberField(l, item, typed),
		{
			Name: outcomePrefix + id, Label: l.T("post.outcome"), Kind: ui.SelectField, Options: options,
			Unchosen: l.T("post.no_news"),
		},
	}
}

// correct shows the items that were delivered lately, or the item of one dossier, so that an outcome is taken back.
func (h *mailPages) correct(c *site.Request, a directory.Account) error {
	l := c.Lang
	page := Mailroom{Form: site.NewForm(), Heading: l.T("post.correct"), Back: c.Base() + postPath}
	section := MailSection{
		ID: "delivered", Title: l.T("post.outcome"), Empty: l.T("post.none"), Action: c.Base() + newsPath,
		Buttons: []MailButton{{Label: l.T("post.save")}},
	}

	id := c.Param("dossier")
	items, err := h.namedIn(a, url.Values{outcomePrefix + id: nil})
	if id == "" {
		page.Text = l.T("post.correct_text")
		items, err = h.deliveredLately(a)
	}
	if err != nil {
		return err
	}

	for _, i := range items {
		line, err := h.newsLine(c, &i, nil, nil)
		if err != nil {
			return err
		}
		section.Lines = append(section.Lines, line)
	}
	page.Sections = []MailSection{section}
	return c.Show(page)
}

func (h *mailPages) deliveredLately(a directory.Account) ([]mailroom.Item, error) {
	rows, err := h.mailroom.Recent(a)
	if err != nil {
		return nil, err
	}

	rows = slices.DeleteFunc(rows, func(r store.Row) bool { return ledger.RowSummary(&r).Post != "" })
	items, err := h.mailroom.Items(rows[:min(len(rows), maxLines)])
	return slices.DeleteFunc(items, func(i mailroom.Item) bool { return i.Place() != mailroom.Delivered }), err
}
