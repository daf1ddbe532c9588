// Package about is the portal's pages about itself: help, privacy, accessibility, the list of offices, and the
// sitemaps for people and for search engines.
package about

import (
	"motcua/node/web/pages/catalogue"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

type pages struct {
	host      *site.Host
	catalogue *catalogue.ProcedurePages
}

// Mount mounts the pages, sitemap.xml and robots.txt.
func Mount(h *site.Host, inSearch *catalogue.Feature) {
	p := &pages{host: h, catalogue: inSearch.Pages}
	h.Shared("/help", show(help))
	h.Shared("/privacy", show(privacy))
	h.Shared("/accessibility", show(accessibility))
	h.Shared("/offices", show(p.offices))
	h.Shared("/sitemap", show(p.sitemap))
	h.ProgramRoutes().HandleFunc("GET /sitemap.xml", p.sitemapXML)
	h.ProgramRoutes().HandleFunc("GET /robots.txt", robots)
}

func show(page func(*site.Request) ui.Page) site.Handler {
	return func(c *site.Request) error { return c.Show(page(c)) }
}
