package printing

import (
	"motcua/node/base/i18n"
	"motcua/node/web/pages/desk"
	"motcua/node/web/site"
)

// find adds to the desk's search the confirmations of payments and refunds, by their number.
func (h *letterPages) find(c *site.Request, s desk.SearchSlot) error {
	all, err := h.press.FindMoneyLetters(c.R.Context(), s.Actor, s.Words)
	for _, f := range all {
		link := DeskPrint(c, f.Row.Chain, f.Letter.Kind, f.Letter.N)
		s.AddDossier(c, f.Row, i18n.Address(link.Label, c.Lang.Date(f.Letter.At)), link.A4)
	}
	return err
}
