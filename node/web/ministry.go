package web

import (
	"cmp"
	"net/url"

	"motcua/directory"
	"motcua/node/bridge"
	"motcua/node/figures"
	"motcua/node/national"
	"motcua/node/page"
	"motcua/node/report"
	"motcua/node/text"
)

// ministryPages show the dossiers that ministries' systems handle, and hand over their paper results.
type ministryPages struct{ mirrors *bridge.Mirrors }

const ministriesPath = "/desk/ministries"

func (h *ministryPages) waiting(c *call, a directory.Account) ([]page.Count, error) {
	n, err := h.mirrors.Ready(a)
	return []page.Count{{Label: c.l.T("ministry.ready"), URL: c.base() + ministriesPath, N: n}}, err
}

// facts is their row of the statutory table. Each number leads to its list.
func (h *ministryPages) facts(c *call, a directory.Account, in figures.Query) ([]page.Fact, error) {
	n, err := h.mirrors.Count(a, report.Days(in.From, in.To, c.now()))
	if n[report.Received] == 0 || in.Field != "" || in.Procedure != "" {
		return nil, err
	}
	f := page.Fact{Label: c.l.T("ministry.title"), Text: c.l.T("ministry.apart")}
	for _, x := range report.Columns() {
		q := url.Values{"from": {c.l.Day(in.From)}, "to": {c.l.Day(in.To)}, "cell": {x.String()}}
		f.Numbers = append(f.Numbers,
			page.Figure{N: n[x], Label: c.l.T("cell." + x.String()), URL: c.base() + ministriesPath + "?" + q.Encode()})
	}
	return []page.Fact{f}, err
}

// found links the first few that a search of the desk's own list also finds.
func (h *ministryPages) found(c *call, a directory.Account, words string) (out []page.Link) {
	all, err := h.mirrors.Search(a, words, 10)
	if err != nil {
		c.log.Error("dossiers of ministries not searched", "err", err)
	}
	for _, m := range all {
		label := m.Code + " · " + m.Applicant + " · " + m.Standing().Words(c.l)
		out = append(out, page.Link{URL: c.base() + ministriesPath + "/" + m.Code, Label: label})
	}
	return out
}

func (h *ministryPages) list(c *call, a directory.Account) error {
	in, faults := askedFigures(c, c.r.URL.Query())
	cell, counted := report.ParseCell(c.r.URL.Query().Get("cell"))
	over, fits := "", func(bridge.Mirror) bool { return true }
	if counted && faults == nil {
		period := report.Days(in.From, in.To, c.now())
		over = c.l.T("cell."+cell.String()) + ", " + c.l.Day(in.From) + " – " + c.l.Day(in.To)
		fits = func(m bridge.Mirror) bool { return m.Cells(period).Has(cell) }
	}
	all, err := h.mirrors.List(a, fits)
	if err != nil {
		return err
	}
	return showMirrors(c, over, "", all)
}

// search changes nothing, and answers by itself: a name belongs in no address.
func (h *ministryPages) search(c *call, a directory.Account) error {
	v, err := c.post()
	if err != nil {
		return err
	}
	words := typed(v, "q")
	if words == "" {
		return c.see(ministriesPath)
	}
	all, err := h.mirrors.Search(a, words, bridge.PageSize+1)
	if err != nil {
		return err
	}
	return showMirrors(c, "", words, all)
}

func showMirrors(c *call, over, words string, all []bridge.Mirror) error {
	l := c.l
	list := page.BoardSection{
		Title: l.N("ministry.count", len(all)), Empty: l.T("ministry.none"),
		Heads: []string{l.T("col.code"), l.T("col.applicant"), l.T("col.procedure"), l.T("col.state"), l.T("col.due")},
	}
	all = all[min(len(all), (askedPage(c)-1)*bridge.PageSize):]
	if len(all) > bridge.PageSize {
		if all, list.More = all[:bridge.PageSize], nextPageLink(c); words != "" {
			list.More, list.Title, list.Text = page.Link{}, "", l.T("ministry.narrow")
		}
	}
	for _, m := range all {
		late := m.Cells(report.Days(c.date(), c.date(), c.now())).Has(report.Overdue)
		list.Lines = append(list.Lines, page.BoardLine{Cells: []page.BoardCell{
			{Text: m.Code, URL: c.base() + ministriesPath + "/" + m.Code, Code: true}, {Text: m.Applicant},
			{Text: cmp.Or(m.Title, m.Procedure), Small: m.System}, {Text: m.Standing().Words(l)},
			{Text: momentOrNone(l, m.Due), Late: late},
		}})
	}
	find := page.BoardSection{
		Text: l.T("ministry.lead"), Action: c.base() + ministriesPath, Button: l.T("search.do"),
		Fields: []page.Field{{Name: "q", Label: l.T("ministry.find"), Kind: page.TextField, Value: words, Width: "m"}},
	}
	return c.show(page.Board{
		Form: page.Form{Once: newOnce()}, Heading: l.T("ministry.title"), Over: over, Back: c.base() + "/desk",
		Sections: []page.BoardSection{find, list},
	})
}

func (h *ministryPages) one(c *call, a directory.Account) error { return h.showOne(c, a, nil, nil) }

func takerField(l text.Lang, name string) page.Field {
	return page.Field{
		Name: "to", Label: l.T("ministry.taker"), Hint: l.T("ministry.taker_hint"), Kind: page.TextField, Value: name,
		Max: 200,
	}
}

func (h *ministryPages) showOne(c *call, a directory.Account, v url.Values, faults []page.Problem) error {
	m, err := h.mirrors.Open(c.r.Context(), a, c.r.PathValue("code"))
	if err != nil {
		return err
	}
	l := c.l
	out := page.TillPage{
		Form: page.Form{Problems: faults}, Heading: m.Code, Back: c.base() + ministriesPath,
		Text: l.T("ministry.as_of", momentOrNone(l, m.Changed)),
		Rows: filledRows(l, "col.state", m.Standing().Words(l), "col.procedure", cmp.Or(m.Title, m.Procedure),
			"outage.system", m.System, "col.applicant", m.Applicant, "ministry.identity", m.Identity,
			"ministry.phone", m.Phone, "national.field.ngaytiepnhan", momentOrNone(l, m.Accepted),
			"col.due", momentOrNone(l, m.Due), "national.field.ngayketthucxuly", momentOrNone(l, m.Settled),
			"ministry.note", m.Note, "national.field.ngaytra", momentOrNone(l, m.Handed.At),
			"ministry.taker", m.Handed.To, "ministry.giver", m.Handed.By),
	}
	if m.Standing() == national.Done && h.mirrors.MayHandOut(a, m) {
		if v != nil {
			m.Applicant = v.Get("to")
		}
		out.Ask = &page.TillForm{Button: l.T("ministry.hand"), Fields: []page.Field{takerField(l, m.Applicant)}}
	}
	return showTill(c, out, faults)
}

func (h *ministryPages) hand(c *call, a directory.Account) error {
	v, err := c.post()
	if err != nil {
		return err
	}
	code, faults := c.r.PathValue("code"), page.Overlong(c.l, takerField(c.l, typed(v, "to")))
	if faults == nil {
		err = h.mirrors.Hand(c.r.Context(), a, code, typed(v, "to"), c.token(a, v))
		faults = refusedAt(c, err, "to")
	}
	if faults != nil {
		return h.showOne(c, a, v, faults)
	}
	if err != nil {
		return err
	}
	return c.seeDone(ministriesPath+"/"+code, "return")
}
