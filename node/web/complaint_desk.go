package web

import (
	"net/url"
	"slices"

	"motcua/directory"
	"motcua/node/complaint"
	"motcua/node/page"
	"motcua/node/premises"
	"motcua/node/store"
)

// counts are for the first page of who leads.
func (h *complaintPages) counts(c *call, a directory.Account) ([]page.Count, error) {
	all, err := h.register.Waiting(a)
	if directory.CodeOf(err) == directory.Denied {
		return nil, nil
	}
	n, at := len(all), c.base()+deskComplaintsPath
	late := slices.DeleteFunc(all, func(k complaint.Case) bool { return !k.Overdue(c.now()) })
	return []page.Count{
		{Label: c.l.T("complaint.overdue"), URL: at, N: len(late), Alarm: true},
		{Label: c.l.T("complaint.title"), URL: at, N: n},
	}, err
}

// list shows the cases that wait, or all of a period.
func (h *complaintPages) list(c *call, a directory.Account) error {
	at, q := c.base()+deskComplaintsPath, c.r.URL.Query()
	out := page.Docket{Heading: c.l.T("complaint.title"), Back: c.base() + "/desk", Links: []page.Link{
		{URL: at, Label: c.l.T("complaint.waiting")}, {URL: at + "?from=", Label: c.l.T("complaint.all")},
		{URL: at + "/new", Label: c.l.T("complaint.enter")},
	}}
	all, err := h.register.Waiting(a)
	if err != nil {
		return err
	}
	if !q.Has("from") {
		out.List, out.Pages = caseList(c, "complaint.waiting", deskComplaintsPath, all)
		return h.made.showOrExport(c, out)
	}
	in, faults := askedFigures(c, q)
	if out.Problems, out.Query = faults, periodFields(c.l, q, in.From, in.To, faults); faults != nil {
		return c.show(out)
	}
	if all, err = h.register.Received(a, in.From, in.To); err != nil {
		return err
	}
	n, err := h.register.Count(in.From, in.To)
	if err != nil {
		return err
	}
	out.Text = c.l.T("complaint.sums", n.Received, n.Settled, n.InTime, n.Overdue)
	out.List, out.Pages = caseList(c, "complaint.all", deskComplaintsPath, all)
	return h.made.showOrExport(c, out)
}

// shownOfCase is how many characters of a case a list shows.
const shownOfCase = 100

func caseList(c *call, title, below string, all []complaint.Case) (*page.TillList, page.Pager) {
	l := c.l
	list := &page.TillList{Title: l.T(title), Empty: l.T("complaint.none"), Heads: []string{
		l.T("complaint.code"), l.T("complaint.matter"), l.T("complaint.sent"), l.T("col.state"), l.T("complaint.due"),
	}}
	all, pages := pagedOrWhole(c, below, "page", all)
	for _, k := range all {
		words, due := []rune(k.Entries[0].Text), page.TillCell{Text: l.Date(k.Due())}
		if len(words) > shownOfCase {
			words = append(words[:shownOfCase], '…')
		}
		if k.Open() {
			due.Small = l.Left(k.Due(), c.now())
		} else if k.WasLate() {
			due.Small = l.T("complaint.late")
		}
		list.Rows = append(list.Rows, []page.TillCell{
			{Text: k.Code, URL: c.base() + below + "/" + k.Code, Small: caseKind(l, k.Kind)},
			{Text: string(words), Small: k.Sender.Name}, {Text: l.Date(premises.Millis(k.Arrival().At))},
			{Text: caseTag(c, k).Label}, due,
		})
	}
	return list, pages
}

func (h *complaintPages) atDesk(c *call, a directory.Account) error {
	k, err := h.register.AtDesk(a, c.r.PathValue("case"))
	if err != nil {
		return err
	}
	out, who := h.docket(c, k), k.Sender
	out.Back = c.base() + deskComplaintsPath
	out.Groups = []page.Group{{
		Title: c.l.T("complaint.sender"), Rows: applicantRows(c.l, who.Name, "", who.Phone, who.Email, who.Address),
	}}
	for _, x := range complaint.OfficeActs() {
		if h.register.May(a, k, x) {
			out.Buttons = append(out.Buttons, caseButton(c, deskComplaintsPath, k, x))
		}
	}
	if row, err := h.ledger.RowByCode("complaint", k.Dossier, func(store.Row) bool { return true }); err == nil {
		to := c.base() + "/desk/dossiers/" + row.Chain.String()
		out.Buttons = append(out.Buttons, page.Link{URL: to, Label: c.l.T("complaint.see_dossier")})
		if f := k.End().Finding; f == complaint.Right || f == complaint.Partly {
			out.Text = c.l.T("complaint.mend")
		}
	}
	return c.show(out)
}

func (h *complaintPages) do(c *call, a directory.Account) error {
	k, err := h.register.AtDesk(a, c.r.PathValue("case"))
	if err != nil {
		return err
	}
	x := complaint.Act(c.r.PathValue("act"))
	if !slices.Contains(complaint.OfficeActs(), x) {
		return errNotFound
	}
	return actOnCase(c, k, x, deskComplaintsPath, "complaint_done", func(e complaint.Entry, v url.Values) error {
		return h.register.Do(c.r.Context(), a, k.Code, e, c.token(a, v))
	})
}
