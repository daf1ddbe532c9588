package catalogue

import (
	"slices"

	"motcua/directory"
	"motcua/directory/catalogue/law"
	"motcua/node/web/site"
)

func indexActs(annex []byte) *law.Index { return law.Parse(annex).Index() }

// basisEnded is one sentence about an act of a procedure's basis that has wholly ended, "" if none has. Of several it
// names the latest whose end is confirmed.
func (h *ProcedurePages) basisEnded(c *site.Request, p directory.Procedure) string {
	all, words := h.acts.On(c.Date()).Ended(p.LegalBasis, c.Date()), ""
	for _, e := range slices.Backward(all) {
		name, day := e.Name(string(c.Lang)), c.Lang.Day(e.From)
		if !e.Unconfirmed {
			return c.Lang.T("procedure.basis_ended", name, day)
		} else if words == "" {
			words = c.Lang.T("procedure.basis_may_have_ended", name, day)
		}
	}
	return words
}
