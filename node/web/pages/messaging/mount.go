// Package messaging is the pages of the messages in a dossier: the applicant's thread, and the desk's list and tab.
package messaging

import (
	"motcua/node/web/pages/desk"
	"motcua/node/web/pages/portal"
	"motcua/node/web/site"
)

// Mount mounts both sides of a thread, and puts it on the pages of its dossier.
func Mount(h *site.Host, atPortal *portal.Feature, atDesk *desk.Feature) {
	service := &h.Office.Messages

	applicant := &portalPages{messages: service, auth: h.Auth}
	h.Portal("GET POST /dossiers/{code}/messages", h.Auth.Applicant(applicant.thread))
	atPortal.Slots.Dossier.Add(applicant.onDossier)
	atPortal.Slots.Needs.Add(applicant.needs)

	staff := &deskPages{messages: service, dossiers: atDesk.Dossiers}
	h.Desk("GET "+listPath, staff.list)
	h.Desk("GET POST /desk/dossiers/{chain}/messages", staff.thread)
	h.Desk("POST /desk/dossiers/{chain}/messages/settle", staff.settle)
	atDesk.Slots.Dossier.Add(staff.onDossier)
	h.Menu.Add(site.Entry{
		Group: site.MenuWork, Rank: 30, Label: "messages.title", About: "messages.list_lead", Path: listPath,
		Icon: "message", Count: staff.count,
	})
}
