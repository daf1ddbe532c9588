package web

import (
	"motcua/node/act"
	"motcua/node/page"
)

// mountScanning mounts the digitising of papers, and the viewer beside the pages of a dossier.
func mountScanning(h *host, atDesk *deskFeature) {
	o := h.office
	scans := &scanPages{
		acts: &o.Acts, dossierPages: atDesk.dossiers, gate: h.gate, holdings: &o.Holdings, repeats: h.repeats,
		trays: &o.Trays,
	}
	viewer := &viewerPages{desk: &o.Desk, dossierPages: atDesk.dossiers, viewer: &o.Viewer}
	h.portal("GET /phone/{$}", phoneFinished)
	h.portal("GET /phone/{token}", scans.linked(phonePage))
	h.portal("POST /phone/{token}", scans.linked(phoneDo))
	h.desk("GET /desk/dossiers/{chain}/scan", scans.scan)
	h.desk("POST /desk/dossiers/{chain}/scan", scans.scanDo)
	h.desk("GET /desk/dossiers/{chain}/scan/{page}", scans.trayPicture)
	h.desk("GET /desk/dossiers/{chain}/strike/{scan}", scans.strike)
	h.desk("POST /desk/dossiers/{chain}/strike/{scan}", scans.strikeDo)
	h.desk("GET /desk/view/{chain}", viewer.show)
	h.desk("GET /desk/view/{chain}/{blob}", viewer.picture)
	h.desk("GET /desk/view/{chain}/{blob}/whole", viewer.whole)

	atDesk.slots.submission.add(func(c *call, s dossierSlot[page.Submission]) error {
		linkSlots(c, s.dossier, s.page.Slots)
		viewPapers(c, s.dossier)
		return nil
	})
	atDesk.slots.dossier.add(func(c *call, s dossierSlot[page.DeskDossier]) error {
		s.page.Scan = actURL(c, s.dossier, act.Scanned)
		linkSlots(c, s.dossier, s.page.Slots)
		linkViewer(c, s.dossier, s.page.Results)
		viewPapers(c, s.dossier)
		return nil
	})
	atDesk.slots.act.add(func(c *call, s actSlot) error {
		if s.act.entry.Group != act.Fee {
			viewPapers(c, s.act.shown)
		}
		return nil
	})
}
