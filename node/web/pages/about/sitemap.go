package about

import (
	"encoding/xml"
	"fmt"
	"net/http"
	"strings"

	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// Sitemap lists the portal's pages for people.
type Sitemap struct{ Sections []Section }

// Section is a heading with its links.
type Section struct {
	Title string
	Links []ui.Link
}

func (Sitemap) PageFile() string             { return "about-sitemap" }
func (Sitemap) PageTitle(l i18n.Lang) string { return l.T("sitemap.title") }

// fixedPages are the pages that do not come from the catalogue.
func fixedPages(l i18n.Lang) []Section {
	link := func(path, key string) ui.Link { return ui.Link{URL: "/" + string(l) + path, Label: l.T(key)} }
	return []Section{
		{l.T("nav.services"), []ui.Link{
			link("/", "sitemap.home"), link("/search", "search.title"), link("/business", "business.title"),
			link("/appointments", "booking.title"),
		}},
		{l.T("sitemap.yours"), []ui.Link{
			link("/track", "nav.track"), link("/dossiers", "nav.mine"),
			link("/open/file", "open.file"), link("/copies", "ecopy.pickup"), link("/receipts", "bl.lookup"),
			link("/results", "wallet.title"), link("/mandates", "mandate.title"), link("/account", "account.title"),
		}},
		{l.T("sitemap.check"), []ui.Link{
			link("/complaints", "complaint.title"), link("/rate", "search.topic.rate"),
			link("/verify/sheet", "stamp.check"), link("/verify", "evidence.link"),
			link("/figures", "public.title"), link("/figures/check", "public.check"),
			link("/figures/ready", "public.ready"), link("/figures/apologies", "public.apologies"),
		}},
		{l.T("sitemap.about"), []ui.Link{
			link("/help", "help.title"), link("/offices", "about.offices"), link("/privacy", "privacy.title"),
			link("/accessibility", "access.title"),
		}},
	}
}

func (p *pages) sitemap(c *site.Request) ui.Page {
	events, topics := Section{Title: c.Lang.T("guide.events")}, Section{Title: c.Lang.T("home.topics")}
	for _, e := range p.catalogue.Events(c) {
		events.Links = append(events.Links, ui.Link{URL: c.Base() + "/life/" + e.ID, Label: e.Name})
	}
	for _, t := range p.catalogue.Topics(c) {
		topics.Links = append(topics.Links, ui.Link{URL: c.Base() + "/topics/" + t.ID, Label: t.Name})
	}
	return Sitemap{append(fixedPages(c.Lang), events, topics)}
}

// sitemapXML lists the pages that a search engine may read (sitemaps.org 0.9).
func (p *pages) sitemapXML(w http.ResponseWriter, r *http.Request) {
	type location struct {
		Address string `xml:"loc"`
	}
	var set struct {
		XMLName xml.Name   `xml:"http://www.sitemaps.org/schemas/sitemap/0.9 urlset"`
		All     []location `xml:"url"`
	}
	paths := []string{"/", "/business", "/help", "/offices", "/privacy", "/accessibility", "/sitemap", "/track"}
	paths = append(paths, "/figures")
	paths = append(paths, p.catalogue.Paths(directory.DateOf(p.host.Office.Now()))...)
	for _, l := range i18n.Langs() {
		for _, path := range paths {
			set.All = append(set.All, location{originOf(r) + "/" + string(l) + path})
		}
	}
	w.Header().Set("Content-Type", "application/xml; charset=utf-8")
	fmt.Fprint(w, xml.Header)
	xml.NewEncoder(w).Encode(set)
}

// robots keeps search engines from what is personal, and from the endless addresses of searches and questionnaires.
func robots(w http.ResponseWriter, r *http.Request) {
	w.Header().Set("Content-Type", "text/plain; charset=utf-8")
	fmt.Fprint(w, "User-agent: *\nDisallow: /api/\n")
	const closed = "desk account sign-in drafts dossiers submissions papers mandates complaints/ hall phone search? " +
		"procedures/*/ life/*/ figures/ready figures/apologies"
	for _, l := range i18n.Langs() {
		for path := range strings.FieldsSeq(closed) {
			fmt.Fprintf(w, "Disallow: /%s/%s\n", l, path)
		}
	}
	fmt.Fprintf(w, "\nSitemap: %s/sitemap.xml\n", originOf(r))
}

// originOf is the address under which this server was asked. A sitemap may name no other.
func originOf(r *http.Request) string {
	if r.TLS != nil {
		return "https://" + r.Host
	}
	return "http://" + r.Host
}
