package correction

import (
	"cmp"
	"context"
	"slices"

	"motcua/directory"
	"motcua/node/casework/counter"
	"motcua/node/casework/query"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/dossier/overview"
	"motcua/node/web/pages/desk"
	"motcua/node/web/present"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// inErrorPages end a dossier that was received for the wrong person, and lead to the counter.
type inErrorPages struct{ reception *counter.Reception }

func (p inErrorPages) mount(atDesk *desk.Feature) {
	atDesk.Acts.Handle(action.EndedInError, desk.ActHandler{
		Lead: func(x *desk.ActRequest, key string) string {
			return x.Lang.T(key) + present.StopsElsewhere(x.Request, x.Dossier)
		},
		Do: func(ctx context.Context, x *desk.ActRequest, token string) error {
			return p.reception.EndInError(ctx, x.Actor, x.Dossier.Chain, x.Input.Reason, token)
		},
		Next: func(x *desk.ActRequest) string {
			return cmp.Or(p.counterPath(x.Actor, x.Dossier), desk.DossierPath(x.Dossier))
		},
	})
	atDesk.Slots.Dossier.Add(p.offerCounter)
}

// counterPath opens the counter for the right person. It is "" where the officer cannot receive that person.
func (p inErrorPages) counterPath(a directory.Account, v query.Dossier) string {
	if _, err := p.reception.InError(a, v.Chain); err != nil {
		return ""
	}
	return "/desk/counter?after=" + v.Chain.String()
}

// offerCounter leads there again, until the right person's dossier is received.
func (p inErrorPages) offerCounter(c *site.Request, s desk.DossierSlot[desk.DeskDossier]) error {
	isInError := func(e overview.Event) bool { return e.Cause == dossier.WrongPerson }
	if !slices.ContainsFunc(s.Dossier.History, isInError) {
		return nil
	}

	if path := p.counterPath(s.Actor, s.Dossier); path != "" {
		s.Page.Acts = append(s.Page.Acts, ui.Act{Label: c.Lang.T("in_error.receive"), URL: c.Base() + path, Main: true})
	}
	return nil
}
