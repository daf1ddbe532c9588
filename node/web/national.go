package web

import (
	"cmp"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/bridge"
	"motcua/node/outage"
	"motcua/node/page"
	"motcua/node/premises"
	"motcua/node/text"
)

// nationFacts is what any page may say about the nation.
type nationFacts struct{ *bridge.Branch }

// lines tell of each system that is down, and what that means for the reader.
func (n *nationFacts) lines(c *call) (out []page.DownLine) {
	all, err := n.Outages.Lasting()
	if err != nil {
		c.log.Error("outages not known", "err", err)
	}
	told := map[string]bool{}
	for _, o := range slices.Backward(all) {
		if told[o.System] { // it was both noticed and declared
			continue
		}
		told[o.System] = true
		names := map[string]string{
			outage.National: c.l.T("outage.national"), outage.Population: c.l.T("outage.population"),
		}
		l := page.DownLine{
			What:   c.l.T("national.line", cmp.Or(names[o.System], o.System), c.l.Time(time.UnixMilli(o.From))),
			Advice: c.l.T("national.line_portal"),
		}
		if c.atWork {
			l.Advice, l.URL = c.l.T("national.line_desk"), c.base()+"/desk/outages/"+o.ID()
		}
		out = append(out, l)
	}
	return out
}

// elsewhere names the system that handles a procedure; it is zero for one of the province. While that system or the
// Portal is down, the procedure is received here.
func (n *nationFacts) elsewhere(c *call, procedure string) page.Link {
	for _, e := range bridge.TermsAt(n.Premises).Elsewhere {
		if e.Procedure != procedure {
			continue
		}
		down, _ := n.Outages.Lasting()
		bars := func(o outage.Outage) bool { return o.System == e.System || o.System == outage.National }
		if slices.ContainsFunc(down, bars) {
			return page.Link{Label: c.l.T("national.fallback", e.System)}
		}
		return page.Link{URL: e.URL, Label: c.l.T("national.elsewhere", e.System)}
	}
	return page.Link{}
}

// differencePages name where province and nation differ, and have it mended.
type differencePages struct {
	branch *bridge.Branch
	bridge *bridge.Bridge
}

func (h *differencePages) result(c *call) error {
	token := c.r.PathValue("token")
	info, body, err := h.bridge.Result(c.r.Context(), c.r.PathValue("code"), token)
	if err != nil && premises.OutOfReach(err) {
		return &stop{http.StatusServiceUnavailable, page.Unreached(c.l)}
	}
	if err != nil {
		return err
	}
	return sendFile(c, digest.Of([]byte(token)), info, body)
}

func (h *differencePages) mend(c *call, a directory.Account) error {
	if _, err := c.post(); err != nil {
		return err
	}
	if err := h.branch.Mend(c.r.Context(), a); err != nil {
		return c.see("/desk/national") // which says that the bridge is out of reach
	}
	return c.seeDone("/desk/national", "mending")
}

// askedPage is the number of the page in the address, from 1 on.
func askedPage(c *call) int {
	n, _ := strconv.Atoi(c.r.URL.Query().Get("page"))
	return min(max(n, 1), 1<<20)
}

// nextPageLink is the link to the page after this one.
func nextPageLink(c *call) page.Link {
	q := c.r.URL.Query()
	q.Set("page", strconv.Itoa(askedPage(c)+1))
	return page.Link{URL: c.r.URL.EscapedPath() + "?" + q.Encode(), Label: c.l.T("national.next_page")}
}

func (h *differencePages) show(c *call, a directory.Account) error {
	l, at := c.l, c.base()+"/desk/national"
	out := page.Board{Form: page.Form{Once: newOnce()}, Heading: l.T("national.title"), Back: c.base() + "/desk"}
	d, err := h.branch.Differences(c.r.Context(), a, askedPage(c)-1)
	d.Bridge = h.officeName(c, string(bridge.TermsAt(h.branch.Premises).Bridge))
	if out.Answer = d.Words(l); err != nil && h.branch.Joined() {
		out.Answer = l.T("national.unreached", d.Bridge)
	}
	if d.Connected {
		out.Over = l.T("national.of_office")
		if h.bridge.IsBridge() {
			out.Over = l.T("national.of_all")
		}
		lists := []page.BoardSection{
			h.strayList(c, d.Strays, h.bridge.Steers(a)), h.dossierList(c, "national.dossiers", d.Dossiers),
			h.unheardList(c, d.Unheard), mismatchList(l, d.Catalogue), h.dossierList(c, "national.mended", d.Mended),
		}
		out.Sections = append([]page.BoardSection{{Rows: bridgeRows(l, d), Action: at, Button: l.T("national.mend")}},
			slices.DeleteFunc(lists, func(s page.BoardSection) bool { return s.Lines == nil })...)
	}
	if d.More {
		out.Links = append(out.Links, nextPageLink(c))
	}
	if d.Connected && h.bridge.Steers(a) {
		out.Links = append(out.Links, page.Link{URL: at + "/names", Label: l.T("national.names")})
	}
	out.Links = append(out.Links, page.Link{URL: c.base() + "/desk/outages", Label: l.T("outage.title")})
	return c.show(out)
}

