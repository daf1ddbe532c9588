package payment

import (
	"net/url"
	"strings"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/payment"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// chosenBooks are those of the office that the address names, the own as a rule.
func chosenBooks(c *site.Request, tl *payment.Service) payment.Books {
	return tl.Books(directory.OfficeCode(c.Param("office")))
}

// inBooks keeps the choice of the office in an address.
func inBooks(c *site.Request, address string) string {
	office := c.Param("office")
	if office == "" {
		return address
	}
	if strings.Contains(address, "?") {
		return address + "&office=" + url.QueryEscape(office)
	}
	return address + "?office=" + url.QueryEscape(office)
}

func linksInBooks(c *site.Request, links []ui.Link) []ui.Link {
	for i := range links {
		links[i].URL = inBooks(c, links[i].URL)
	}
	return links
}

// showInBooks shows a page whose form is for the chosen books.
func showInBooks(c *site.Request, page ui.TillPage, faults []ui.Problem) error {
	if page.Ask != nil {
		page.Ask.Action = inBooks(c, c.R.URL.EscapedPath())
	}
	return site.ShowTill(c, page, faults)
}

// ownBooksOnly refuses a form that is sent for inherited books. It would change the own record of that name.
func ownBooksOnly(
	tl *payment.Service, next site.DeskHandler,
) site.DeskHandler {
	return func(c *site.Request, a directory.Account) error {
		if !chosenBooks(c, tl).AreOwn() {
			return site.ErrNotFound
		}
		return next(c, a)
	}
}

func officeName(c *site.Request, tl *payment.Service, office directory.OfficeCode) string {
	return c.In(tl.Ref(string(office), c.Date()).Name)
}

// keeperWords say who keeps the books of a former office.
func keeperWords(c *site.Request, tl *payment.Service, b payment.Books) string {
	return c.Lang.T("takings.kept_by", officeName(c, tl, b.Office()), officeName(c, tl, b.Keeper()))
}

// officeChoice returns the field that chooses the office, if any was taken over, and what to know of the chosen one.
func officeChoice(c *site.Request, tl *payment.Service) (fields []ui.Field, notes []string, _ error) {
	chosen := chosenBooks(c, tl)
	former, err := tl.Former()
	if err != nil {
		return nil, nil, err
	}
	options := []ui.Option{{Value: string(c.Here), Label: officeName(c, tl, c.Here), Chosen: chosen.AreOwn()}}
	for _, b := range former {
		name := officeName(c, tl, b.Office())
		options = append(options, ui.Option{Value: string(b.Office()), Label: name, Chosen: b == chosen})
	}
	if len(former) > 0 {
		fields = []ui.Field{{Name: "office", Label: c.Lang.T("takings.office"), Kind: ui.SelectField, Options: options}}
	}
	switch {
	case chosen.AreOwn():
		return fields, nil, nil
	case chosen.Keeper() == chosen.Office():
		return nil, nil, site.ErrNotFound
	}
	notes = []string{keeperWords(c, tl, chosen)}
	if !chosen.AreHere() {
		return fields, notes, nil
	}
	whole, err := chosen.AreWhole()
	if !whole {
		notes = append(notes, c.Lang.T("takings.arriving"))
	}
	return fields, notes, err
}

// booksPage is dayPage with the choice of the office.
func booksPage(
	c *site.Request, tl *payment.Service, title string, in url.Values,
) (ui.TillPage, directory.Date, error) {
	out, day := dayPage(c, title, in)
	fields, notes, err := officeChoice(c, tl)
	out.Query = append(out.Query, fields...)
	out.Warnings = notes
	return out, day, err
}

// dossierURL is "" for a dossier that is destroyed, or is at another successor.
func dossierURL(c *site.Request, tl *payment.Service, chain digest.Digest) string {
	if !tl.HasDossier(chain) {
		return ""
	}
	return c.DeskURL(chain)
}

func link(l i18n.Lang, key, address string) ui.Link { return ui.Link{URL: address, Label: l.T(key)} }
