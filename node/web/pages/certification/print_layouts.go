package certification

import (
	"cmp"
	"net/http"
	"net/url"
	"slices"

	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/dossier/certentry"
	"motcua/node/result/certification"
	"motcua/node/result/certification/certprint"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// lengthOf names the field that has the layout of a kind.
func lengthOf(k certentry.Kind) string {
	if k == certentry.Copy {
		return "short"
	}
	return "long"
}

// ofEachLength are a kind with a short formula and one with a long one.
func ofEachLength() []certentry.Kind { return []certentry.Kind{certentry.Copy, certentry.Signature} }

func layoutField(l i18n.Lang, k certentry.Kind, usual certification.Layouts, in url.Values) ui.Field {
	f := ui.Field{Name: lengthOf(k), Label: l.T("certify.formulas." + lengthOf(k)), Kind: ui.RadioField}
	if k != certentry.Copy {
		f.Hint = l.T("certify.long_hint")
	}
	chosen := cmp.Or(in.Get(f.Name), string(usual.Of(k)))
	for _, layout := range certprint.Layouts() {
		f.Options = append(f.Options, ui.Option{
			Value: string(layout), Label: l.T("certify.layout." + string(layout)), Chosen: string(layout) == chosen,
		})
	}
	return f
}

// printChoices are the fields of a single print.
func printChoices(l i18n.Lang, entries []certentry.Entry, usual certification.Layouts, in url.Values) ui.Ask {
	out := ui.Ask{Heading: l.T("certify.print_other"), Button: l.T("certify.print"), Help: l.T("certify.actual_size")}
	for _, k := range ofEachLength() {
		if slices.ContainsFunc(entries, func(e certentry.Entry) bool { return lengthOf(e.Kind) == lengthOf(k) }) {
			out.Fields = append(out.Fields, layoutField(l, k, usual, in))
		}
	}
	if len(out.Fields) > 1 { // they may be for two printers
		for i, f := range out.Fields {
			skip := ui.Option{Value: "none", Label: l.T("certify.layout.none"), Chosen: in.Get(f.Name) == "none"}
			out.Fields[i].Options = append(f.Options, skip)
		}
	}
	for _, name := range []string{"top", "used", "each"} {
		out.Fields = append(out.Fields, ui.Field{
			Name: name, Label: l.T("certify.choice." + name), Hint: l.T("certify.choice." + name + "_hint"),
			Kind: ui.NumberField, Value: site.Typed(in, name), Width: "s", Auto: "off",
		})
	}
	return out
}

// namedIn is the part of an address that says what is printed.
func namedIn(c *site.Request) url.Values {
	q := c.R.URL.Query()
	return url.Values{"dossier": q["dossier"], "entry": q["entry"], "office": q["office"]}
}

func showChoices(c *site.Request, entries []certentry.Entry, usual certification.Layouts, faults []ui.Problem) error {
	out := printChoices(c.Lang, entries, usual, c.R.URL.Query())
	out.Text = entries[0].Names()
	out.Action = c.Base() + choosePath + "?" + namedIn(c).Encode()
	out.Back = withOffice(entryURL(c, entries[0].Ref), entries[0].From)
	return c.AskForm(out, faults)
}

// chooseLayout asks how a single print is laid out, and leads to it.
func (p *pages) chooseLayout(c *site.Request, a directory.Account) error {
	if c.R.Method == http.MethodPost {
		in, err := c.Post()
		if err != nil {
			return err
		}
		q := namedIn(c)
		for _, name := range []string{"short", "long", "top", "used", "each"} {
			if typed := site.Typed(in, name); typed != "" {
				q.Set(name, typed)
			}
		}
		return c.Redirect(printPath + "?" + q.Encode())
	}
	entries, errEntries := p.printable(c, a)
	settings, err := p.books.Settings()
	if err = cmp.Or(errEntries, err); err != nil || len(entries) == 0 {
		return cmp.Or(err, nothingToPrint(c))
	}
	return showChoices(c, entries, settings.Layouts, nil)
}

// layoutsSection tells the office's usual layouts.
func layoutsSection(l i18n.Lang, s certification.Settings, link func(string) string) ui.BoardSection {
	out := ui.BoardSection{Title: l.T("certify.layouts")}
	for _, k := range ofEachLength() {
		out.Rows = append(out.Rows, ui.Row{
			Label: l.T("certify.formulas." + lengthOf(k)), Value: l.T("certify.layout." + string(s.Layouts.Of(k))),
		})
	}
	if change := link("/layouts"); change != "" {
		out.Links = []ui.Link{{URL: change, Label: l.T("certify.change_layouts")}}
	}
	return out
}

// usualLayouts asks for the office's usual layouts.
func (p *pages) usualLayouts(c *site.Request, a directory.Account) error {
	s, err := p.books.Settings()
	if err != nil || !p.books.Rights.Leads(a) {
		return cmp.Or(err, certification.ErrDenied)
	}
	form := func(in url.Values) ui.Ask {
		out := ui.Ask{
			Heading: c.Lang.T("certify.layouts"), Button: c.Lang.T("certify.save"), Help: c.Lang.T("certify.actual_size"),
		}
		for _, k := range ofEachLength() {
			out.Fields = append(out.Fields, layoutField(c.Lang, k, s.Layouts, in))
		}
		return out
	}
	return site.Submit(c, settingsPath, "short", form, func(in url.Values) ([]ui.Problem, error) {
		return nil, p.books.SetLayouts(c.R.Context(), a, certification.Layouts{
			Short: certprint.Layout(in.Get("short")), Long: certprint.Layout(in.Get("long")),
		})
	})
}
