// Package offer is the pages of proactive services: who is due, the offer and its answer, the list of residents, and
// the head's figures. Package offer does the work, and checks the rights.
package offer

import (
	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/casework/offer"
	"motcua/node/casework/offer/residents"
	"motcua/node/web/pages/account"
	"motcua/node/web/pages/portal"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// The paths of the pages.
const (
	listPath      = "/desk/offers"
	lettersPath   = listPath + "/letters/"
	residentsPath = listPath + "/residents"
	figuresPath   = listPath + "/figures"
	silencePath   = listPath + "/silence"
	offerPath     = "/offer"
)

func address(l i18n.Lang, path string) string { return "/" + string(l) + path }

// Mount mounts the desk's pages and the person's.
func Mount(h *site.Host, accounts *account.Feature, atPortal *portal.Feature) {
	service := &h.Office.Outreach
	mountDesk(h, deskPages{service, accounts.Behalf, new(site.Previews[residents.List]), residentsImporter()})

	p := &portalPages{service, h.Auth, accounts.Behalf.Service}
	h.Portal("GET POST "+offerPath, p.offer)
	h.Portal("GET POST "+offerPath+"/{code}", p.offer)
	atPortal.Slots.OtherCode.Add(p.tracked)
	atPortal.Slots.Needs.Add(p.needs)
}

type deskPages struct {
	offers   *offer.Service
	behalf   *account.BehalfPages
	previews *site.Previews[residents.List]
	importer *site.Importer
}

func mountDesk(h *site.Host, p deskPages) {
	service := p.offers
	h.Desk("GET POST "+listPath, p.list)
	h.Desk("GET POST "+listPath+"/{id}", p.oneCase)
	h.Desk("GET "+lettersPath+"{batch}", p.letters)
	h.Desk("GET POST "+residentsPath, p.residents)
	h.Desk("POST "+previewPath, p.upload)
	h.Desk("GET POST "+previewPath+"/{id}", p.preview)
	h.Desk("GET "+residentsPath+"/blank", p.blank)
	h.Desk("GET POST "+residentsPath+"/remove", p.remove)
	h.Desk("GET POST "+silencePath, p.silence)
	h.Desk("GET "+figuresPath, p.figures)
	h.Menu.Add(site.Entry{
		Group: site.MenuWork, Rank: 80, Label: "offers.title", About: "offers.about", Path: listPath, Icon: "send",
		For: service.MayWork,
		Count: func(_ *site.Request, a directory.Account) (ui.Count, error) {
			return ui.Count{N: service.DueCount(a)}, nil
		},
	})
	h.Menu.Add(site.Entry{
		Group: site.MenuLead, Rank: 57, Label: "offers.figures", About: "offers.figures_about", Path: figuresPath,
		Icon: "chart", For: service.Rights.Leads,
		Used: func(a directory.Account) bool {
			list, _, err := service.HeldList(a)
			return err == nil && list.Day != ""
		},
	})
}
