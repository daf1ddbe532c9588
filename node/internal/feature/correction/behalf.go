package correction

import (
	"cmp"

	"motcua/directory"
	"motcua/node/internal/casework/rectify"
	"motcua/node/internal/records/behalf"
	"motcua/node/internal/site"
	"motcua/node/people"
	"motcua/node/text"
	"motcua/node/view"
)

// correct stores a correction. Another payee needs a confirmation, and so do other contacts of a guest, for those
// open the dossier. Earlier contacts are told of any change of either.
func (h *correctionPages) correct(
	c *site.Request, a directory.Account, v view.Dossier, e rectify.Edit, token string,
) error {
	store := func() error { return h.corrections.Correct(c.R.Context(), a, v.Chain, e, token) }
	was, now := e.Was.Applicant, e.Now.Applicant
	action := behalf.Action{
		Kind: behalf.ChangeContact, Name: was.Name, Identity: was.Identity,
		Known:  people.Contact{Phone: was.Phone, Email: was.Email},
		Detail: text.Address(cmp.Or(v.Code, v.Alias), now.Phone, now.Email),
	}
	if f, err := h.corrections.FormOf(v.Procedure); err == nil && f != nil {
		payee := behalf.Payee(f, e.Now.Answers)
		isFirstEntry := len(f.Values(e.Was.Answers)) == 0 // of a form on paper, which is ordinary intake
		if !isFirstEntry && payee != "" && payee != behalf.Payee(f, e.Was.Answers) {
			action.Kind = behalf.ChangePayee
			action.Detail = text.Address(action.Detail, payee)
			return h.behalf.Do(c, a, action, store)
		}
	}
	if was.Phone == now.Phone && was.Email == now.Email {
		return store()
	}
	if v.Applicant.Account.IsGuest() {
		return h.behalf.Do(c, a, action, store)
	}
	if err := store(); err != nil {
		return err
	}
	return h.behalf.Service.Note(c.R.Context(), a, action)
}
