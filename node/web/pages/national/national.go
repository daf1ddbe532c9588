package national

import (
	"cmp"
	"encoding/json"
	"net/url"
	"slices"
	"strconv"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/casework/outage"
	"motcua/node/integration/national/bridge"
	"motcua/node/store/env"
	"motcua/node/web/present"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// nationFacts is what any page may say about the nation.
type nationFacts struct {
	*bridge.Branch
	handlers *site.Annex[[]bridge.Elsewhere]
}

// lines tell of each system that is down, and what that means for the reader.
func (n *nationFacts) lines(c *site.Request) (out []ui.DownLine) {
	all, err := n.Outages.Lasting()
	if err != nil {
		c.Log.Error("outages not known", "err", err)
	}
	told := map[string]bool{}
	for _, o := range slices.Backward(all) {
		if told[o.System] { // it was both noticed and declared
			continue
		}
		told[o.System] = true
		names := map[string]string{
			outage.National: c.Lang.T("outage.national"), outage.Population: c.Lang.T("outage.population"),
		}
		l := ui.DownLine{
			What:   c.Lang.T("national.line", cmp.Or(names[o.System], o.System), c.Lang.Time(time.UnixMilli(o.From))),
			Advice: c.Lang.T("national.line_portal"),
		}
		if c.AtWork {
			l.Advice, l.URL = c.Lang.T("national.line_desk"), c.Base()+"/desk/outages/"+o.ID()
		}
		out = append(out, l)
	}
	return out
}

// readElsewhere reads the annex of the bridge's terms. While none is published, or it cannot be read, no other system
// handles a procedure.
func readElsewhere(annex []byte) []bridge.Elsewhere {
	var terms bridge.Terms
	if json.Unmarshal(annex, &terms) != nil {
		return nil
	}
	return terms.Elsewhere
}

// elsewhere links to the other system that handles a procedure, if any. While that system or the Portal is down, the
// procedure is received here.
func (n *nationFacts) elsewhere(c *site.Request, code string) ui.Link {
	all := n.handlers.On(c.Date())
	i := slices.IndexFunc(all, func(e bridge.Elsewhere) bool { return e.Procedure == code })
	if i < 0 {
		return ui.Link{}
	}
	e := all[i]
	down, _ := n.Outages.Lasting()
	bars := func(o outage.Outage) bool { return o.System == e.System || o.System == outage.National }
	if slices.ContainsFunc(down, bars) {
		return ui.Link{Label: c.Lang.T("national.fallback", e.System)}
	}
	return ui.Link{URL: e.URL, Label: c.Lang.T("national.elsewhere", e.System)}
}

// differencePages name where province and nation differ, and have it mended.
type differencePages struct {
	branch *bridge.Branch
	bridge *bridge.Bridge
}

func (h *differencePages) result(c *site.Request) error {
	token := c.R.PathValue("token")
	info, body, err := h.bridge.Result(c.R.Context(), c.R.PathValue("code"), token)
	if err != nil && env.OutOfReach(err) {
		return site.Unreached(c)
	}
	if err != nil {
		return err
	}
	return site.SendFile(c, digest.Of([]byte(token)), info, body)
}

func (h *differencePages) mend(c *site.Request, a directory.Account) error {
	if _, err := c.Post(); err != nil {
		return err
	}
	if err := h.branch.Mend(c.R.Context(), a); err != nil {
		return c.Redirect("/desk/national") // which says that the bridge is out of reach
	}
	return c.RedirectDone("/desk/national", "mending")
}

// askedPage is the number of the page in the address, from 1 on.
func askedPage(c *site.Request) int {
	n, _ := strconv.Atoi(c.Param("page"))
	return min(max(n, 1), 1<<20)
}

// nextPageLink is the link to the page after this one.
func nextPageLink(c *site.Request) ui.Link {
	q := c.R.URL.Query()
	q.Set("page", strconv.Itoa(askedPage(c)+1))
	return ui.Link{URL: c.R.URL.EscapedPath() + "?" + q.Encode(), Label: c.Lang.T("national.next_page")}
}

func (h *differencePages) show(c *site.Request, a directory.Account) error {
	l, at := c.Lang, c.Base()+"/desk/national"
	out := ui.Board{Form: site.NewForm(), Heading: l.T("national.title"), Back: c.Base() + "/desk"}
	d, err := h.branch.Differences(c.R.Context(), a, askedPage(c)-1)
	d.Bridge = h.officeName(c, string(bridge.TermsAt(h.branch.Env).Bridge))
	if out.Answer = d.Words(l); err != nil && h.branch.Joined() {
		out.Answer = l.T("national.unreached", d.Bridge)
	}
	if d.Connected {
		out.Over = l.T("national.of_office")
		if h.bridge.IsBridge() {
			out.Over = l.T("national.of_all")
		}
		lists := []ui.BoardSection{
			h.strayList(c, d.Strays, h.bridge.Steers(a)), h.dossierList(c, "national.dossiers", d.Dossiers),
			h.unheardList(c, d.Unheard), mismatchList(l, d.Catalogue), h.dossierList(c, "national.mended", d.Mended),
		}
		out.Sections = append([]ui.BoardSection{{Rows: bridgeRows(l, d), Action: at, Button: l.T("national.mend")}},
			slices.DeleteFunc(lists, func(s ui.BoardSection) bool { return s.Lines == nil })...)
	}
	if d.More {
		out.Links = append(out.Links, nextPageLink(c))
	}
	if d.Connected && h.bridge.Steers(a) {
		out.Links = append(out.Links, ui.Link{URL: at + "/names", Label: l.T("national.names")})
	}
	out.Links = append(out.Links, c.Link("/desk/outages", "outage.title"))
	return c.Show(out)
}

func (h *differencePages) officeName(c *site.Request, code string) string {
	return c.OfficeName(h.branch.Ref(code, c.Date()))
}

func bridgeRows(l i18n.Lang, d bridge.Differences) []ui.Row {
	return present.FilledRows(l, "national.bridge", d.Bridge, "national.answered", present.MomentOrNone(l, d.Answered),
		"national.compared", present.MomentOrNone(l, d.Compared), "national.fault", d.Fault)
}

func differenceList(l i18n.Lang, title string) ui.BoardSection {
	return ui.BoardSection{
		Title: l.T(title), Heads: ui.Heads(l, "col.code", "national.difference", "national.since"),
	}
}

func (h *differencePages) dossierList(c *site.Request, title string, all []bridge.Waiting) ui.BoardSection {
	out := differenceList(c.Lang, title)
	for _, w := range all {
		code := ui.Cell{Text: w.Code, Small: h.officeName(c, w.Office), Code: true}
		if row, err := h.branch.Ledger.RowByCode("list", w.Code, h.branch.Ledger.AnswersFor); err == nil {
			code.URL = c.DeskURL(row.Chain)
		}
		out.Lines = append(out.Lines, ui.TableRow{Cells: []ui.Cell{
			code, {Text: w.Words(c.Lang), Small: w.FaultWords(c.Lang)}, {Text: present.MomentOrNone(c.Lang, w.Since)},
		}})
	}
	return out
}

func (h *differencePages) strayList(c *site.Request, all []bridge.Stray, steers bool) ui.BoardSection {
	out := differenceList(c.Lang, "national.strays")
	out.Text = c.Lang.T("national.strays_text")
	for _, s := range all {
		code := ui.Cell{Text: cmp.Or(s.Code, "?"), Small: h.officeName(c, s.Office), Code: true}
		if steers {
			code.URL = c.Base() + "/desk/national/strays/" + url.PathEscape(s.ID)
		}
		out.Lines = append(out.Lines, ui.TableRow{Cells: []ui.Cell{
			code, {Text: s.Words(c.Lang), Small: s.KindWords(c.Lang)}, {Text: present.MomentOrNone(c.Lang, s.Since)},
		}})
	}
	return out
}

func (h *differencePages) unheardList(c *site.Request, all []bridge.Unheard) ui.BoardSection {
	out := ui.BoardSection{
		Title: c.Lang.T("national.unheard"), Text: c.Lang.T("national.unheard_text"),
		Heads: ui.Heads(c.Lang, "national.office", "national.heard"),
	}
	for _, u := range all {
		out.Lines = append(out.Lines, ui.TableRow{Cells: []ui.Cell{
			{Text: h.officeName(c, u.Office)}, {Text: cmp.Or(present.MomentOrNone(c.Lang, u.Since), "–")},
		}})
	}
	return out
}

func mismatchList(l i18n.Lang, all []bridge.Mismatch) ui.BoardSection {
	out := ui.BoardSection{
		Title: l.T("national.catalogue"), Text: l.T("national.catalogue_text"),
		Heads: ui.Heads(l, "col.procedure", "national.ours", "national.theirs"),
	}
	for _, m := range all {
		none := l.T("national.lacking")
		out.Lines = append(out.Lines, ui.TableRow{Cells: []ui.Cell{
			{Text: m.Code}, {Text: cmp.Or(m.Ours, none), Late: m.Ours == ""},
			{Text: cmp.Or(m.Theirs, none), Late: m.Theirs == ""},
		}})
	}
	return out
}
