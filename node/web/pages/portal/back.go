package portal

import (
	"fmt"

	"motcua/crypto/digest"
	"motcua/node/casework/query"
	"motcua/node/store/env"
	"motcua/node/web/site"
)

// backField is the hidden field of a page that was reached from the check of a draft, by "?back=check".
const backField = "_back"

// fromCheck tells whether a page of a draft returns to its check.
func fromCheck(c *site.Request) bool {
	return c.Param("back") == "check" || c.R.PostForm.Has(backField) || c.Parts.Values.Has(backField)
}

// checkedMark names all that the check of a draft shows. The applicant's details are not part of the draft.
func checkedMark(who env.Citizen, d query.Draft) string {
	return digest.Of(fmt.Appendln(nil, d.Mark, who.Name, who.Identity, who.Phone, who.Email, who.Address)).Short()
}

// sentElsewhere answers the check of a draft that another page has sent, perhaps with other answers.
func (dp *draftPages) sentElsewhere(c *site.Request, who env.Citizen) (answered bool, _ error) {
	code, reply, sent, err := dp.drafts.Submitted(who, c.R.PathValue("id"))
	if err != nil || !sent {
		return false, err
	}
	if reply {
		return true, c.RedirectDone("/dossiers/"+code, "sent_before")
	}

	if err := dp.auth.Guests.AddDossier(c.R.Context(), c.Visit, who, code); err != nil {
		return false, err
	}
	return true, c.RedirectDone("/submissions/"+code, "sent_before")
}
