package correction

import (
	"net/url"

	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/casework/counter"
	"motcua/node/casework/query"
	"motcua/node/dossier/action"
	"motcua/node/web/pages/desk"
	"motcua/node/web/pages/portal"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// changePages offer the change of a procedure, and lead from the wrong dossier to the right one. The form is the
// counter's.
type changePages struct {
	portal    *query.Portal
	reception *counter.Reception
}

// offer is the address of the form, "" where the officer cannot change the procedure.
func (p changePages) offer(c *site.Request, a directory.Account, v query.Dossier) string {
	if v.IsChild || v.Accepted.IsZero() || v.Status.Ended() {
		return ""
	}
	if _, err := p.reception.Changeable(a, v.Chain); err != nil {
		return ""
	}
	return c.Base() + "/desk/counter?change=" + v.Chain.String()
}

func (p changePages) atDesk(c *site.Request, s desk.DossierSlot[desk.DeskDossier]) error {
	if at := p.offer(c, s.Actor, s.Dossier); at != "" {
		s.Page.Acts = append(s.Page.Acts, ui.Act{Label: c.Lang.T("change.title"), URL: at, Rare: true})
	}
	s.Page.News = append(s.Page.News, changeNews(c.Lang, s.Dossier)...)

	if code := s.Dossier.Summary().ChangedTo(); code != "" {
		s.Page.Acts = []ui.Act{
			{Label: c.Lang.T("change.open", code), URL: c.Base() + "/desk/find?q=" + url.QueryEscape(code), Main: true},
		}
	}
	return nil
}

func (p changePages) beforeStop(c *site.Request, s desk.ActSlot) error {
	if k := s.Act.Entry.Kind; k != action.Stopped && k != action.Discontinued {
		return nil
	}
	if at := p.offer(c, s.Act.Actor, s.Act.Dossier); at != "" {
		s.Page.Before = append(s.Page.Before, ui.Link{URL: at, Label: c.Lang.T("change.instead")})
	}
	return nil
}

func (p changePages) atPortal(c *site.Request, s portal.DossierSlot) error {
	s.Page.News = append(s.Page.News, changeNews(c.Lang, s.Dossier)...)
	code := s.Dossier.Summary().ChangedTo()
	if code == "" {
		return nil
	}

	if s.Who.ID.IsGuest() { // a guest opens a dossier by its submission code
		if right, err := p.portal.MyDossier(c.R.Context(), s.Who, code); err == nil {
			code = right.Alias
		}
	}
	s.Page.Main = c.Link("/dossiers/"+code, "change.open", code)
	return nil
}

func trackedChange(c *site.Request, s portal.TrackedSlot) error {
	if code := s.Track.Summary().ChangedTo(); code != "" {
		s.Page.Do = c.Link("/track?code="+url.QueryEscape(code), "change.open", code)
	}
	return nil
}

func changeNews(l i18n.Lang, v query.Dossier) []string {
	if v.ChangedFrom == "" {
		return nil
	}
	return []string{l.T("change.from", v.ChangedFrom)}
}
