// Package statistics is the pages of transparency: the published figures of the province and its offices, the results
// that are ready, open data, and the check of how one's own dossier was counted. Nobody signs in, and no page waits
// for another office. Package publish has the data.
package statistics

import (
	"net/url"

	"motcua/node/dossier"
	"motcua/node/dossier/status"
	"motcua/node/web/pages/catalogue"
	"motcua/node/web/pages/portal"
	"motcua/node/web/pages/verification"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// Mount mounts the pages.
func Mount(h *site.Host, catalogue *catalogue.Feature, applicants *portal.Feature, sheets *verification.Feature) {
	o := h.Office
	figures := &figurePages{lookup: h.Lookup, service: &o.Public, share: catalogue.Pages.Share}
	times := &timesTaken{figures: &o.Figures}
	checks := &checkPages{
		auth: h.Auth, limiter: h.Limiter, service: &o.Public, sheets: sheets, checker: &o.Checker,
		prover: &o.Prover,
	}
	h.Shared("/figures", figures.province)
	h.Shared("/figures/months/{month}", figures.province)
	h.Shared("/figures/months/{month}/offices", figures.ranking)
	h.Shared("/figures/offices/{office}", figures.office)
	h.Shared("/figures/offices/{office}/{month}", figures.office)
	h.Portal("GET /figures/files/{office}/{month}", figures.file)
	h.Portal("GET /figures/data.csv", figures.csv)
	h.Portal("GET /figures/data.json", figures.json)
	h.Shared("/figures/ready", figures.ready)
	h.Shared("/figures/apologies", figures.apologies)
	h.Portal("GET /figures/check", checks.ask)
	h.Portal("POST /figures/check", checks.byPaper)
	h.Portal("POST /figures/check/code", checks.byCode)
	h.Portal("GET /dossiers/{code}/counted", h.Auth.Applicant(checks.mine))

	catalogue.Slots.Home.Add(figures.onHome)
	catalogue.Slots.Procedure.Add(times.onProcedure)
	applicants.Slots.Dossier.Add(func(c *site.Request, s portal.DossierSlot) error {
		if s.Dossier.Summary().Phase == status.InError {
			return nil
		}
		offerCheck(c, &s.Page.Additions, s.Page.Code, "/dossiers/"+url.PathEscape(s.Page.Code)+"/counted")
		return nil
	})
	applicants.Slots.Tracked.Add(func(c *site.Request, s portal.TrackedSlot) error {
		if s.Track.Summary().Phase == status.InError {
			return nil
		}
		offerCheck(c, &s.Page.Additions, s.Track.Code, "/figures/check?code="+url.QueryEscape(s.Track.Code)+"#by-code")
		return nil
	})
}

// offerCheck leads from an accepted dossier to how it was counted.
func offerCheck(c *site.Request, to *portal.Additions, code, path string) {
	if _, err := dossier.ParseCode(code); err == nil {
		to.Parts = append(to.Parts, portal.Part{
			ID: "counted", Title: c.Lang.T("public.in_figures"), Lines: []string{c.Lang.T("public.in_figures_text")},
			Links: []ui.Link{c.Link(path, "public.check_do")},
		})
	}
}
