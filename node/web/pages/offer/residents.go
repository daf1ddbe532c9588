package offer

import (
	"errors"
	"net/http"
	"slices"
	"strconv"
	"strings"

	"motcua/directory"
	"motcua/directory/catalogue"
	"motcua/directory/catalogue/spreadsheet"
	"motcua/node/base/i18n"
	"motcua/node/casework/offer"
	"motcua/node/casework/offer/residents"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

func residentsImporter() *site.Importer {
	choices := func(l i18n.Lang, column string) []ui.Option {
		if column == "" {
			return site.Choices(l, "offers.column.", residents.Meanings()...)
		}
		return site.Choices(l, "offers.means.", residents.Answers(column)...)
	}
	return &site.Importer{Kind: "residents", Path: previewPath, MaxBytes: residents.MaxBytes, Choices: choices}
}

// residents shows the list that the office holds. A post stores another without a preview.
func (p deskPages) residents(c *site.Request, a directory.Account) error {
	if c.R.Method == http.MethodPost {
		return p.withList(c, a, func(_ []byte, read residents.List) error { return p.store(c, a, read) })
	}
	return p.showHeld(c, a)
}

func (p deskPages) showHeld(c *site.Request, a directory.Account, faults ...ui.Problem) error {
	list, left, err := p.offers.HeldList(a)
	if err != nil {
		return err
	}
	shown, pages := site.Paged(c, residentsPath, "page", left)
	page := residentsPage(c.Lang, list, shown, &pages, faults)
	page.Meanings = p.importer.Questions(c, a)
	page.Once, c.OwnPath = site.NewOnce(), residentsPath
	return c.Show(page)
}

// withList reads the file of a post. It shows what is wrong with it, or passes it on.
func (p deskPages) withList(c *site.Request, a directory.Account, use func([]byte, residents.List) error) error {
	if _, _, err := p.offers.HeldList(a); err != nil { // the right is checked before the file is read
		return err
	}

	file, err := p.importer.File(c, a)
	if err == nil && len(file.Body) == 0 {
		return p.showHeld(c, a, ui.Problem{Field: "file", Text: c.Lang.T("offers.no_file")})
	}

	var read residents.List
	if err == nil {
		err = p.importer.Read(c, a, file, func(m *catalogue.Meanings) (err error) {
			read, err = p.offers.ReadAsking(a, file.Body, m)
			return err
		})
	}
	if err != nil {
		return p.refuseList(c, a, err, read.Skipped)
	}
	return use(file.Body, read)
}

func (p deskPages) store(c *site.Request, a directory.Account, read residents.List) error {
	if err := site.InPool(c, func() error { return p.offers.StoreList(c.R.Context(), a, read) }); err != nil {
		return p.refuseList(c, a, err, nil)
	}
	p.previews.Clear()
	p.importer.Forget()
	return c.RedirectDone(residentsPath, "residents_brought")
}

func (p deskPages) refuseList(c *site.Request, a directory.Account, why error, left []residents.Skipped) error {
	fault, err := listFault(c, why, left)
	if err != nil {
		return err
	}
	return p.showHeld(c, a, ui.Problem{Field: "file", Text: fault})
}

// listFault words what is wrong with a file, and returns any other error.
func listFault(c *site.Request, err error, left []residents.Skipped) (string, error) {
	switch refusal, refused := errors.AsType[*spreadsheet.Refusal](err); {
	case refused:
		return c.Lang.T("offers.unreadable", c.In(refusal.Why)), nil
	case errors.Is(err, offer.ErrNobody) && len(left) > 0:
		return c.Lang.T("offers.nobody_first", left[0].Row, i18n.Upper(faultWords(c.Lang, left[0]))), nil
	case errors.Is(err, offer.ErrNobody):
		return c.Lang.T("offers.nobody"), nil
	}
	return c.FileFault(err, residents.MaxBytes)
}

func faultWords(l i18n.Lang, s residents.Skipped) string {
	if s.Column == "" && s.Why == residents.Unclear {
		return catalogue.NoHeadings.Words().In(string(l))
	}
	if s.Words != "" {
		return l.T("offers.unexplained", s.Words)
	}
	words := l.T("offers.fault." + string(s.Why))
	if s.Column == "" {
		return words
	}
	return l.T("offers.column."+string(s.Column)) + ": " + words
}

func residentsPage(
	l i18n.Lang, list offer.List, left []residents.Skipped, pages *ui.Pager, faults []ui.Problem,
) ui.Board {
	page := ui.Board{
		Problems: faults, Heading: l.T("offers.residents"), Back: address(l, listPath),
		Answer: l.T("offers.no_list"),
	}
	if list.Day != "" {
		page.Answer = l.T("offers.list_has", number(l, list.People), number(l, list.Dead))
		page.Sections = append(page.Sections, heldSection(l, list))
	}
	file := ui.Field{
		Name: site.FileControl, Label: l.T("offers.file"), Kind: ui.FileField,
		Hint: l.T("offers.file_hint", l.Size(residents.MaxBytes), l.Number(residents.MaxRows)),
	}
	page.Sections = append(page.Sections, ui.BoardSection{
		Title: l.T("offers.bring"), Text: l.T("offers.bring_text"), Action: address(l, previewPath),
		Button: l.T("import.preview_do"), Fields: []ui.Field{file.With(faults)},
		Links: []ui.Link{{Label: l.T("offers.blank"), URL: address(l, residentsPath+"/blank")}},
	})
	if list.Left > 0 {
		page.Answer += " " + l.N("offers.left_out", list.Left)
		page.Sections = append(page.Sections, leftSection(l, list, left, pages))
	}
	return page
}

func columnWords(l i18n.Lang, columns []residents.Column) string {
	var read []string
	for _, c := range residents.Meanings() {
		if slices.Contains(columns, c) {
			read = append(read, l.T("offers.column."+string(c)))
		}
	}
	return strings.Join(read, "; ")
}

func heldSection(l i18n.Lang, list offer.List) ui.BoardSection {
	return ui.BoardSection{
		Text: lacking(l, list),
		Rows: ui.Rows(l,
			"offers.brought", i18n.Address(l.Day(list.Day), list.By),
			"offers.kept_until", l.Day(list.Until()),
			"offers.columns", columnWords(l, list.Columns)),
		Links: []ui.Link{
			{Label: l.T("offers.see_due"), URL: address(l, listPath)},
			{Label: l.T("offers.remove"), URL: address(l, residentsPath+"/remove")},
		},
	}
}

func leftSection(l i18n.Lang, list offer.List, left []residents.Skipped, pages *ui.Pager) ui.BoardSection {
	out := ui.BoardSection{
		ID: "page", Title: l.T("offers.left_title"), Text: l.T("offers.left_text"), Pages: pages, Narrow: true,
		Heads: ui.Heads(l, "offers.row", "offers.why"),
	}
	for _, s := range left {
		out.Lines = append(out.Lines, ui.TableRow{Cells: []ui.Cell{
			{Text: i18n.Address(s.Sheet, strconv.Itoa(s.Row))}, {Text: i18n.Upper(faultWords(l, s))},
		}})
	}
	if list.Left > offer.MaxSkipped {
		out.Notes = []string{l.T("offers.left_first", l.Number(offer.MaxSkipped))}
	}
	return out
}

// blank sends a workbook with the headings, and a sheet that explains them.
func (p deskPages) blank(c *site.Request, _ directory.Account) error {
	var heads []string
	guide := catalogue.Sheet{
		Name: c.Lang.T("offers.guide"), Rows: [][]string{{c.Lang.T("offers.columns"), c.Lang.T("offers.guide")}},
	}
	for _, column := range residents.Columns() {
		name := c.Lang.T("offers.column." + string(column))
		heads = append(heads, name)
		guide.Rows = append(guide.Rows, []string{name, c.Lang.T("offers.hint." + string(column))})
	}
	file, err := spreadsheet.Blank(catalogue.Sheet{Name: c.Lang.T("offers.residents"), Rows: [][]string{heads}}, guide)
	if err != nil {
		return err
	}
	return site.SendBytes(c, "danh-sach-dan-cu.xlsx", site.WorkbookType, file)
}

func (p deskPages) remove(c *site.Request, a directory.Account) error {
	v, err := site.PostedForm(c)
	if err != nil {
		return err
	}
	if v == nil {
		return c.AskForm(removePage(c.Lang), nil)
	}
	if err := p.offers.RemoveList(c.R.Context(), a); err != nil {
		return err
	}
	p.previews.Clear()
	p.importer.Forget()
	return c.RedirectDone(residentsPath, "residents_removed")
}

func removePage(l i18n.Lang) ui.Ask {
	return ui.Ask{
		Heading: l.T("offers.remove"), Text: l.T("offers.remove_text"), Button: l.T("offers.remove"), Danger: true,
		Back: address(l, residentsPath),
	}
}
