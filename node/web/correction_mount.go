package web

import (
	"motcua/node/act"
	"motcua/node/page"
)

// mountCorrection mounts the correction of a dossier's details, and says on its pages what was corrected.
func mountCorrection(h *host, atPortal *portalFeature, atDesk *deskFeature) {
	p := &correctionPages{corrections: &h.office.Corrections, dossiers: atDesk.dossiers}
	h.desk("GET POST /desk/dossiers/{chain}/rectify", p.rectify)

	atPortal.slots.dossier.add(func(c *call, s myDossierSlot) error {
		s.page.News = append(s.page.News, correctionNews(c, s.dossier)...)
		return nil
	})
	atDesk.slots.submission.add(func(c *call, s dossierSlot[page.Submission]) error {
		if at := actURL(c, s.dossier, act.Rectified); at != "" {
			s.page.Acts = append(s.page.Acts, page.Act{Label: c.l.T("act.rectify"), URL: at})
		}
		if isEmpty(s.dossier) {
			s.page.Warnings = append(s.page.Warnings, c.l.T("rectify.empty"))
		}
		return nil
	})
	atDesk.slots.dossier.add(func(c *call, s dossierSlot[page.DeskDossier]) error {
		warnings, err := p.detailWarnings(c, s.dossier)
		s.page.News, s.page.Rectify = append(s.page.News, warnings...), actURL(c, s.dossier, act.Rectified)
		return err
	})
}
