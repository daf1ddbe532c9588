package result

import (
	"cmp"
	"slices"
	"time"

	"motcua/directory"
	"motcua/node/casework/outage"
	"motcua/node/dossier/action"
	"motcua/node/result/registry"
	"motcua/node/store/ledger"
	"motcua/node/store/party"
	outagepages "motcua/node/web/pages/outage"
	"motcua/node/web/present"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

const EntriesPath = "/desk/entries"

type latestOutages interface {
	Latest() ([]outage.Outage, error)
}

// waiting lists what is not entered, and the outages during which any of it has waited.
func (h *entryPages) waiting(a directory.Account) (lines []registry.Line, down []outage.Outage, err error) {
	if lines, err = h.registry.Waiting(a); err != nil || len(lines) == 0 {
		return nil, nil, err
	}
	down, err = h.outages.Latest()
	return lines, slices.DeleteFunc(down, func(o outage.Outage) bool { return !waitedIn(lines[0], o) }), err
}

func waitedIn(l registry.Line, o outage.Outage) bool { return o.To == 0 || l.Row.Accepted < o.To }

// counts is an alarm after an outage, and for what was approved without an entry.
func (h *entryPages) counts(c *site.Request, a directory.Account) ([]ui.Count, error) {
	lines, down, err := h.waiting(a)
	alarm := len(down) > 0 || slices.ContainsFunc(lines, func(l registry.Line) bool { return l.Approved })
	return []ui.Count{{Label: c.Lang.T("entry.list"), URL: c.Base() + EntriesPath, N: len(lines), Alarm: alarm}}, err
}

func (h *entryPages) list(c *site.Request, a directory.Account) error {
	lines, down, err := h.waiting(a)
	if err != nil {
		return err
	}
	list := ui.TillList{
		Title: c.Lang.N("entry.count", len(lines)), Empty: c.Lang.T("entry.none"),
		Heads: ui.Heads(c.Lang, "work.col_applicant", "col.procedure", "entry.accepted", "col.due"),
	}
	some, pages := site.Paged(c, EntriesPath, "page", lines)
	for _, l := range some {
		list.Rows = append(list.Rows, h.cells(c, a, l, down))
	}
	out := ui.TillPage{
		Heading: c.Lang.T("entry.list"), Back: c.Base() + "/desk", Text: c.Lang.T("entry.list_text"),
		Lists: []ui.TillList{list},
	}
	for _, o := range down[:min(len(down), 3)] {
		out.Warnings = append(out.Warnings, c.Lang.T("entry.outage", o.System, outagepages.OutagePeriod(c, o)))
	}
	out.Links = slices.DeleteFunc([]ui.Link{
		{URL: pages.Before, Label: c.Lang.T("entry.before")}, {URL: pages.After, Label: c.Lang.T("entry.after")},
	}, func(l ui.Link) bool { return l.URL == "" })
	return c.Show(out)
}

func (h *entryPages) cells(c *site.Request, a directory.Account, l registry.Line, down []outage.Outage) []ui.Cell {
	r, rg := l.Row, h.registry
	p, _ := rg.Catalogue.Procedure(r.Procedure, r.ProcVersion)
	accepted := time.UnixMilli(r.Accepted)
	who := ui.PersonCell(party.OfRow(*r).String(), ledger.LineCode(*r), c.DeskURL(r.Chain))
	if h.drafts.MayDraft(a, p) {
		who.URL += "/" + action.Of(action.Registered).Name
	}
	since, due := ui.Cell{Text: c.Lang.Time(accepted)}, ui.Cell{Text: c.Lang.T("entry.approved")}
	if i := slices.IndexFunc(down, func(o outage.Outage) bool { return waitedIn(l, o) }); i >= 0 {
		since.Small = c.Lang.T("entry.in_outage", down[i].System)
	}
	if at := time.Unix(r.Due, 0); !l.Approved && r.Due > 0 {
		due = ui.Cell{Text: c.Lang.Time(at), Small: present.TimeLeft(c, ledger.RowSummary(r)).Label}
	} else if !l.Approved {
		due.Text = present.OrDash("")
	}
	system := rg.Routes.ResultKinds(directory.DateOf(accepted)).Of(r.Procedure).System
	return []ui.Cell{
		who, {Text: cmp.Or(c.Short(p), r.Procedure), Small: c.In(system.Name)}, since, due,
	}
}
