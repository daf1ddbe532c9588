package web

import (
	"cmp"
	"net/url"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/directory/fold"
	"motcua/node/blob"
	"motcua/node/docx"
	"motcua/node/form"
	"motcua/node/page"
	"motcua/node/proposal"
)

// templatePages keep the office's templates of results.
type templatePages struct {
	templates  *proposal.Templates
	made       *madeFiles
	procedures interface {
		Procedures(directory.Date) []directory.Procedure
	}
}

// chosen is the procedure of the address, zero for none. Of one that was withdrawn it has the code alone.
func (h *templatePages) chosen(c *call) directory.Procedure {
	code := c.r.URL.Query().Get("procedure")
	p, _ := h.templates.Catalogue.Current(code, c.date())
	p.Code, p.Name.VI = code, cmp.Or(p.Name.VI, code, c.l.T("template.general"))
	return p
}

func templateQuery(procedure string) string { return "?procedure=" + url.QueryEscape(procedure) }

func (h *templatePages) list(c *call, a directory.Account) error { return h.show(c, a, nil) }

func (h *templatePages) show(c *call, a directory.Account, faults []page.Problem) error {
	all, err := h.templates.List()
	if err != nil {
		return err
	}
	p, at := h.chosen(c), c.base()+templatesPath
	choose := page.Field{Name: "procedure", Label: c.l.T("col.procedure"), Kind: page.SelectField, Optional: true}
	names := map[string]string{"": c.l.T("template.general")}
	for _, x := range h.procedures.Procedures(c.date()) {
		names[x.Code] = c.in(x.Name) + " (" + x.Code + ")"
		choose.Options = append(choose.Options,
			page.Option{Value: x.Code, Label: names[x.Code], Chosen: x.Code == p.Code})
	}
	fold.Sort(choose.Options, func(o page.Option) string { return o.Label })
	out := page.TillPage{
		Form: page.Form{Once: newOnce(), Problems: faults}, Heading: c.l.T("template.title"),
		Text: c.l.T("template.how"), Query: []page.Field{choose},
		Buttons: []page.Link{{URL: at + "/file" + templateQuery(p.Code), Label: c.l.T("template.get")}},
		Lists:   []page.TillList{templateList(c, all, names), h.fieldList(c, p)},
	}
	if r := h.templates.Routes.Register(p, c.date()); r.Step != "" {
		out.Warnings = append(out.Warnings, c.l.T("origin.no_imitation", r.Name))
	}
	fields := []page.Field{{Name: "file", Label: c.l.T("template.file"), Kind: page.FileField}}
	if slices.ContainsFunc(all, func(t proposal.Template) bool { return t.Procedure == p.Code }) {
		fields = slices.Insert(fields, 0,
			page.Field{Name: "remove", Label: c.l.T("template.remove"), Kind: page.CheckField})
	}
	if h.templates.MayChange(a, p) {
		out.Ask = &page.TillForm{
			Title: c.in(p.Name), Action: at + templateQuery(p.Code), Button: c.l.T("template.put"),
			Fields: page.Beside(fields, faults),
		}
	}
	return c.show(out)
}

func templateList(c *call, all []proposal.Template, names map[string]string) page.TillList {
	out := page.TillList{
		Title: c.l.T("template.own"), Empty: c.l.T("template.none"),
		Heads: []string{c.l.T("col.procedure"), c.l.T("template.file")},
	}
	for _, t := range all {
		name := page.TillCell{Text: cmp.Or(names[t.Procedure], t.Procedure)}
		if t.Fault != "" {
			name.Small = c.l.T("docx." + string(t.Fault))
		}
		out.Rows = append(out.Rows, []page.TillCell{name, {
			Text: t.File.Name, URL: c.base() + templatesPath + templateQuery(t.Procedure), Small: handWords(c.l, t.By),
		}})
	}
	return out
}

func (h *templatePages) fieldList(c *call, p directory.Procedure) page.TillList {
	out := page.TillList{
		Title: c.l.T("template.fields"), Heads: []string{c.l.T("template.gives"), c.l.T("template.type")},
		Notes: []string{c.l.T("template.fields_how")},
	}
	for _, f := range h.templates.Fields(p) {
		label := cmp.Or(c.in(f.Label), c.l.T("template.field."+strings.ReplaceAll(docx.Key(f.Name), " ", "_")))
		out.Rows = append(out.Rows, []page.TillCell{{Text: label}, {Text: "{{" + f.Name + "}}"}})
	}
	return out
}

func (h *templatePages) put(c *call, a directory.Account) error {
	v, file, err := c.upload()
	if err != nil {
		return err
	}
	p := h.chosen(c)
	switch {
	case file == nil && !v.Has("remove"):
		err = form.Wrong("file", "template.need_file")
	case file != nil && p.Code != "" && p.Version == 0:
		err = errNotFound
	default:
		err = h.templates.Put(c.r.Context(), a, p, file)
	}
	c.drain()
	switch faults, err := proposalFault(c, err); {
	case err != nil:
		return err
	case faults != nil:
		return h.show(c, a, faults)
	}
	return c.seeDone(templatesPath+templateQuery(p.Code), "template")
}

func (h *templatePages) file(c *call, _ directory.Account) error {
	b, err := h.templates.For(c.r.Context(), h.chosen(c).Code)
	if err != nil {
		return err
	}
	return h.made.send(c, "mau-ket-qua.docx", blob.DOCX, b)
}
