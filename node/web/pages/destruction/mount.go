// Package destruction is the pages of records disposal: what has reached the end of its retention, the lists for
// destruction with their approvals and certificates, the orders that hold records, and a dossier's term.
package destruction

import (
	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/records/destruction"
	"motcua/node/store/retention"
	"motcua/node/web/pages/desk"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// The paths of the pages.
const (
	duePath     = "/desk/records"
	listsPath   = duePath + "/lists"
	ordersPath  = duePath + "/holds"
	classesPath = duePath + "/classes"
)

type pages struct {
	*destruction.Service
	downloads *site.Downloads
}

// Mount mounts the pages.
func Mount(h *site.Host, atDesk *desk.Feature) {
	p := &pages{h.Office.Disposal, h.Downloads}
	h.Desk("GET POST "+duePath, p.due)
	h.Desk("GET "+classesPath, p.classes)
	h.Desk("GET "+listsPath, p.lists)
	h.Desk("GET "+listsPath+"/{number}", p.onList(p.list))
	h.Desk("GET "+listsPath+"/{number}/parts/{part}", p.onList(p.part))
	h.Desk("GET "+listsPath+"/{number}/sheet", p.onList(p.sheet))
	h.Desk("GET "+listsPath+"/{number}/certificate", p.onList(p.certificate))
	h.Desk("GET POST "+listsPath+"/{number}/approve", site.Reauthenticated(p.onList(p.approve)))
	h.Desk("GET POST "+listsPath+"/{number}/call-off", p.onList(p.callOff))
	h.Desk("GET POST "+listsPath+"/{number}/take-out", p.onList(p.takeOut))
	h.Desk("GET "+ordersPath, p.orders)
	h.Desk("GET POST "+ordersPath+"/new", p.hold)
	h.Desk("GET POST "+ordersPath+"/{id}/lift", p.lift)
	atDesk.Slots.Dossier.Add(p.onDossier)
	h.Menu.Add(site.Entry{
		Group: site.MenuBooks, Rank: 90, Label: "records.title", About: "about.records", Path: listsPath,
		Also: []string{duePath}, Icon: "clock", For: p.MayKeep, Count: p.awaiting,
	})
}

func (p *pages) awaiting(_ *site.Request, a directory.Account) (ui.Count, error) {
	n, err := p.Awaiting(a)
	return ui.Count{N: n}, err
}

func (p *pages) schedule() retention.Schedule { return retention.On(p.Catalogue, p.Today()) }

func address(l i18n.Lang, path string) string { return "/" + string(l) + path }

func listPath(number string) string { return listsPath + "/" + number }

// views lead from one of the four main pages to the others.
func views(l i18n.Lang, here string) (out []ui.View) {
	for _, v := range [][2]string{
		{listsPath, "records.lists"}, {duePath, "records.due"}, {ordersPath, "records.orders"},
		{classesPath, "records.classes"},
	} {
		out = append(out, ui.View{URL: address(l, v[0]), Label: l.T(v[1]), Here: v[0] == here, N: -1})
	}
	return out
}

func count(l i18n.Lang, n int) string { return l.Number(int64(n)) }

// submit shows a small form, and does its act when it is posted. Then it leads to a page with a notice.
func submit(c *site.Request, ask ui.Ask, act func(typed func(string) string) error, next, done string) error {
	v, err := site.PostedForm(c)
	if err != nil {
		return err
	}
	var faults []ui.Problem
	if v != nil {
		if err = act(v.Get); err == nil {
			return c.RedirectDone(next, done)
		}
		if faults, err = site.FieldFaults(c, err); err != nil {
			return err
		}
		for i, f := range ask.Fields {
			ask.Fields[i].Value = site.Multiline(v, f.Name)
		}
	}
	return c.AskForm(ask, faults)
}
