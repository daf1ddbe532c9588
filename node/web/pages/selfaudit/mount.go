// Package selfaudit shows the head of an office the last self-audit, and runs it again.
package selfaudit

import (
	"motcua/node/records/selfaudit/dossieraudit"
	"motcua/node/web/pages/desk"
	"motcua/node/web/pages/oversight"
	"motcua/node/web/site"
)

const path = "/desk/audit"

// Mount mounts the page, and its line on the first pages.
func Mount(h *site.Host, atDesk *desk.Feature, leaders *oversight.Feature) {
	o := h.Office
	p := &auditPages{
		auditor:  o.SelfAudit(),
		dossiers: dossieraudit.Checks{Ledger: &o.Ledger, Team: &o.Team, Giver: &o.Giver},
		money:    o.Money,
		rights:   &o.Rights,
		long:     h.Services.Audits,
		running:  make(chan struct{}, 1),
	}
	h.Desk("GET "+path, p.show)
	h.Desk("POST "+path, p.run(p.auditAgain))
	h.Desk("POST "+path+"/rebuild", p.run(p.rebuild))
	h.Menu.Add(site.Entry{
		Group: site.MenuLead, Rank: 65, Label: "selfcheck.title", Path: path, Icon: "check",
		About: "selfcheck.about", For: o.Rights.Leads,
	})
	atDesk.Slots.Today.Add(func(c *site.Request, s desk.StaffSlot[desk.Today]) error {
		return p.addLine(c, s.Actor, &s.Page.Audit)
	})
	leaders.Lead.Add(func(c *site.Request, s desk.StaffSlot[oversight.Lead]) error {
		return p.addLine(c, s.Actor, &s.Page.Audit)
	})
}
