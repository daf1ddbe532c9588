package offer

import (
	"strings"

	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/casework/offer"
	"motcua/node/casework/offer/residents"
	"motcua/node/web/present"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

const (
	previewPath = residentsPath + "/preview"
	// previewPeople is how many people a preview shows as they were read.
	previewPeople = 5
)

// upload reads a list, and leads to its preview. An office has one list, so it holds one preview.
func (p deskPages) upload(c *site.Request, a directory.Account) error {
	return p.withList(c, a, func(file []byte, read residents.List) error {
		p.previews.Clear()
		return c.Redirect(previewPath + "/" + p.previews.Keep(c, a, file, read))
	})
}

// preview shows what was read. A post stores it.
func (p deskPages) preview(c *site.Request, a directory.Account) error {
	held, _, err := p.offers.HeldList(a)
	if err != nil {
		return err
	}
	v, err := site.PostedForm(c)
	if err != nil {
		return err
	}
	read, ok := p.previews.Get(c, a)
	if !ok {
		return c.RedirectDone(residentsPath, "preview_gone")
	}
	if v != nil {
		return p.store(c, a, read)
	}
	path := previewPath + "/" + c.R.PathValue("id")
	shown, pages := site.Paged(c, path, "page", read.Skipped)
	page := previewPage(c.Lang, path, p.offers.Today(), held, read)
	if len(shown) > 0 {
		page.Sections = append(page.Sections, leftSection(c.Lang, offer.List{}, shown, &pages))
	}
	page.Meanings = p.importer.Questions(c, a)
	page.Once = site.NewOnce()
	return c.Show(page)
}

func previewPage(l i18n.Lang, path string, today directory.Date, held offer.List, read residents.List) ui.Board {
	list := offer.List{Day: today, Dead: read.Dead(), Columns: read.Columns}
	page := ui.Board{
		Heading: l.T("import.preview"), Over: l.T("import.not_stored"), Back: address(l, residentsPath),
		Answer: l.T("offers.list_has", number(l, len(read.People)), number(l, list.Dead)),
	}
	if len(read.Skipped) > 0 {
		page.Answer += " " + l.N("offers.left_out", len(read.Skipped))
	}
	summary := ui.BoardSection{
		Text: lacking(l, list), Action: address(l, path), Button: l.T("offers.bring_do"),
		Rows: ui.Rows(l, "offers.columns", columnWords(l, read.Columns)),
	}
	summary.Rows = append(summary.Rows, present.FilledRows(l,
		"import.unread", strings.Join(read.Unread, "; "),
		"import.left_out", strings.Join(read.LeftOut.In(string(l)), " "))...)
	if held.Day != "" {
		has := l.T("offers.list_has", number(l, held.People), number(l, held.Dead))
		summary.Rows = append(summary.Rows, ui.Row{Label: l.T("offers.replaces"), Value: has})
	}
	page.Sections = []ui.BoardSection{summary, firstPeople(l, read)}
	return page
}

func firstPeople(l i18n.Lang, read residents.List) ui.BoardSection {
	out := ui.BoardSection{Title: l.T("offers.first_people")}
	for _, c := range []residents.Column{residents.Name, residents.Born, residents.Address} {
		out.Heads = append(out.Heads, l.T("offers.column."+string(c)))
	}
	for _, r := range read.People[:min(len(read.People), previewPeople)] {
		born := r.Born
		if day := directory.Date(born); day.Validate() == nil {
			born = l.Day(day)
		}
		name := ui.Cell{Text: r.Name}
		if r.Dead() {
			name.Small = l.T("offers.means.dead")
		}
		out.Lines = append(out.Lines, ui.TableRow{Cells: []ui.Cell{name, {Text: born}, {Text: r.Address}}})
	}
	return out
}
