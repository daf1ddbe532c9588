package delivery

import (
	"cmp"
	"net/http"
	"net/url"
	"slices"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/act"
	"motcua/node/internal/base/sorting"
	"motcua/node/internal/casework/mailroom"
	"motcua/node/internal/feature/desk"
	"motcua/node/internal/feature/payment"
	"motcua/node/internal/site"
	"motcua/node/internal/ui"
	"motcua/node/ledger"
	"motcua/node/premises"
	"motcua/node/text"
)

const (
	postPath     = returnPath + "/post"
	newsPath     = postPath + "/news"
	dispatchPath = postPath + "/list"
	carrierPath  = postPath + "/file"

	numberPrefix  = "number-"
	outcomePrefix = "outcome-"
	addressPrefix = "address-"
)

// outcomes are the values of the control that says what became of an item.
var outcomes = map[string]act.Kind{"delivered": act.Delivered, "came_back": act.Undelivered, "again": act.Mailed}

// post shows what goes by post. A post prints labels, or gives results to the carrier.
func (h *mailPages) post(c *site.Request, a directory.Account) error {
	if err := h.require(a); err != nil {
		return err
	}
	if c.R.Method != http.MethodPost {
		return h.showPost(c, a, Mailroom{}, nil)
	}

	v, err := c.Post()
	if err != nil {
		return err
	}
	items, err := h.mailroom.List(a, ledger.ToPost)
	if err != nil {
		return err
	}

	labels := v.Get("do") == "labels"
	all := v.Get("do") == "all" || labels && !anyPicked(v)
	items = slices.DeleteFunc(items, func(i mailroom.Item) bool { return !isPicked(v, i.Row.Chain.String(), all) })
	switch {
	case len(items) == 0 && (labels || !anyPicked(v)):
		return h.showProblems(c, a, nil, ui.Problem{Text: c.Lang.T("arrival.tick_some")})
	case labels:
		return h.sendPrint(c, "nhan-buu-gui.pdf", items, h.mailroom.Labels)
	}
	return h.dispatch(c, a, items, v)
}

func (h *mailPages) dispatch(c *site.Request, a directory.Account, items []mailroom.Item, v url.Values) error {
	var faults []ui.Problem
	for _, i := range items {
		if len(desk.Warnings(c, h.mailroom.Ledger, a, i.Row.Chain).Lines) > 0 {
			faults = append(faults, ui.Problem{Text: i.Row.Code + ": " + c.Lang.T("post.warned")})
			continue
		}

		err := h.mailroom.Dispatch(c.R.Context(), a, &i, c.Token(a, v))
		if faults, err = noteRefusal(c, faults, i.Row.Code, err); err != nil {
			return err
		}
	}

	if len(faults) == 0 {
		return c.RedirectDone(postPath, "dispatched")
	}

	page := Mailroom{Form: ui.Form{Problems: faults}}
	if given := len(items) - len(faults); given > 0 {
		page.Done = c.Lang.T("post.dispatched_some", c.Lang.Number(int64(given)))
	}
	return h.showPost(c, a, page, nil)
}

func chainOf(i mailroom.Item) digest.Digest { return i.Row.Chain }

func (h *mailPages) sendPrint(
	c *site.Request, name string, items []mailroom.Item, print func([]mailroom.Item) ([]byte, error),
) error {
	if err := site.RecordList(c, h.made, items, chainOf); err != nil {
		return err
	}

	file, err := print(items)
	if err != nil {
		return err
	}
	return site.SendPDF(c, name, file)
}

// sentOn is the day on which the carrier got an item.
func sentOn(i *mailroom.Item) directory.Date {
	return directory.DateOf(premises.Millis(i.State.Mail.SentAt))
}

