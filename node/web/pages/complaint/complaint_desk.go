package complaint

import (
	"net/url"
	"slices"

	"motcua/directory"
	"motcua/node/oversight/complaint"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/web/present"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// counts are for the first page of who leads.
func (h *complaintPages) counts(c *site.Request, a directory.Account) ([]ui.Count, error) {
	all, err := h.register.Waiting(a)
	if directory.CodeOf(err) == directory.Denied {
		return nil, nil
	}
	n, at := len(all), c.Base()+deskComplaintsPath
	late := slices.DeleteFunc(all, func(k complaint.Case) bool { return !k.Overdue(c.Now()) })
	return []ui.Count{
		{Label: c.Lang.T("complaint.title"), URL: at, N: n},
		{Label: c.Lang.T("complaint.overdue"), URL: at, N: len(late), Alarm: true},
	}, err
}

// list shows the cases that wait, or all of a period.
func (h *complaintPages) list(c *site.Request, a directory.Account) error {
	at, q := c.Base()+deskComplaintsPath, c.R.URL.Query()
	out := ui.Docket{
		Heading: c.Lang.T("complaint.title"), Buttons: []ui.Link{{URL: at + "/new", Label: c.Lang.T("complaint.enter")}},
		Links: []ui.Link{
			{URL: at, Label: c.Lang.T("complaint.waiting")}, {URL: at + "?from=", Label: c.Lang.T("complaint.all")},
		},
	}
	all, err := h.register.Waiting(a)
	if err != nil {
		return err
	}
	if !q.Has("from") {
		return h.showCases(c, out, "complaint.waiting", all)
	}
	in, faults := present.AskedFigures(c, q)
	if out.Problems, out.Query = faults, present.PeriodFields(c.Lang, q, in.From, in.To, faults); faults != nil {
		return c.Show(out)
	}
	if all, err = h.register.Received(a, in.From, in.To); err != nil {
		return err
	}
	n, err := h.register.Count(in.From, in.To)
	if err != nil {
		return err
	}
	out.Text = c.Lang.T("complaint.sums", n.Received, n.Settled, n.InTime, n.Overdue)
	if slices.ContainsFunc(all, func(k complaint.Case) bool { return k.Holder() != string(h.register.Code) }) {
		out.Text += " " + c.Lang.T("complaint.with_inherited")
	}
	return h.showCases(c, out, "complaint.all", all)
}

// showCases shows a list of the desk, or exports it.
func (h *complaintPages) showCases(c *site.Request, out ui.Docket, title string, all []complaint.Case) error {
	if err := site.RecordWorkbook(c, h.made, all, complaint.Case.ID); err != nil {
		return err
	}
	out.List, out.Pages = caseList(c, title, deskComplaintsPath, all)
	return h.made.ShowOrExport(c, out)
}

// shownOfCase is how many characters of a case a list shows.
const shownOfCase = 100

func caseList(c *site.Request, title, below string, all []complaint.Case) (*ui.TillList, ui.Pager) {
	l := c.Lang
	list := &ui.TillList{
		Title: l.T(title), Empty: l.T("complaint.none"),
		Heads: ui.Heads(l, "complaint.sender", "complaint.matter", "complaint.sent", "col.state", "complaint.due"),
	}
	own := below == complaintsPath // senders know their name, and look for the code
	if own {
		list.Heads[0] = l.T("complaint.code")
	}
	all, pages := site.PagedOrWhole(c, below, "page", all)
	for _, k := range all {
		words, due := []rune(k.Entries[0].Text), ui.Cell{Text: l.Date(k.Due())}
		if len(words) > shownOfCase {
			words = append(words[:shownOfCase], '…')
		}
		switch {
		case k.Suspended():
			due = ui.Cell{}
		case k.Open():
			due.Small = l.Left(k.Due(), c.Now())
		case k.WasLate():
			due.Small = l.T("complaint.late")
		}
		if own {
			k.Sender.Name = ""
		}
		list.Rows = append(list.Rows, []ui.Cell{
			ui.PersonCell(k.Sender.Name, k.Code, c.Base()+below+"/"+k.Code),
			{Text: string(words), Small: caseKind(l, k.Kind)}, {Text: l.Date(env.Millis(k.Arrival().At))},
			{Text: caseTag(c, k).Label}, due,
		})
	}
	return list, pages
}

// open returns the case of the address, and records the access.
func (h *complaintPages) open(c *site.Request, a directory.Account) (complaint.Case, error) {
	k, err := h.register.AtDesk(a, c.R.PathValue("case"))
	if err != nil {
		return k, err
	}
	return k, h.looks.Record(c.R.Context(), k.ID(), a, h.looks.AtDesk(ledger.LookWork))
}

func (h *complaintPages) atDesk(c *site.Request, a directory.Account) error {
	k, err := h.open(c, a)
	if err != nil {
		return err
	}
	out, who := h.docket(c, k), k.Sender
	out.Back = c.Base() + deskComplaintsPath
	out.Groups = []ui.Group{{
		Title: c.Lang.T("complaint.sender"), Rows: present.ApplicantRows(c.Lang, who.Name, "", who.Phone, who.Email,
			who.Address),
	}}
	for _, x := range complaint.OfficeActs() {
		if h.register.May(a, k, x) {
			out.Buttons = append(out.Buttons, caseButton(c, deskComplaintsPath, k, x))
		}
	}
	if row, err := h.ledger.RowByCode("complaint", k.Dossier, func(store.Row) bool { return true }); err == nil {
		to := c.DeskURL(row.Chain)
		out.Buttons = append(out.Buttons, ui.Link{URL: to, Label: c.Lang.T("complaint.see_dossier")})
		if f := k.End().Finding; f == complaint.Right || f == complaint.Partly {
			out.Text = c.Lang.T("complaint.mend")
		}
	}
	return c.Show(out)
}

func (h *complaintPages) do(c *site.Request, a directory.Account) error {
	k, err := h.open(c, a)
	if err != nil {
		return err
	}
	x := complaint.Act(c.R.PathValue("act"))
	if !slices.Contains(complaint.OfficeActs(), x) {
		return site.ErrNotFound
	}
	return actOnCase(c, k, x, deskComplaintsPath, "complaint_done", func(e complaint.Entry, v url.Values) error {
		return h.register.Do(c.R.Context(), a, k.Code, e, c.Token(a, v))
	})
}
