package web

import (
	"cmp"
	"slices"
	"time"

	"motcua/directory"
	"motcua/node/act"
	"motcua/node/internal/registry"
	"motcua/node/ledger"
	"motcua/node/outage"
	"motcua/node/page"
)

const entriesPath = "/desk/entries"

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
func (h *entryPages) counts(c *call, a directory.Account) ([]page.Count, error) {
	lines, down, err := h.waiting(a)
	alarm := len(down) > 0 || slices.ContainsFunc(lines, func(l registry.Line) bool { return l.Approved })
	return []page.Count{{Label: c.l.T("entry.list"), URL: c.base() + entriesPath, N: len(lines), Alarm: alarm}}, err
}

func (h *entryPages) list(c *call, a directory.Account) error {
	lines, down, err := h.waiting(a)
	if err != nil {
		return err
	}
	list := page.TillList{Title: c.l.N("entry.count", len(lines)), Empty: c.l.T("entry.none"), Heads: []string{
		c.l.T("col.code"), c.l.T("col.applicant"), c.l.T("col.procedure"), c.l.T("entry.accepted"), c.l.T("col.due"),
	}}
	some, pages := paged(c, entriesPath, "page", lines)
	for _, l := range some {
		list.Rows = append(list.Rows, h.cells(c, a, l, down))
	}
	out := page.TillPage{
		Heading: c.l.T("entry.list"), Back: c.base() + "/desk", Text: c.l.T("entry.list_text"),
		Lists: []page.TillList{list},
	}
	for _, o := range down[:min(len(down), 3)] {
		out.Warnings = append(out.Warnings, c.l.T("entry.outage", o.System, outagePeriod(c, o)))
	}
	out.Links = slices.DeleteFunc([]page.Link{
		{URL: pages.Before, Label: c.l.T("entry.before")}, {URL: pages.After, Label: c.l.T("entry.after")},
	}, func(l page.Link) bool { return l.URL == "" })
	return c.show(out)
}

func (h *entryPages) cells(c *call, a directory.Account, l registry.Line, down []outage.Outage) []page.TillCell {
	r, rg := l.Row, h.registry
	p, _ := rg.Catalogue.Procedure(r.Procedure, r.ProcVersion)
	accepted := time.UnixMilli(r.Accepted)
	code := page.TillCell{Text: ledger.LineCode(*r), URL: c.base() + "/desk/dossiers/" + r.Chain.String()}
	if h.drafts.MayDraft(a, p) {
		code.URL += "/" + act.Of(act.Registered).Name
	}
	since, due := page.TillCell{Text: c.l.Time(accepted)}, page.TillCell{Text: c.l.T("entry.approved")}
	if i := slices.IndexFunc(down, func(o outage.Outage) bool { return waitedIn(l, o) }); i >= 0 {
		since.Small = c.l.T("entry.in_outage", down[i].System)
	}
	if at := time.Unix(r.Due, 0); !l.Approved && r.Due > 0 {
		due = page.TillCell{Text: c.l.Time(at), Small: c.l.Left(at, c.now())}
	} else if !l.Approved {
		due.Text = orDash("")
	}
	system := rg.Routes.ResultKinds(directory.DateOf(accepted)).Of(r.Procedure).System
	return []page.TillCell{
		code, {Text: r.Applicant}, {Text: cmp.Or(c.in(p.Name), r.Procedure), Small: c.in(system.Name)}, since, due,
	}
}
