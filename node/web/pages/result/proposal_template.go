package result

import (
	"cmp"
	"net/url"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/directory/normalize"
	"motcua/node/document/docx"
	"motcua/node/dossier/form"
	"motcua/node/result/approval"
	"motcua/node/store/blob"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// templatePages keep the office's templates of results.
type templatePages struct {
	templates *approval.Templates
	made      *site.Downloads
}

// chosen is the procedure of the address, zero for none. Of one that was withdrawn it has the code alone.
func (h *templatePages) chosen(c *site.Request) directory.Procedure {
	code := c.Param("procedure")
	p, _ := h.templates.Catalogue.Current(code, c.Date())
	p.Code, p.Name.VI = code, cmp.Or(p.Name.VI, code, c.Lang.T("template.general"))
	return p
}

func templateQuery(procedure string) string { return "?procedure=" + url.QueryEscape(procedure) }

func (h *templatePages) list(c *site.Request, a directory.Account) error { return h.show(c, a, nil) }

// show shows the templates, and why a request has failed if it has.
func (h *templatePages) show(c *site.Request, a directory.Account, failure error) error {
	faults, err := proposalFault(c, failure)
	if err != nil {
		return err
	}
	all, err := h.templates.List()
	if err != nil {
		return err
	}
	p, at := h.chosen(c), c.Base()+TemplatesPath
	choose := ui.Field{Name: "procedure", Label: c.Lang.T("col.procedure"), Kind: ui.SelectField, Optional: true}
	names := map[string]string{"": c.Lang.T("template.general")}
	for _, x := range c.Lookup.Procedures.Procedures(c.Date()) {
		names[x.Code] = c.Short(x) + " (" + x.Code + ")"
		ui.Offer(&choose, x.Code, names[x.Code], p.Code)
	}
	normalize.Sort(choose.Options, func(o ui.Option) string { return o.Label })
	out := ui.TillPage{
		Form: site.NewForm(faults...), Heading: c.Lang.T("template.title"),
		Text: c.Lang.T("template.how"), Query: []ui.Field{choose},
		Buttons: []ui.Link{{URL: at + "/file" + templateQuery(p.Code), Label: c.Lang.T("template.get")}},
		Lists:   []ui.TillList{templateList(c, all, names), h.fieldList(c, p)},
	}
	if r := h.templates.Routes.Register(p, c.Date()); r.Step != "" {
		out.Warnings = append(out.Warnings, c.Lang.T("origin.no_imitation", r.Name))
	}
	fields := []ui.Field{{Name: "file", Label: c.Lang.T("template.file"), Kind: ui.FileField}}
	if slices.ContainsFunc(all, func(t approval.Template) bool { return t.Procedure == p.Code }) {
		fields = slices.Insert(fields, 0,
			ui.Field{Name: "remove", Label: c.Lang.T("template.remove"), Kind: ui.CheckField})
	}
	if h.templates.MayChange(a, p) {
		out.Ask = &ui.TillForm{
			Title: c.Short(p), Action: at + templateQuery(p.Code), Button: c.Lang.T("template.put"),
			Fields: ui.Beside(fields, faults),
		}
	}
	return c.Show(out)
}

func templateList(c *site.Request, all []approval.Template, names map[string]string) ui.TillList {
	out := ui.TillList{
		Title: c.Lang.T("template.own"), Empty: c.Lang.T("template.none"),
		Heads: ui.Heads(c.Lang, "col.procedure", "template.file"),
	}
	for _, t := range all {
		name := ui.Cell{Text: cmp.Or(names[t.Procedure], t.Procedure)}
		if t.Fault != "" {
			name.Small = c.Lang.T("docx." + string(t.Fault))
		}
		out.Rows = append(out.Rows, []ui.Cell{name, {
			Text: t.File.Name, URL: c.Base() + TemplatesPath + templateQuery(t.Procedure), Small: handWords(c.Lang, t.By),
		}})
	}
	return out
}

func (h *templatePages) fieldList(c *site.Request, p directory.Procedure) ui.TillList {
	out := ui.TillList{
		Title: c.Lang.T("template.fields"), Heads: ui.Heads(c.Lang, "template.gives", "template.type"),
		Notes: []string{c.Lang.T("template.fields_how")}, Searched: true,
	}
	for _, f := range h.templates.Fields(p) {
		label := cmp.Or(c.In(f.Label), c.Lang.T("template.field."+strings.ReplaceAll(docx.Key(f.Name), " ", "_")))
		out.Rows = append(out.Rows, []ui.Cell{{Text: label}, {Text: "{{" + f.Name + "}}"}})
	}
	return out
}

func (h *templatePages) put(c *site.Request, a directory.Account) error {
	v, file, err := c.Upload()
	if err != nil {
		return err
	}
	p := h.chosen(c)
	switch {
	case file == nil && !v.Has("remove"):
		err = form.Wrong("file", "template.need_file")
	case file != nil && p.Code != "" && p.Version == 0:
		err = site.ErrNotFound
	default:
		err = h.templates.Put(c.R.Context(), a, p, file)
	}
	c.Drain()
	if err != nil {
		return h.show(c, a, err)
	}
	return c.RedirectDone(TemplatesPath+templateQuery(p.Code), "template")
}

func (h *templatePages) file(c *site.Request, a directory.Account) error {
	b, err := h.templates.For(c.R.Context(), h.chosen(c).Code)
	if err != nil {
		return h.show(c, a, err)
	}
	return h.made.Send(c, "mau-ket-qua.docx", blob.DOCX, b)
}
