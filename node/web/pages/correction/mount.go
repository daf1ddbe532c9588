// Package correction is the pages of corrections of the details of a dossier: a name, an answer, the procedure.
package correction

import (
	"net/url"

	"motcua/node/casework/query"
	"motcua/node/dossier/action"
	"motcua/node/web/pages/account"
	"motcua/node/web/pages/desk"
	"motcua/node/web/pages/portal"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// Feature is what later features use of corrections.
type Feature struct{ Form site.Slot[FormSlot] }

// FormSlot is what a filler gets of the form of a correction.
type FormSlot struct {
	Dossier query.Dossier
	Typed   url.Values
	Fields  []*ui.Field
	Filling *ui.Filling // stands above the fields, if the filler gives it a note
}

// Mount mounts the correction of a dossier's details, and says on its pages what was corrected.
func Mount(h *site.Host, accounts *account.Feature, atPortal *portal.Feature, atDesk *desk.Feature) *Feature {
	f := new(Feature)
	p := &correctionPages{
		behalf: accounts.Behalf, corrections: &h.Office.Corrections, dossiers: atDesk.Dossiers, slot: &f.Form,
	}
	h.Desk("GET POST /desk/dossiers/{chain}/rectify", p.rectify)

	atPortal.Slots.Dossier.Add(func(c *site.Request, s portal.DossierSlot) error {
		s.Page.News = append(s.Page.News, correctionNews(c, s.Dossier)...)
		return nil
	})
	atDesk.Slots.Dossier.Add(func(c *site.Request, s desk.DossierSlot[desk.DeskDossier]) error {
		warnings, err := p.detailWarnings(c, s.Dossier)
		s.Page.News, s.Page.Rectify = append(s.Page.News, warnings...), desk.ActURL(c, s.Dossier, action.Rectified)
		return err
	})

	changes := changePages{portal: &h.Office.Portal, reception: &h.Office.Reception}
	atDesk.Slots.Dossier.Add(changes.atDesk)
	atDesk.Slots.Act.Add(changes.beforeStop)
	atPortal.Slots.Dossier.Add(changes.atPortal)
	atPortal.Slots.Tracked.Add(trackedChange)

	inErrorPages{&h.Office.Reception}.mount(atDesk)
	return f
}
