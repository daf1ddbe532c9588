package present

import (
	"motcua/directory/catalogue/tariff"
	"motcua/node/web/site"
)

// BasisWords is the legal basis of a listed rate. An office's own names the office.
func BasisWords(c *site.Request, l tariff.Line) string {
	if !l.Own {
		return l.Rate.Basis
	}
	return c.Lang.T("own_rate.at_office", c.Lookup.OfficeName(c, c.Here)) + "; " + l.Rate.Basis
}
