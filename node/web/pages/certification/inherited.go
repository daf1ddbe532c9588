package certification

import (
	"cmp"
	"net/url"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/result/certification"
	"motcua/node/store/custody"
	"motcua/node/store/numbering"
	"motcua/node/web/present"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// inBooks serves a page from the books that its address asks for: the office's own, or with ?office= inherited ones.
func (p *pages) inBooks(serve func(*pages, *site.Request, directory.Account) error) site.DeskHandler {
	return func(c *site.Request, a directory.Account) (err error) {
		chosen := *p
		if chosen.books, err = p.books.Of(directory.OfficeCode(c.Param("office"))); err != nil {
			return err
		}
		return serve(&chosen, c, a)
	}
}

// withOffice makes an address lead to the books of a closed office. It leaves it as it is for "".
func withOffice(address string, office directory.OfficeCode) string {
	switch {
	case office == "":
		return address
	case strings.Contains(address, "?"):
		return address + "&office=" + url.QueryEscape(string(office))
	}
	return address + "?office=" + url.QueryEscape(string(office))
}

// link is the address of a path in the books that are shown.
func (p *pages) link(c *site.Request, path string) string {
	return withOffice(c.Base()+path, p.books.From())
}

// officeName names an office, and this one for "".
func (p *pages) officeName(c *site.Request, office directory.OfficeCode, on directory.Date) string {
	return c.In(p.books.Ref(string(cmp.Or(office, c.Here)), on).Name)
}

// titled adds to a title whose the books are, where they are inherited.
func (p *pages) titled(c *site.Request, title string) string {
	if p.books.From() == "" {
		return title
	}
	return title + " – " + p.officeName(c, p.books.From(), c.Date())
}

// officeViews choose whose books an address shows. An office that has inherited none has no choice.
func (p *pages) officeViews(c *site.Request, address string) (out []ui.View, _ error) {
	former, err := p.books.Inherited()
	if len(former) == 0 {
		return nil, err
	}
	for _, office := range slices.Insert(former, 0, "") {
		out = append(out, ui.View{
			URL: withOffice(address, office), Label: p.officeName(c, office, c.Date()), Here: office == p.books.From(),
		})
	}
	return out, err
}

// arriving has a sentence while the books that are shown are not whole.
func (p *pages) arriving(l i18n.Lang) ([]string, error) {
	if whole, err := numbering.IsWhole(p.books.Env, p.books.From()); err != nil || whole {
		return nil, err
	}
	return []string{l.T("certify.arriving")}, nil
}

// numbersOf shows the numbers of a dossier. Those in books that are not here lead nowhere.
func (p *pages) numbersOf(c *site.Request, held certification.Case) (out []ui.Group) {
	l := c.Lang
	for _, e := range held.Entries {
		rows := present.FilledRows(l,
			"certify.paper", e.Paper+", "+countWords(l, e),
			"certify.signer", nameAndTitle(e.Signer)+" ("+stateOf(l, e).Label+")",
			"certify.remark", strings.Join(remarks(l, p.books.Numbered(e)), "; "))
		if e.From != "" {
			rows = append(rows, ui.Row{Label: l.T("certify.book_of"), Value: p.officeName(c, e.From, e.Day())})
		}
		out = append(out, ui.Group{
			Title: l.T("certify.entry", p.books.NumberOf(e)), Rows: rows,
			Change: withOffice(entryURL(c, e.Ref), e.From),
		})
	}
	for _, n := range held.Elsewhere {
		keeper := custody.Of(p.books.Env, n.Office).Keeper()
		out = append(out, ui.Group{Title: l.T("certify.entry", n.Number), Rows: ui.Rows(l,
			"certify.book_of", p.officeName(c, n.Office, n.Day),
			"certify.kept_by", p.officeName(c, keeper, c.Date()))})
	}
	return out
}