func (h *differencePages) officeName(c *call, code string) string {
	return c.name(h.branch.Ref(code, c.date()))
}

// momentOrNone writes Unix milliseconds, "" for 0.
func momentOrNone(l text.Lang, ms int64) string {
	if ms == 0 {
		return ""
	}
	return l.Time(time.UnixMilli(ms))
}

// filledRows makes rows of keys and values in turn, and leaves out those without a value.
func filledRows(l text.Lang, pairs ...string) (rows []page.Row) {
	for p := range slices.Chunk(pairs, 2) {
		if p[1] != "" {
			rows = append(rows, page.Row{Label: l.T(p[0]), Value: p[1]})
		}
	}
	return rows
}

func bridgeRows(l text.Lang, d bridge.Differences) []page.Row {
	return filledRows(l, "national.bridge", d.Bridge, "national.answered", momentOrNone(l, d.Answered),
		"national.compared", momentOrNone(l, d.Compared), "national.fault", d.Fault)
}

func differenceList(l text.Lang, title string) page.BoardSection {
	return page.BoardSection{
		Title: l.T(title), Heads: []string{l.T("col.code"), l.T("national.difference"), l.T("national.since")},
	}
}

func (h *differencePages) dossierList(c *call, title string, all []bridge.Waiting) page.BoardSection {
	out := differenceList(c.l, title)
	for _, w := range all {
		code := page.BoardCell{Text: w.Code, Small: h.officeName(c, w.Office), Code: true}
		if row, err := h.branch.Ledger.RowByCode("list", w.Code, h.branch.Ledger.AnswersFor); err == nil {
			code.URL = c.base() + "/desk/dossiers/" + row.Chain.String()
		}
		out.Lines = append(out.Lines, page.BoardLine{Cells: []page.BoardCell{
			code, {Text: w.Words(c.l), Small: w.FaultWords(c.l)}, {Text: momentOrNone(c.l, w.Since)},
		}})
	}
	return out
}

func (h *differencePages) strayList(c *call, all []bridge.Stray, steers bool) page.BoardSection {
	out := differenceList(c.l, "national.strays")
	out.Text = c.l.T("national.strays_text")
	for _, s := range all {
		code := page.BoardCell{Text: cmp.Or(s.Code, "?"), Small: h.officeName(c, s.Office), Code: true}
		if steers {
			code.URL = c.base() + "/desk/national/strays/" + url.PathEscape(s.ID)
		}
		out.Lines = append(out.Lines, page.BoardLine{Cells: []page.BoardCell{
			code, {Text: s.Words(c.l), Small: s.KindWords(c.l)}, {Text: momentOrNone(c.l, s.Since)},
		}})
	}
	return out
}

func (h *differencePages) unheardList(c *call, all []bridge.Unheard) page.BoardSection {
	out := page.BoardSection{
		Title: c.l.T("national.unheard"), Text: c.l.T("national.unheard_text"),
		Heads: []string{c.l.T("national.office"), c.l.T("national.heard")},
	}
	for _, u := range all {
		out.Lines = append(out.Lines, page.BoardLine{Cells: []page.BoardCell{
			{Text: h.officeName(c, u.Office)}, {Text: cmp.Or(momentOrNone(c.l, u.Since), "–")},
		}})
	}
	return out
}

func mismatchList(l text.Lang, all []bridge.Mismatch) page.BoardSection {
	out := page.BoardSection{
		Title: l.T("national.catalogue"), Text: l.T("national.catalogue_text"),
		Heads: []string{l.T("col.procedure"), l.T("national.ours"), l.T("national.theirs")},
	}
	for _, m := range all {
		none := l.T("national.lacking")
		out.Lines = append(out.Lines, page.BoardLine{Cells: []page.BoardCell{
			{Text: m.Code}, {Text: cmp.Or(m.Ours, none), Late: m.Ours == ""},
			{Text: cmp.Or(m.Theirs, none), Late: m.Theirs == ""},
		}})
	}
	return out
}
