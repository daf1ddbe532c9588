package present

import (
	"motcua/directory"
	"motcua/directory/tariff"
	"motcua/node/internal/site"
	"motcua/node/text"
)

// FeeUnit says what a fee is counted by, "" for one that is not counted.
func FeeUnit(l text.Lang, f directory.Fee) string {
	switch t, counted := tariff.Of(f); {
	case t.ByPage:
		return l.T("fee.each_page")
	case counted:
		return l.T("fee.each_copy")
	}
	return ""
}

// BasisWords is the legal basis of a listed rate. An office's own names the office.
func BasisWords(c *site.Request, l tariff.Line) string {
	if !l.Own {
		return l.Rate.Basis
	}
	return c.Lang.T("own_rate.at_office", c.Lookup.OfficeName(c, c.Here)) + "; " + l.Rate.Basis
}
