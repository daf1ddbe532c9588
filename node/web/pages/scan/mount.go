// Package scan is the pages of digitising: scanning papers at the desk or by phone, and the viewer beside a
// dossier.
package scan

import (
	"motcua/node/dossier/action"
	"motcua/node/web/pages/desk"
	"motcua/node/web/site"
)

// Mount mounts the digitising of papers, and the viewer beside the pages of a dossier.
func Mount(h *site.Host, atDesk *desk.Feature) *Feature {
	o := h.Office
	scans := &scanPages{
		acts: &o.Acts, dossierPages: atDesk.Dossiers, auth: h.Auth, holdings: &o.Holdings, repeats: h.Repeats,
		trays: &o.Trays, issuer: &o.Issuer,
	}
	viewer := &viewerPages{desk: &o.Desk, dossierPages: atDesk.Dossiers, viewer: &o.Viewer, slots: &scans.slots}
	h.Portal("GET /phone/{$}", phoneFinished)
	h.Portal("GET /phone/{token}", scans.linked(phonePage))
	h.Portal("POST /phone/{token}", scans.linked(phoneDo))
	h.Desk("GET /desk/dossiers/{chain}/scan", scans.scan)
	h.Desk("POST /desk/dossiers/{chain}/scan", scans.scanDo)
	h.Desk("GET /desk/dossiers/{chain}/scan/{page}", scans.trayPicture)
	h.Desk("GET /desk/dossiers/{chain}/strike/{scan}", scans.strike)
	h.Desk("POST /desk/dossiers/{chain}/strike/{scan}", scans.strikeDo)
	h.Desk("GET /desk/view/{chain}", viewer.show)
	h.Desk("GET /desk/view/{chain}/{blob}", viewer.picture)
	h.Desk("GET /desk/view/{chain}/{blob}/whole", viewer.whole)

	atDesk.Slots.Dossier.Add(func(c *site.Request, s desk.DossierSlot[desk.DeskDossier]) error {
		s.Page.Scan = desk.ActURL(c, s.Dossier, action.Scanned)
		linkSlots(c, s.Dossier, s.Page.Slots)
		linkViewer(c, s.Dossier, s.Page.Results)
		viewPapers(c, s.Dossier)
		return nil
	})
	return &Feature{&scans.slots, scans}
}
