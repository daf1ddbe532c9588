package oversight

import (
	"slices"
	"strconv"
	"time"

	"motcua/directory"
	"motcua/node/dossier/indicator"
	"motcua/node/oversight/statistics"
	"motcua/node/oversight/statistics/below"
	"motcua/node/oversight/statistics/goals"
	"motcua/node/store/env"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// belowURL lists the dossiers behind a number of one office, or of all for "".
func belowURL(c *site.Request, in statistics.Query, office directory.OfficeCode, number string) string {
	return leadURL(c, "/below", in, "office", string(office), "cell", number)
}

// withNodes lists this office, and those below it that can be asked.
func (h *officePages) withNodes(c *site.Request) []directory.OfficeCode {
	out := []directory.OfficeCode{c.Here}
	for _, o := range c.Lookup.OfficesBeneath(c) {
		if _, there := h.offices.Node(o.Code); there {
			out = append(out, o.Code)
		}
	}
	return out
}

// addSum adds the figures of this office and all below it, if there are any.
func (h *officePages) addSum(c *site.Request, a directory.Account, in statistics.Query, out *Lead) {
	offices := h.withNodes(c)
	if len(offices) == 1 {
		return
	}

	ctx := env.WithPatience(c.R.Context(), env.PortalGlance)
	var all []below.Office
	if term, statutory := termOfDays(in); statutory {
		all = h.below.OfTerm(ctx, a, offices, term)
	} else {
		all = h.below.Ask(ctx, offices, below.Question{From: in.From, To: in.To})
	}

	sum := indicator.Numbers{}
	for _, o := range all {
		for name, n := range o.Numbers {
			sum[name] += n
		}
		if !o.Fresh && !h.figures.IsClosed(o.Code) {
			out.Offline = append(out.Offline, c.Lookup.OfficeName(c, o.Code)+" ("+asOfWords(c, o)+")")
		}
	}

	list := func(number string) string { return belowURL(c, in, "", number) }
	late := sum[indicator.Overdue.String()]
	first := ui.Gauge{
		Label: c.Lang.T("offices.overdue"), Figure: number(c.Lang, late), Alarm: late > 0,
		URL: list(indicator.Overdue.String()), Note: c.Lang.N("below.of_open", sum[indicator.Open.String()]),
	}
	if n := sum[below.Unknown]; n > 0 {
		first.Note += " · " + c.Lang.T("listed.unknown") + ": " + number(c.Lang, n)
	}
	rest := goalGauges(c.Lang, sum, below.PaceOf(sum), goals.On(h.figures.Env, in.To), list)
	out.Sum = append([]ui.Gauge{first}, rest...)

	out.ByOffice = c.Base() + "/desk/figures/offices"
	for _, x := range namedTerms {
		if t := indicator.TermOf(c.Date(), x.span, x.before); t.From == in.From && t.To == in.To {
			out.ByOffice += "?term=" + x.name
		}
	}
}

// asOfWords says how old the answer of an office is, "" for a fresh one.
func asOfWords(c *site.Request, o below.Office) string {
	switch {
	case o.Fresh:
		return ""
	case o.AsOf.IsZero():
		return c.Lang.T("below.unknown")
	}
	return c.Lang.T("offices.as_of", c.Lang.Time(o.AsOf))
}

// dossiers lists what is behind a number, office by office, within the head's fields of work.
func (h *officePages) dossiers(c *site.Request, a directory.Account, in statistics.Query) error {
	asked := c.R.URL.Query()
	q := below.Question{From: in.From, To: in.To, List: asked.Get("cell"), Fields: h.fieldsOf(c, a)}
	q.Skip, _ = strconv.Atoi(asked.Get("skip"))
	title, err := c.Lang.Message("cell." + q.List)
	if err != nil || q.Skip < 0 {
		return site.ErrNotFound
	}

	offices := []directory.OfficeCode{c.Here}
	if h.figures.IsHead(a) {
		offices = h.withNodes(c)
	}
	if one := directory.OfficeCode(asked.Get("office")); slices.Contains(offices, one) {
		offices = []directory.OfficeCode{one}
	} else if one != "" {
		return site.ErrNotFound
	}

	out := Below{Heading: title, Days: daysOf(c.Lang, in.From, in.To), Back: leadURL(c, "", in), Part: q.Fields != nil}
	for _, o := range h.below.Ask(env.WithPatience(c.R.Context(), 0), offices, q) {
		if o.Fresh && o.Listed == 0 {
			continue
		}
		list := BelowList{Office: c.Lookup.OfficeName(c, o.Code), AsOf: asOfWords(c, o), Table: h.table(c, o), N: o.Listed}
		if next := q.Skip + len(o.Dossiers); next < o.Listed {
			list.More = belowURL(c, in, o.Code, q.List) + "&skip=" + strconv.Itoa(next)
		}
		out.Lists = append(out.Lists, list)
	}
	return c.Show(out)
}

// fieldsOf lists the fields of work that somebody sees, and is nil only if those are all.
func (h *officePages) fieldsOf(c *site.Request, a directory.Account) []string {
	if h.figures.Rights.Sees(a, directory.Procedure{}) {
		return nil
	}

	out := []string{"-"} // no field has this id
	for _, f := range h.figures.Catalogue.Fields(c.Date()) {
		if h.figures.Rights.Sees(a, directory.Procedure{Field: f.ID}) {
			out = append(out, f.ID)
		}
	}
	return out
}

func (h *officePages) table(c *site.Request, o below.Office) ui.Table {
	l := c.Lang
	out := ui.Table{
		Book:  true,
		Heads: ui.Heads(l, "col.code", "col.procedure", "figures.begun", "figures.first_due", "below.state"),
	}
	for _, d := range o.Dossiers {
		cells := []ui.Cell{{Text: d.Code, Code: true, Small: d.System}, {}, {}, {}, {}}
		out.Rows = append(out.Rows, ui.TableRow{Cells: cells})
		item, err := indicator.Unpack(d.Figure)
		if err != nil { // a submission that was refused can be rated, and has no figure
			continue
		}

		p, _ := h.figures.Catalogue.Procedure(item.Procedure, item.Version)
		due := ui.Cell{Text: l.T("figures.stands")}
		if item.Due != indicator.Never {
			due = ui.Cell{Text: l.Time(time.UnixMilli(item.Due)), Late: item.Due < min(item.Settled, c.Now().UnixMilli())}
		}
		holder := c.Lookup.OfficeName(c, directory.OfficeCode(d.Holder))
		state := ui.Cell{Text: l.T("below.urge"), URL: urgeURL(c, d.Code, d.Holder), Small: l.T("below.at", holder)}
		if item.Marks&indicator.ByLetter != 0 { // its papers may be with a body that has no node
			state.Small = l.T("below.followed", holder)
		}
		if d.System != "" {
			state = ui.Cell{Text: l.T("figures.open")}
		}
		if d.Holder == below.Unknown {
			state.Text = l.T("listed.unknown")
			due.Late = false
		}
		if item.Settled != indicator.Never {
			state = ui.Cell{Text: l.T("figures.done") + " " + l.Date(time.UnixMilli(item.Settled))}
		}
		copy(cells[1:], []ui.Cell{{Text: c.Short(p)}, {Text: l.Date(time.UnixMilli(item.Begun))}, due, state})
	}
	return out
}
