// Package selfcheck shows the head of an office the last self-audit, and runs it again.
package selfcheck

import (
	"motcua/node/internal/feature/desk"
	"motcua/node/internal/records/dossieraudit"
	"motcua/node/internal/site"
)

const path = "/desk/audit"

// Mount mounts the page, and its line on the first page.
func Mount(h *site.Host, atDesk *desk.Feature) {
	o := h.Office
	p := &auditPages{
		auditor:  o.SelfAudit(),
		dossiers: dossieraudit.Checks{Ledger: &o.Ledger, Team: &o.Team, Giver: &o.Giver},
		rights:   &o.Rights,
		running:  make(chan struct{}, 1),
	}
	h.Desk("GET "+path, p.show)
	h.Desk("POST "+path, p.run(p.auditAgain))
	h.Desk("POST "+path+"/rebuild", p.run(p.rebuild))
	h.Menu.Add(site.Entry{
		Group: site.MenuLead, Rank: 65, Label: "selfcheck.title", Path: path, Icon: "check",
		About: "selfcheck.about", For: o.Rights.Leads,
	})
	atDesk.Slots.Today.Add(p.addLine)
}