// dispatchList sends the list of what the carrier got on a day: as a print, or as a workbook.
func (h *mailPages) dispatchList(c *site.Request, a directory.Account) error {
	if err := h.require(a); err != nil {
		return err
	}
	day := directory.Date(c.R.URL.Query().Get("day"))
	if day == "" {
		day = c.Date()
	}
	if day.Validate() != nil {
		return site.ErrNotFound
	}

	items, err := h.mailroom.List(a, ledger.SentOn(day))
	if err != nil {
		return err
	}
	if !site.WantsWorkbook(c) {
		print := func(items []mailroom.Item) ([]byte, error) { return h.mailroom.DispatchList(day, items) }
		return h.sendPrint(c, "bang-ke-"+string(day)+".pdf", items, print)
	}

	if err := site.RecordList(c, h.made, items, chainOf); err != nil {
		return err
	}
	heads, texts := mailroom.DispatchTable(items)
	rows := make([][]any, len(texts))
	for i, row := range texts {
		for _, cell := range row {
			rows[i] = append(rows[i], cell)
		}
	}
	return h.made.SendTable(c, text.VI.T("post.list_title"), heads, rows)
}

// followed are the items that the carrier has, and those that it has brought back.
func (h *mailPages) followed(a directory.Account) ([]mailroom.Item, error) {
	sent, err := h.mailroom.List(a, ledger.InThePost)
	if err != nil {
		return nil, err
	}
	back, err := h.mailroom.List(a, ledger.CameBack)
	return append(sent, back...), err
}

// news records the tracking numbers and outcomes that were typed.
func (h *mailPages) news(c *site.Request, a directory.Account) error {
	if err := h.require(a); err != nil {
		return err
	}
	v, err := c.Post()
	if err != nil {
		return err
	}
	items, err := h.followed(a)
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
		id := i.Row.Chain.String()
		news := mailroom.News{
			Number: site.TypedCode(v, numberPrefix+id), Outcome: outcomes[v.Get(outcomePrefix+id)],
			Address: typedAddress(v, id),
		}
		_, err := h.mailroom.Follow(c.R.Context(), a, &i, news, c.Token(a, v))

		refused, err := noteRefusal(c, nil, i.Row.Code, err)
		if err != nil {
			return err
		}
		for _, fault := range refused {
			faults = append(faults, ui.Problem{Field: numberPrefix + id, Text: fault.Text})
		}
	}

	if len(faults) > 0 {
		return h.showProblems(c, a, v, faults...)
	}
	return c.RedirectDone(postPath, "post_news")
}

func addressField(l text.Lang, id, address string) ui.Field {
	return ui.Field{Name: addressPrefix + id, Label: l.T("post.head_address"), Value: address, Max: 300}
}

func typedAddress(v url.Values, id string) string { return site.Typed(v, addressPrefix+id) }

// labelsAgain prints the labels of what has come back, with the addresses that are typed.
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

func (h *mailPages) showProblems(c *site.Request, a directory.Account, typed url.Values, faults ...ui.Problem) error {
	return h.showPost(c, a, Mailroom{Form: ui.Form{Problems: faults}}, typed)
}

// postLists are the lines of the page of the post.
type postLists struct {
	toPost, sent, back []MailLine
	days               []directory.Date // on which the carrier got them, the latest first
	older              int              // items in the post that the page leaves out
}

// showPost completes a page that says what the form before has done. Typed is nil unless that form was refused.
func (h *mailPages) showPost(c *site.Request, a directory.Account, page Mailroom, typed url.Values) error {
	var lists postLists
	for _, list := range []ledger.PaperList{ledger.ToPost, ledger.InThePost, ledger.CameBack} {
		rows, err := h.mailroom.Rows(a, list)
		if err != nil {
			return err
		}
		if list == ledger.InThePost {
			lists.older = max(0, len(rows)-maxLines)
			rows = rows[lists.older:]
		}

		items, err := h.mailroom.Items(rows[:min(len(rows), maxLines)])
		if err != nil {
			return err
		}
		for _, i := range items {
			lists.add(c, list, &i, typed, page.Problems)
		}
	}

	sorting.Sort(lists.days)
	slices.Reverse(lists.days)
	lists.days = slices.Compact(lists.days)

	c.OwnPath = postPath
	return c.Show(postPage(c.Lang, c.Base(), page, lists))
}

