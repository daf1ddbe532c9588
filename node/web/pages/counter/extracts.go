package counter

import (
	"slices"
	"strconv"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/dossier"
	"motcua/node/web/pages/catalogue"
	"motcua/node/web/pages/desk"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// offerCopies adds the button that charges those copies to the page of a dossier.
func (h *counterPages) offerCopies(c *site.Request, s desk.DossierSlot[desk.DeskDossier]) error {
	v := s.Dossier
	n := catalogue.CopiesWanted(v.Answers)
	if n == 0 || v.Code == "" || v.Outcome == dossier.Rejected || v.Summary().Phase.WithoutResult() {
		return nil
	}
	p, listed := h.reception.Catalogue.Current(catalogue.ExtractCopies, c.Date())
	servedHere := listed && dossier.AtOnce(p) && h.reception.OfficeFor(p) == c.Here
	if servedHere && slices.Contains(h.roles(s.Actor), directory.DeskOfficer) {
		s.Page.Acts = append(s.Page.Acts, ui.Act{
			Label: c.Lang.T("copies.charge", n),
			URL:   c.Base() + "/desk/counter/copies?procedure=" + catalogue.ExtractCopies + "&for=" + v.Chain.String(),
		})
	}
	return nil
}

// fillFromDossier fills in the first line for the dossier that the address names.
func (f *copiesForm) fillFromDossier() error {
	id := f.Call.Param("for")
	if id == "" || f.Posts {
		return nil
	}
	chain, err := digest.Parse(id)
	if err != nil {
		return site.ErrNotFound
	}
	v, err := f.desk.Dossier(f.Call.R.Context(), f.actor, chain)
	if err != nil {
		return err
	}
	f.prefilled = true
	line := LinePrefix(0)
	f.Values.Set(line+"identity", v.Applicant.Identity)
	f.Values.Set("was-"+line+"identity", v.Applicant.Identity)
	f.Values.Set(line+"name", v.Applicant.Name)
	f.Values.Set(line+"copies", strconv.Itoa(catalogue.CopiesWanted(v.Answers)))
	f.Values.Set(line+"paper", i18n.VI.T("copies.of_dossier", v.Code))
	return nil
}
