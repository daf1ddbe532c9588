package national

import (
	"cmp"
	"net/url"
	"time"

	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/base/sorting"
	"motcua/node/dossier/indicator"
	"motcua/node/integration/national"
	"motcua/node/integration/national/bridge"
	"motcua/node/oversight/statistics"
	"motcua/node/web/present"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// MinistryPages show the dossiers that ministries' systems handle, and hand over their paper results.
type MinistryPages struct{ mirrors *bridge.Mirrors }

const ministriesPath = "/desk/ministries"

func (h *MinistryPages) waiting(c *site.Request, a directory.Account) ([]ui.Count, error) {
	n, err := h.mirrors.Ready(a)
	return []ui.Count{c.Counted(ministriesPath, "ministry.ready", n)}, err
}

// Source is another system's row of the statutory table.
type Source struct {
	System string
	AsOf   time.Time // of the latest word about these dossiers
	Count  indicator.Count
	URL    string // with the name of a cell behind it, it lists that cell's dossiers
	// Unknown counts those that a later list omits, and that Count leaves out.
	Unknown int
}

// UnknownCell, in the place of a cell's name, lists the dossiers of [Source.Unknown].
const UnknownCell = "unknown"

// Sources counts the dossiers of other systems. They belong to no table of one field or procedure.
func (h *MinistryPages) Sources(c *site.Request, a directory.Account, in statistics.Query) (out []Source, _ error) {
	if in != (statistics.Query{From: in.From, To: in.To}) {
		return nil, nil
	}

	counts := map[string]indicator.Count{}
	unknown := map[string]int{}
	latest := map[string]int64{}
	linked := map[string]int64{} // dates a row that no list has told of
	err := h.mirrors.EachReported(a, indicator.Days(in.From, in.To, c.Now()),
		func(m bridge.Mirror, cells indicator.Cells) {
			n := counts[m.System]
			n.Add(cells)
			counts[m.System] = n
			if cells == 0 {
				unknown[m.System]++
			}
			latest[m.System] = max(latest[m.System], m.Changed)
			linked[m.System] = max(linked[m.System], m.Worked)
		})
	for _, system := range sorting.Keys(counts) {
		q := url.Values{"from": {c.Lang.Day(in.From)}, "to": {c.Lang.Day(in.To)}, "system": {system}}
		at := c.Base() + ministriesPath + "?" + q.Encode() + "&cell="
		asOf := time.UnixMilli(cmp.Or(latest[system], linked[system]))
		out = append(out, Source{system, asOf, counts[system], at, unknown[system]})
	}
	return out, err
}

// mirrorPath escapes the code: that of an old system may have slashes.
func mirrorPath(code string) string { return ministriesPath + "/" + url.PathEscape(code) }

// found links the first few that a search of the desk's own list also finds.
func (h *MinistryPages) found(c *site.Request, a directory.Account, words string) (out []ui.Link) {
	all, err := h.mirrors.Search(a, words, 10)
	if err != nil {
		c.Log.Error("dossiers of ministries not searched", "err", err)
	}
	for _, m := range all {
		label := m.Code + " · " + cmp.Or(m.Applicant, m.Own) + " · " + m.StateWords(c.Lang) + " · " + m.System
		out = append(out, ui.Link{URL: c.Base() + mirrorPath(m.Code), Label: label})
	}
	return out
}

func (h *MinistryPages) list(c *site.Request, a directory.Account) error {
	q := c.R.URL.Query()
	in, faults := present.AskedFigures(c, q)
	cell, counted := indicator.ParseCell(q.Get("cell"))
	unknown := q.Get("cell") == UnknownCell
	system := q.Get("system")

	var over string
	var all []bridge.Mirror
	var err error
	if (counted || unknown) && faults == nil {
		over = c.Lang.T("cell." + cell.String())
		if unknown {
			over = c.Lang.T("listed.unknown")
		}
		over += ", " + c.Lang.Day(in.From) + " – " + c.Lang.Day(in.To)
		err = h.mirrors.EachReported(a, indicator.Days(in.From, in.To, c.Now()),
			func(m bridge.Mirror, cells indicator.Cells) {
				wanted := counted && cells.Has(cell) || unknown && cells == 0
				if wanted && (system == "" || m.System == system) {
					all = append(all, m)
				}
			})
	} else {
		all, err = h.mirrors.List(a, func(bridge.Mirror) bool { return true })
	}
	if err != nil {
		return err
	}
	return showMirrors(c, over, "", all)
}

// search changes nothing, and answers by itself: a name belongs in no address.
func (h *MinistryPages) search(c *site.Request, a directory.Account) error {
	v, err := c.Post()
	if err != nil {
		return err
	}
	words := site.Typed(v, "q")
	if words == "" {
		return c.Redirect(ministriesPath)
	}
	c.LogSearch(words)
	all, err := h.mirrors.Search(a, words, bridge.PageSize+1)
	if err != nil {
		return err
	}
	return showMirrors(c, "", words, all)
}

func showMirrors(c *site.Request, over, words string, all []bridge.Mirror) error {
	l := c.Lang
	list := ui.BoardSection{
		Title: l.N("ministry.count", len(all)), Empty: l.T("ministry.none"), Book: true,
		Heads: ui.Heads(l, "col.applicant", "col.procedure", "col.state", "col.due"),
	}
	all = all[min(len(all), (askedPage(c)-1)*bridge.PageSize):]
	if len(all) > bridge.PageSize {
		if all, list.More = all[:bridge.PageSize], nextPageLink(c); words != "" {
			list.More, list.Title, list.Text = ui.Link{}, "", l.T("ministry.narrow")
		}
	}
	for _, m := range all {
		late := m.Cells(indicator.Days(c.Date(), c.Date(), c.Now())).Has(indicator.Overdue)
		list.Lines = append(list.Lines, ui.TableRow{Cells: []ui.Cell{
			ui.PersonCell(m.Applicant, m.Code, c.Base()+mirrorPath(m.Code)),
			{Text: cmp.Or(m.Title, m.Procedure), Small: m.System}, {Text: m.StateWords(l)},
			{Text: present.MomentOrNone(l, m.Due), Late: late},
		}})
	}
	find := ui.BoardSection{
		Text: l.T("ministry.lead"), Action: c.Base() + ministriesPath, Button: l.T("search.do"),
		Fields: []ui.Field{{Name: "q", Label: l.T("ministry.find"), Kind: ui.TextField, Value: words, Width: "m"}},
		Links:  []ui.Link{c.Link(listsPath, "listed.title")},
	}
	return c.Show(ui.Board{
		Form: site.NewForm(), Heading: l.T("ministry.title"), Over: over, Back: c.Base() + "/desk",
		Sections: []ui.BoardSection{find, list},
	})
}

func (h *MinistryPages) one(c *site.Request, a directory.Account) error {
	return h.showOne(c, a, nil, nil)
}

func takerField(l i18n.Lang, name string) ui.Field {
	return ui.Field{
		Name: "to", Label: l.T("ministry.taker"), Hint: l.T("ministry.taker_hint"), Kind: ui.TextField, Value: name,
		Max: 200,
	}
}

func (h *MinistryPages) showOne(c *site.Request, a directory.Account, v url.Values, faults []ui.Problem) error {
	m, err := h.mirrors.Open(c.R.Context(), a, c.R.PathValue("code"))
	if err != nil {
		return err
	}
	l := c.Lang
	out := ui.TillPage{
		Problems: faults, Heading: m.Code, Back: c.Base() + ministriesPath,
		Text: l.T("ministry.as_of", present.MomentOrNone(l, m.Changed)),
		Rows: present.FilledRows(l, "col.state", m.StateWords(l), "col.procedure", cmp.Or(m.Title, m.Procedure),
			"outage.system", m.System, "col.applicant", m.Applicant, "ministry.identity", m.Identity,
			"ministry.phone", m.Phone, "national.field.ngaytiepnhan", present.MomentOrNone(l, m.Accepted),
			"col.due", present.MomentOrNone(l, m.Due), "national.field.ngayketthucxuly", present.MomentOrNone(l, m.Settled),
			"ministry.note", m.Note, "national.field.ngaytra", present.MomentOrNone(l, m.Handed.At),
			"ministry.taker", m.Handed.To, "ministry.giver", m.Handed.By),
	}
	if m.Changed == 0 {
		out.Text = l.T("entered.unlisted")
	} else if m.Listed {
		out.Text = l.T("listed.as_of", l.Date(time.UnixMilli(m.Changed)))
	}
	if m.Own != "" {
		out.Links = []ui.Link{c.Link("/desk/find?q="+url.QueryEscape(m.Own), "entered.own", m.Own)}
	}
	if m.Standing() == national.Done && h.mirrors.MayHandOut(a, m) {
		if v != nil {
			m.Applicant = v.Get("to")
		}
		out.Ask = &ui.TillForm{Button: l.T("ministry.hand"), Fields: []ui.Field{takerField(l, m.Applicant)}}
	}
	return site.ShowTill(c, out, faults)
}

func (h *MinistryPages) hand(c *site.Request, a directory.Account) error {
	v, err := c.Post()
	if err != nil {
		return err
	}
	code, faults := c.R.PathValue("code"), ui.Overlong(c.Lang, takerField(c.Lang, site.Typed(v, "to")))
	if faults == nil {
		err = h.mirrors.Hand(c.R.Context(), a, code, site.Typed(v, "to"), c.Token(a, v))
		faults = site.RefusedAt(c, err, "to")
	}
	if faults != nil {
		return h.showOne(c, a, v, faults)
	}
	if err != nil {
		return err
	}
	return c.RedirectDone(mirrorPath(code), "return")
}