func (p *postLists) add(c *site.Request, list ledger.PaperList, i *mailroom.Item, typed url.Values, bad []ui.Problem) {
	address := i.Recipient().Address
	if list == ledger.ToPost {
		if bill, _ := ledger.RowBill(i.Row); bill != nil && !bill.Settled() {
			address = text.Address(address, payment.BillTag(c.Lang, *bill).Label)
		}
		p.toPost = append(p.toPost, ownLine(c, i, address))
		return
	}

	p.days = append(p.days, sentOn(i))
	line := ownLine(c, i, text.Address(address, c.Lang.T("post.sent_on", c.Lang.Day(sentOn(i)))))
	if list == ledger.CameBack {
		to := addressField(c.Lang, line.ID, cmp.Or(typedAddress(typed, line.ID), address))
		line.Fields = ui.Beside(append([]ui.Field{to}, newsFields(c.Lang, line.ID, "", typed, "again")...), bad)
		p.back = append(p.back, line)
		return
	}
	line.Fields = ui.Beside(newsFields(c.Lang, line.ID, i.State.Mail.Item, typed, "delivered", "came_back"), bad)
	p.sent = append(p.sent, line)
}

// newsFields ask for the tracking number of an item, and for one of some outcomes.
func newsFields(l text.Lang, id, number string, typed url.Values, offered ...string) []ui.Field {
	if typed.Has(numberPrefix + id) {
		number = typed.Get(numberPrefix + id)
	}

	options := site.Choices(l, "import.is.", offered...)
	for i, o := range options {
		options[i].Chosen = o.Value == typed.Get(outcomePrefix+id)
	}
	return []ui.Field{
		{Name: numberPrefix + id, Label: l.T("post.head_number"), Value: number, Auto: "off"},
		{
			Name: outcomePrefix + id, Label: l.T("post.outcome"), Kind: ui.SelectField, Options: options,
			Unchosen: l.T("post.no_news"),
		},
	}
}

// listedDays is for how many days the page links to a dispatch list.
const listedDays = 2

func postPage(l text.Lang, base string, page Mailroom, lists postLists) Mailroom {
	for i := range lists.toPost {
		lists.toPost[i].Ticks = true
	}

	save := []MailButton{{Label: l.T("post.save")}}
	labels := MailButton{Label: l.T("post.labels"), Value: "labels", Prints: true}
	sent := MailSection{
		ID: "sent", Title: l.T("post.sent"), Empty: l.T("post.none"), Action: base + newsPath, Lines: lists.sent,
		Buttons: save,
	}
	if lists.older > 0 {
		sent.Text = l.T("post.older", l.Number(int64(lists.older)))
	}
	for _, day := range lists.days[:min(len(lists.days), listedDays)] {
		at := base + dispatchPath + "?day=" + string(day)
		sent.Links = append(sent.Links,
			ui.Link{URL: at, Label: l.T("post.list", l.Day(day))},
			ui.Link{URL: at + "&xlsx=all", Label: l.T("post.list_xlsx", l.Day(day))})
	}

	file := ui.Field{Name: "file", Kind: ui.FileField, Label: l.T("post.file_label"), Hint: l.T("post.file_hint")}
	page.Once, page.Heading, page.Text, page.Back = site.NewOnce(), l.T("post.title"), l.T("post.text"), base+returnPath
	page.Sections = []MailSection{{
		ID: "waiting", Title: l.T("post.to_post"), Empty: l.T("post.none"), Action: base + postPath, Lines: lists.toPost,
		Buttons: []MailButton{
			labels,
			{Label: l.T("post.dispatch_ticked"), Value: "ticked"},
			{Label: l.T("post.dispatch_all"), Value: "all"},
		},
	}, {
		ID: "back", Title: l.T("post.came_back"), Empty: l.T("post.none"), Action: base + newsPath, Lines: lists.back,
		Buttons: append(save, labels),
	}, sent, {
		ID: "carrier", Title: l.T("post.file"), Action: base + carrierPath, Fields: []ui.Field{file.With(page.Problems)},
		Buttons: []MailButton{{Label: l.T("post.file_do")}},
	}}
	return page
}
