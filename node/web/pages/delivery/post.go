package delivery

import (
	"cmp"
	"net/http"
	"net/url"
	"slices"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/base/sorting"
	"motcua/node/result/delivery/mailroom"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/web/pages/desk"
	"motcua/node/web/pages/payment"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

const (
	postPath     = returnPath + "/post"
	newsPath     = postPath + "/news"
	dispatchPath = postPath + "/list"
	carrierPath  = postPath + "/file"
	correctPath  = postPath + "/correct"
)

// forPoster keeps a page of the post for those who may return results.
func (h *mailPages) forPoster(page site.DeskHandler) site.DeskHandler {
	return func(c *site.Request, a directory.Account) error {
		if !h.mailroom.MayPost(a) {
			c.Drain()
			return directory.Errorf("post", directory.Denied, "the post is for those who may return results")
		}
		return page(c, a)
	}
}

// post shows what goes by post. A post prints labels, or gives results to the carrier.
func (h *mailPages) post(c *site.Request, a directory.Account) error {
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

	page := Mailroom{Problems: faults}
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
	return directory.DateOf(env.Millis(i.State.Mail.SentAt))
}

// dispatchList sends the list of what the carrier got on a day: as a print, or as a workbook.
func (h *mailPages) dispatchList(c *site.Request, a directory.Account) error {
	day := cmp.Or(directory.Date(c.Param("day")), c.Date())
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
	return h.made.SendTable(c, i18n.VI.T("post.list_title"), heads, rows)
}

func (h *mailPages) showProblems(c *site.Request, a directory.Account, typed url.Values, faults ...ui.Problem) error {
	return h.showPost(c, a, Mailroom{Problems: faults}, typed)
}

// postLists are the lines of the page of the post.
type postLists struct {
	lines map[ledger.PaperList][]MailLine
	days  []directory.Date // on which the carrier got them, the latest first
	older int              // items in the post that the page leaves out
}

// showPost completes a page that says what the form before has done. Typed is nil unless that form was refused.
func (h *mailPages) showPost(c *site.Request, a directory.Account, page Mailroom, typed url.Values) error {
	lists := postLists{lines: map[ledger.PaperList][]MailLine{}}
	for _, list := range []ledger.PaperList{ledger.ToPost, ledger.InThePost, ledger.CameBack, ledger.LostInPost} {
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
			if list == ledger.ToPost {
				lists.lines[list] = append(lists.lines[list], toPostLine(c, &i))
				continue
			}

			line, err := h.newsLine(c, &i, typed, page.Problems)
			if err != nil {
				return err
			}
			lists.lines[list] = append(lists.lines[list], line)
			lists.days = append(lists.days, sentOn(&i))
		}
	}

	sorting.Sort(lists.days)
	slices.Reverse(lists.days)
	lists.days = slices.Compact(lists.days)

	c.OwnPath = postPath
	return c.Show(postPage(c.Lang, c.Base(), page, lists))
}

func toPostLine(c *site.Request, i *mailroom.Item) MailLine {
	about := i.Recipient().Address
	if bill, _ := ledger.RowBill(i.Row); bill != nil && !bill.Settled() {
		about = i18n.Address(about, payment.BillTag(c.Lang, *bill).Label)
	}

	line := ownLine(c, i, about)
	line.Ticks = true
	return line
}

// listedDays is for how many days the page links to a dispatch list.
const listedDays = 2

func postPage(l i18n.Lang, base string, page Mailroom, lists postLists) Mailroom {
	save := []MailButton{{Label: l.T("post.save")}}
	labels := MailButton{Label: l.T("post.labels"), Value: "labels", Prints: true}
	sent := MailSection{
		ID: "sent", Title: l.T("post.sent"), Empty: l.T("post.none"), Action: base + newsPath,
		Lines: lists.lines[ledger.InThePost], Buttons: save,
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
	sent.Links = append(sent.Links, ui.Link{URL: base + correctPath, Label: l.T("post.correct")})

	file := ui.Field{Name: "file", Kind: ui.FileField, Label: l.T("post.file_label"), Hint: l.T("post.file_hint")}
	page.Once, page.Heading, page.Text, page.Back = site.NewOnce(), l.T("post.title"), l.T("post.text"), base+returnPath
	page.Sections = []MailSection{{
		ID: "waiting", Title: l.T("post.to_post"), Empty: l.T("post.none"), Action: base + postPath,
		Lines: lists.lines[ledger.ToPost],
		Buttons: []MailButton{
			labels,
			{Label: l.T("post.dispatch_ticked"), Value: "ticked"},
			{Label: l.T("post.dispatch_all"), Value: "all"},
		},
	}, {
		ID: "back", Title: l.T("post.came_back"), Empty: l.T("post.none"), Action: base + newsPath,
		Lines: lists.lines[ledger.CameBack], Buttons: append(save, labels),
	}}
	if lost := lists.lines[ledger.LostInPost]; lost != nil {
		page.Sections = append(page.Sections, MailSection{
			ID: "lost", Title: l.T("act.lost"), Text: l.T("post.lost_text"), Action: base + newsPath, Lines: lost,
			Buttons: append(save, labels),
		})
	}
	page.Sections = append(page.Sections, sent, MailSection{
		ID: "carrier", Title: l.T("post.file"), Action: base + carrierPath,
		Fields: []ui.Field{file.With(page.Problems)}, Buttons: []MailButton{{Label: l.T("import.preview_do")}},
	})
	return page
}
