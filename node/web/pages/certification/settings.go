package certification

import (
	"errors"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"motcua/directory"
	"motcua/node/dossier/certentry"
	"motcua/node/result/certification"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// settings lists who signs, and the office's translators.
func (p *pages) settings(c *site.Request, a directory.Account) error {
	leads := p.books.Rights.Leads(a)
	if !leads && !p.books.MayRead(a) {
		return certification.ErrDenied
	}
	s, errSettings := p.books.Settings()
	staff, err := p.books.Colleagues()
	if err = errors.Join(errSettings, err); err != nil {
		return err
	}
	link := func(path string) string {
		if leads {
			return c.Base() + settingsPath + path
		}
		return ""
	}
	return c.Show(ui.Board{
		Heading: c.Lang.T("certify.settings"), Back: c.Base() + booksPath,
		Sections: []ui.BoardSection{
			p.signersSection(c, s, staff, link), translatorsSection(c, s, link), layoutsSection(c.Lang, s, link),
		},
	})
}

func (p *pages) signersSection(
	c *site.Request, s certification.Settings, staff []directory.Account, link func(string) string,
) ui.BoardSection {
	l := c.Lang
	out := ui.BoardSection{
		Title: l.T("certify.signers"), Text: l.T("certify.signers_text"),
		Heads: ui.Heads(l, "register.name", "certify.signer_title", "certify.may_sign", "certify.basis"),
	}
	for _, x := range staff {
		var books []string
		for _, book := range certentry.Books() {
			if p.books.MaySignIn(x, book) {
				books = append(books, l.T("certify.book."+string(book)))
			}
		}
		own := s.Signer(x.ID)
		title := ui.Cell{Text: p.books.TitleOf(x.ID)}
		if title.Text == "" && len(books) > 0 {
			title = ui.Cell{Text: l.T("certify.no_title"), Late: true}
		}
		out.Lines = append(out.Lines, ui.TableRow{Cells: []ui.Cell{
			{Text: x.Name, URL: link("/signers/" + url.PathEscape(string(x.ID)))}, title,
			{Text: strings.Join(books, ", ")}, {Text: own.Basis},
		}})
	}
	return out
}

func languagesOf(t certification.Translator) string { return strings.Join(t.Languages, ", ") }

func translatorsSection(c *site.Request, s certification.Settings, link func(string) string) ui.BoardSection {
	l := c.Lang
	out := ui.BoardSection{
		Title: l.T("certify.translators"), Empty: l.T("certify.no_translators"),
		Heads: ui.Heads(l, "register.name", "certify.languages", "certify.basis"),
	}
	for i, t := range s.Translators {
		out.Lines = append(out.Lines, ui.TableRow{Cells: []ui.Cell{
			{Text: t.Name, URL: link("/translator?n=" + strconv.Itoa(i+1))}, {Text: languagesOf(t)}, {Text: t.Basis},
		}})
	}
	if add := link("/translator"); add != "" {
		out.Links = []ui.Link{{URL: add, Label: l.T("certify.add_translator")}}
	}
	return out
}

func textField(c *site.Request, in url.Values, name, label, hint string) ui.Field {
	f := ui.Field{Name: name, Label: c.Lang.T(label), Kind: ui.TextField, Value: site.Typed(in, name), Auto: "off"}
	if hint != "" {
		f.Hint = c.Lang.T(hint)
	}
	return f
}

// signer asks for the title of a member of staff, and the books for which that person is authorised.
func (p *pages) signer(c *site.Request, a directory.Account) error {
	s, errSettings := p.books.Settings()
	staff, err := p.books.Colleagues()
	id := directory.AccountID(c.R.PathValue("account"))
	i := slices.IndexFunc(staff, func(x directory.Account) bool { return x.ID == id })
	switch err = errors.Join(errSettings, err); {
	case err != nil:
		return err
	case !p.books.Rights.Leads(a):
		return certification.ErrDenied
	case i < 0:
		return site.ErrNotFound
	}
	form := func(in url.Values) ui.Ask {
		if own := s.Signer(id); in == nil {
			in = url.Values{"title": {p.books.TitleOf(id)}, "basis": {own.Basis}}
			for _, book := range own.Books {
				in.Add("books", string(book))
			}
		}
		return signerForm(c, staff[i].Name, in)
	}
	return site.Submit(c, settingsPath, "basis", form, func(in url.Values) ([]ui.Problem, error) {
		unticked := func(b certentry.Book) bool { return !slices.Contains(in["books"], string(b)) }
		return nil, p.books.SetSigner(c.R.Context(), a, certification.Signer{
			Account: id, Title: site.Typed(in, "title"), Basis: site.Typed(in, "basis"),
			Books: slices.DeleteFunc(certentry.Books(), unticked),
		})
	})
}

func signerForm(c *site.Request, name string, in url.Values) ui.Ask {
	books := ui.Field{
		Name: "books", Label: c.Lang.T("certify.authorised"), Hint: c.Lang.T("certify.authorised_hint"), Kind: ui.TicksField,
	}
	for _, book := range certentry.Books() {
		books.Options = append(books.Options, ui.Option{
			Value: string(book), Label: c.Lang.T("certify.book." + string(book)),
			Chosen: slices.Contains(in["books"], string(book)),
		})
	}
	return ui.Ask{Heading: name, Button: c.Lang.T("certify.save"), Fields: []ui.Field{
		textField(c, in, "title", "certify.signer_title", "holder.role_how"), books,
		textField(c, in, "basis", "certify.basis", "certify.basis_hint"),
	}}
}

// translator adds, changes or removes a translator. The address names one by the place in the list, not by number.
func (p *pages) translator(c *site.Request, a directory.Account) error {
	s, err := p.books.Settings()
	if err != nil {
		return err
	}
	if !p.books.Rights.Leads(a) {
		return certification.ErrDenied
	}
	form := func(in url.Values) ui.Ask {
		if n, _ := strconv.Atoi(c.Param("n")); in == nil && n >= 1 && n <= len(s.Translators) {
			t := s.Translators[n-1]
			in = url.Values{"name": {t.Name}, "identity": {t.Identity}, "languages": {languagesOf(t)}, "basis": {t.Basis}}
		}
		_, listed := s.Translator(site.Typed(in, "identity"))
		return translatorForm(c, in, listed)
	}
	return site.Submit(c, settingsPath, "", form, func(in url.Values) ([]ui.Problem, error) {
		card, fault := site.TypedCard(in.Get("identity"))
		if fault != "" {
			return site.FaultIf(true, "identity", c.Lang.T(fault)), nil
		}
		if in.Get("remove") != "" {
			return nil, p.books.RemoveTranslator(c.R.Context(), a, card.Identity)
		}
		t := certification.Translator{Name: site.Typed(in, "name"), Identity: card.Identity, Basis: site.Typed(in, "basis")}
		for language := range strings.FieldsFuncSeq(site.Typed(in, "languages"), isSeparator) {
			if name := certentry.LanguageName(language); name != "" {
				t.Languages = append(t.Languages, name)
			}
		}
		return nil, p.books.SetTranslator(c.R.Context(), a, t)
	})
}

func isSeparator(r rune) bool { return r == ',' || r == ';' || r == '/' }

func translatorForm(c *site.Request, in url.Values, listed bool) ui.Ask {
	out := ui.Ask{Heading: c.Lang.T("certify.translator"), Button: c.Lang.T("certify.save"), Fields: []ui.Field{
		textField(c, in, "name", "register.name", ""), textField(c, in, "identity", "copies.identity", ""),
		textField(c, in, "languages", "certify.languages", "certify.languages_hint"),
		textField(c, in, "basis", "certify.basis", "certify.translator_basis"),
	}}
	if listed {
		out.Fields = append(out.Fields, ui.Field{Name: "remove", Label: c.Lang.T("certify.remove"), Kind: ui.CheckField})
	}
	return out
}
