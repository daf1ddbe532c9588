package national

import (
	"cmp"
	"context"
	"errors"
	"net/url"
	"slices"
	"time"

	"motcua/directory"
	"motcua/directory/catalogue"
	"motcua/directory/catalogue/spreadsheet"
	"motcua/directory/input"
	"motcua/node/base/i18n"
	"motcua/node/integration/migrate"
	"motcua/node/integration/national/bridge"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

const (
	listsPath = ministriesPath + "/lists"
	// shownFindings bounds the rows that a preview names.
	shownFindings = 200
)

// listPages take the lists that other systems export.
type listPages struct {
	lists    bridge.Lists
	mover    *migrate.Mover
	importer *site.Importer
	previews site.Previews[readList]
}

// readList is a list that waits for its confirmation.
type readList struct {
	migrate.Report
	system string
	news   []bridge.Mirror
}

func mountLists(h *site.Host) {
	o := h.Office
	choices := func(l i18n.Lang, column string) []ui.Option {
		if column == "" {
			return site.Choices(l, "movein.column.", migrate.OfList.Answers("")...)
		}
		return site.Choices(l, "movein.status.", migrate.OfList.Answers(column)...)
	}
	p := &listPages{
		lists: bridge.Lists{Env: o.Env}, mover: &o.Mover,
		importer: &site.Importer{Kind: string(migrate.OfList), Path: listsPath, MaxBytes: migrate.MaxList, Choices: choices},
	}

	route := func(pattern string, do site.DeskHandler) {
		h.Desk(pattern, func(c *site.Request, a directory.Account) error {
			if !o.Mirrors.MayHand(a) && !o.IsHead(a) {
				c.Drain()
				return directory.Errorf("lists", directory.Denied, "lists are for the desk and the signatories")
			}
			return do(c, a)
		})
	}
	route("GET "+listsPath, func(c *site.Request, a directory.Account) error { return p.showForm(c, a, nil) })
	route("POST "+listsPath, p.upload)
	route("GET POST "+listsPath+"/preview/{id}", p.preview)
	route("POST "+listsPath+"/remove", p.remove)
}

// systemFields ask for a system that the mirror has, or for another. One system should have one name.
func systemFields(l i18n.Lang, known []string, v url.Values) []ui.Field {
	other := ui.Field{Name: "other", Label: l.T("listed.system"), Kind: ui.TextField, Value: v.Get("other"), Max: 80}
	if len(known) == 0 {
		return []ui.Field{other}
	}

	choice := ui.Field{Name: "system", Label: other.Label, Kind: ui.SelectField}
	for _, s := range known {
		choice.Options = append(choice.Options, ui.Option{Value: s, Label: s, Chosen: s == v.Get("system")})
	}
	other.Label, other.Optional = l.T("listed.other"), true
	return []ui.Field{choice, other}
}

func typedSystem(l i18n.Lang, v url.Values) (string, []ui.Problem) {
	system := input.Short(cmp.Or(site.Typed(v, "other"), v.Get("system")))
	return system, site.FaultIf(system == "", "other", l.T("listed.need_system"))
}

func (p *listPages) showForm(c *site.Request, a directory.Account, v url.Values, faults ...ui.Problem) error {
	known, err := p.lists.Systems()
	if err != nil {
		return err
	}

	l := c.Lang
	day := ui.DayField(l, "day", "listed.day", v.Get("day"))
	day.Optional, day.Hint = true, l.T("listed.day_hint")
	fields := append(systemFields(l, known, v), day,
		ui.Field{Name: "online", Label: l.T("listed.online"), Kind: ui.CheckField, Value: v.Get("online")},
		ui.Field{Name: site.FileControl, Label: l.T("listed.file"), Kind: ui.FileField})
	page := ui.Board{
		Form: site.NewForm(faults...), Heading: l.T("listed.title"), Back: c.Base() + ministriesPath,
		Sections: []ui.BoardSection{{
			Text: l.T("listed.text"), Action: c.Base() + listsPath, Button: l.T("import.preview_do"),
			Fields: ui.Beside(fields, faults),
		}},
	}

	if len(known) > 0 && p.lists.IsHead(a) {
		wrong := systemFields(l, known, nil)[0]
		wrong.Name = "wrong"
		page.Sections = append(page.Sections, ui.BoardSection{
			Title: l.T("listed.remove"), Text: l.T("listed.remove_text"), Button: l.T("listed.remove"),
			Action: c.Base() + listsPath + "/remove", Fields: []ui.Field{wrong},
		})
	}
	return c.Show(page)
}

func (p *listPages) upload(c *site.Request, a directory.Account) error {
	file, err := p.importer.File(c, a)
	if err != nil {
		return err
	}

	v := file.Typed
	system, faults := typedSystem(c.Lang, v)
	day, noDay := site.TypedDay(c.Lang, v, "day")
	wrongDay := site.Typed(v, "day") != "" && (noDay != nil || day > c.Date())
	faults = slices.Concat(faults, site.FaultIf(wrongDay, "day", c.Lang.T("listed.need_day")),
		site.FaultIf(len(file.Body) == 0, site.FileControl, c.Lang.T("listed.need_file")))
	if len(faults) > 0 {
		return p.showForm(c, a, v, faults...)
	}

	read := readList{system: system}
	list := migrate.List{System: system, Name: file.Name, File: file.Body, Day: day, Online: v.Get("online") != ""}
	err = p.importer.Read(c, a, file, func(m *catalogue.Meanings) (err error) {
		read.Report, read.news, err = p.mover.ReadList(list, m)
		return err
	})
	if refusal, ok := errors.AsType[*spreadsheet.Refusal](err); ok {
		return p.showForm(c, a, v, ui.Problem{Field: site.FileControl, Text: i18n.Upper(c.In(refusal.Why))})
	}
	if err != nil {
		return err
	}
	return c.Redirect(listsPath + "/preview/" + p.previews.Keep(c, a, file.Body, read))
}

// preview shows what was read. A post takes it.
func (p *listPages) preview(c *site.Request, a directory.Account) error {
	v, err := site.PostedForm(c)
	if err != nil {
		return err
	}
	read, ok := p.previews.Get(c, a)
	if !ok {
		return c.RedirectDone(listsPath, "preview_gone")
	}
	if v == nil {
		page := listPreview(c, read)
		page.Meanings = p.importer.Questions(c, a)
		return c.Show(page)
	}

	if err := p.lists.Take(context.WithoutCancel(c.R.Context()), read.news); err != nil {
		return err
	}
	c.Log.Info("list of dossiers imported", "account", a.ID, "rows", len(read.news))
	p.previews.Clear() // the others were compared with the mirror as it was
	p.importer.Forget()
	return c.RedirectDone(ministriesPath, "list_taken")
}

func listPreview(c *site.Request, read readList) ui.Board {
	l := c.Lang
	number := func(n int) string { return l.Number(int64(n)) }
	page := ui.Board{
		Form: site.NewForm(), Heading: l.T("import.preview"), Over: l.T("import.not_stored"),
		Back: c.Base() + listsPath, Alarm: read.Errors() > 0,
		Answer: l.T("listed.sum", read.system, number(read.Listed), number(read.Unchanged), number(read.Elsewhere)),
	}
	if page.Alarm {
		page.Answer = l.T("listed.unreadable")
	}

	// The step of questions names the columns that are not read.
	isAsked := func(f migrate.Finding) bool { return f.Code == "unread_column" }
	found := slices.DeleteFunc(slices.Clone(read.Findings), isAsked)
	remarks := ui.BoardSection{
		Title: l.T("listed.remarks", number(len(found))), Heads: ui.Heads(l, "listed.row", "ministry.note"),
	}
	for _, f := range found[:min(len(found), shownFindings)] {
		cells := []ui.Cell{{Text: f.Place, Small: c.In(f.Column)}, {Text: i18n.Upper(c.In(f.Message))}}
		remarks.Lines = append(remarks.Lines, ui.TableRow{Cells: cells})
	}
	if len(found) > 0 {
		page.Sections = append(page.Sections, remarks)
	}

	first := ui.BoardSection{Title: l.T("listed.first"), Action: c.R.URL.EscapedPath(), Button: l.T("listed.take")}
	for _, change := range read.Changes {
		first.Rows = append(first.Rows, ui.Row{Label: change.ID, Value: c.In(change.What)})
	}
	if len(read.news) > 0 {
		first.Text = l.T("listed.as_of", l.Date(time.UnixMilli(read.news[0].Changed)))
		page.Sections = append(page.Sections, first)
	}
	return page
}

func (p *listPages) remove(c *site.Request, a directory.Account) error {
	v, err := c.Post()
	if err != nil {
		return err
	}
	if !p.lists.IsHead(a) {
		return directory.Errorf("remove lists", directory.Denied, "only a signatory may")
	}
	if v.Get("wrong") == "" {
		return c.Redirect(listsPath)
	}

	if err := p.lists.Remove(context.WithoutCancel(c.R.Context()), v.Get("wrong")); err != nil {
		return err
	}
	c.Log.Info("lists of dossiers removed", "account", a.ID)
	return c.RedirectDone(ministriesPath, "list_removed")
}
