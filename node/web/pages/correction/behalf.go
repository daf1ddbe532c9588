package correction

import (
	"cmp"

	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/casework/correction"
	"motcua/node/casework/dualcontrol"
	"motcua/node/casework/query"
	"motcua/node/dossier"
	"motcua/node/web/site"
)

// correct stores a correction. Another payee needs a confirmation, and so do other contacts of a guest, for the
// one-time code goes there. Earlier contacts are told of any change of either.
func (h *correctionPages) correct(
	c *site.Request, a directory.Account, v query.Dossier, e correction.Edit, token string,
) error {
	store := func() error { return h.corrections.Correct(c.R.Context(), a, v.Chain, e, token) }
	action := h.behalf.Service.ActionOf(dualcontrol.Correction{
		Procedure: v.Procedure, Was: e.Was, Now: e.Now, Earlier: v.Corrections, Changed: v.ChangedFrom != "",
	})
	action.Detail = i18n.Address(cmp.Or(v.Code, v.Alias), action.Detail)
	switch {
	case action.Kind == "", !dossier.IsSamePerson(e.Was.Applicant, e.Now.Applicant): // nobody is asked in vain
		return store()
	case action.Kind == dualcontrol.ChangePayee || v.Applicant.Account.IsGuest():
		return h.behalf.Do(c, a, action, store)
	}
	return h.behalf.Service.DoAlone(c.R.Context(), a, action, store)
}
