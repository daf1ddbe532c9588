package web

import (
	"net/url"
	"slices"
	"strings"

	"motcua/node/page"
	"motcua/node/sheet"
)

// backField is the hidden field of a page that was reached from the check of a draft, by "?back=check".
const backField = "_back"

// fromCheck tells whether a page of a draft returns to its check.
func fromCheck(c *call) bool {
	return c.r.URL.Query().Get("back") == "check" || c.r.PostForm.Has(backField) || c.parts.values.Has(backField)
}

// cameFrom is the page of this site that led here, if its address begins with one of some prefixes; else "".
func cameFrom(c *call, prefixes ...string) string {
	u, err := url.Parse(c.r.Referer())
	for _, p := range prefixes {
		if err == nil && strings.HasPrefix(u.RequestURI(), c.base()+p) {
			return c.next(u.RequestURI())
		}
	}
	return ""
}

// contacts say how some offices are reached, each once. A closed one has none.
func (lk *lookup) contacts(c *call, offices ...sheet.Ref) (out []page.Office) {
	for _, ref := range offices {
		o, _ := lk.offices.Office(ref.Code)
		named := slices.ContainsFunc(out, func(x page.Office) bool { return x.Code == string(o.Code) })
		if !named && o.Valid.Contains(c.date()) && o.Phone+o.Address.VI != "" {
			out = append(out, page.Office{
				Code: string(o.Code), Name: c.in(o.NameOn(c.date())), Phone: o.Phone, Address: c.in(o.Address),
			})
		}
	}
	return out
}
