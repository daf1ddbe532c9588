package printing

import (
	"bytes"

	"motcua/directory"
	"motcua/directory/catalogue"
	"motcua/node/base/cache"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// blankLinks caches the link to each procedure's blank form. Making one compiles the form, and visitors read more
// procedures than package form keeps compiled.
type blankLinks struct {
	byAddress cache.Map[string, *blankLink] // the address names language and procedure
}

type blankLink struct {
	schema []byte
	link   *ui.Print
}

// of returns the link for the form that p has, nil for the general form. The caller must not change it.
func (b *blankLinks) of(c *site.Request, p directory.Procedure) *ui.Print {
	path := "/procedures/" + p.Code + "/print"
	if last, ok := cache.Load(&b.byAddress, c.Base()+path); ok && bytes.Equal(last.schema, p.Form) {
		return last.link
	}
	var link *ui.Print
	if catalogue.HasOwnForm(p) {
		link = OfferForm(c, c.Lang.T("formprint.blank"), path, p, nil)
	}
	cache.Store(&b.byAddress, c.Base()+path, &blankLink{p.Form, link})
	return link
}
