package offers

import (
	"errors"
	"io"
	"net/http"
	"slices"
	"strconv"
	"strings"

	"motcua/directory"
	"motcua/directory/catalogue"
	"motcua/directory/catalogue/sheet"
	"motcua/node/internal/offers/outreach"
	"motcua/node/internal/offers/residents"
	"motcua/node/internal/site"
	"motcua/node/internal/ui"
	"motcua/node/text"
)

// residents shows the list that the office holds, and takes another.
func (p deskPages) residents(c *site.Request, a directory.Account) error {
	list, left, err := p.HeldList(a)
	if err != nil {
		return err
	}
	var faults []ui.Problem
	if c.R.Method == http.MethodPost {
		fault, err := p.bring(c, a)
		if err != nil {
			return err
		}
		if fault == "" {
			return c.RedirectDone(residentsPath, "residents_brought")
		}
		faults = []ui.Problem{{Field: "file", Text: fault}}
	}
	shown, pages := site.Paged(c, residentsPath, "page", left)
	page := residentsPage(c.Lang, list, shown, &pages, faults)
	page.Once, c.OwnPath = site.NewOnce(), residentsPath
	return c.Show(page)
}

// bring returns what is wrong with the file, "" if it was taken.
func (p deskPages) bring(c *site.Request, a directory.Account) (fault string, _ error) {
	defer c.Drain()
	_, upload, err := c.Upload()
	if err != nil || upload == nil {
		return c.Lang.T("offers.no_file"), err
	}
	file, err := io.ReadAll(io.LimitReader(upload.Body, residents.MaxBytes+1))
	var left []residents.Skipped
	if err == nil {
		err = site.InPool(c, func() (err error) { left, err = p.Bring(c.R.Context(), a, file); return err })
	}
	switch refusal, refused := errors.AsType[*sheet.Refusal](err); {
	case err == nil:
		return "", nil
	case refused:
		return c.Lang.T("offers.unreadable", c.In(refusal.Why)), nil
	case errors.Is(err, outreach.ErrNobody) && len(left) > 0:
		return c.Lang.T("offers.nobody_first", left[0].Row, faultWords(c.Lang, left[0])), nil
	case errors.Is(err, outreach.ErrNobody):
		return c.Lang.T("offers.nobody"), nil
	}
	return c.FileFault(err, residents.MaxBytes)
}

func faultWords(l text.Lang, s residents.Skipped) string {
	words := l.T("offers.fault." + string(s.Why))
	if s.Column == "" {
		return words
	}
	return l.T("offers.column."+string(s.Column)) + ": " + words
}

func residentsPage(
	l text.Lang, list outreach.List, left []residents.Skipped, pages *ui.Pager, faults []ui.Problem,
) ui.Board {
	page := ui.Board{
		Form: ui.Form{Problems: faults}, Heading: l.T("offers.residents"), Back: address(l, listPath),
		Answer: l.T("offers.no_list"),
	}
	if list.Day != "" {
		page.Answer = l.T("offers.list_has", l.Number(int64(list.People)), l.Number(int64(list.Dead)))
		page.Sections = append(page.Sections, heldSection(l, list))
	}
	file := ui.Field{
		Name: site.FileControl, Label: l.T("offers.file"), Kind: ui.FileField,
		Hint: l.T("offers.file_hint", l.Size(residents.MaxBytes), l.Number(residents.MaxRows)),
	}
	page.Sections = append(page.Sections, ui.BoardSection{
		Title: l.T("offers.bring"), Text: l.T("offers.bring_text"), Action: address(l, residentsPath),
		Button: l.T("offers.bring_do"), Fields: []ui.Field{file.With(faults)},
		Links: []ui.Link{{Label: l.T("offers.blank"), URL: address(l, residentsPath+"/blank")}},
	})
	if list.Left > 0 {
		page.Answer += " " + l.N("offers.left_out", list.Left)
		page.Sections = append(page.Sections, leftSection(l, list, left, pages))
	}
	return page
}

func heldSection(l text.Lang, list outreach.List) ui.BoardSection {
	var read []string
	for _, c := range residents.Columns() {
		if slices.Contains(list.Columns, c) {
			read = append(read, l.T("offers.column."+string(c)))
		}
	}
	return ui.BoardSection{
		Text: lacking(l, list),
		Rows: []ui.Row{
			{Label: l.T("offers.brought"), Value: text.Address(l.Day(list.Day), list.By)},
			{Label: l.T("offers.kept_until"), Value: l.Day(list.Until())},
			{Label: l.T("offers.columns"), Value: strings.Join(read, "; ")},
		},
		Links: []ui.Link{
			{Label: l.T("offers.see_due"), URL: address(l, listPath)},
			{Label: l.T("offers.remove"), URL: address(l, residentsPath+"/remove")},
		},
	}
}

func leftSection(l text.Lang, list outreach.List, left []residents.Skipped, pages *ui.Pager) ui.BoardSection {
	out := ui.BoardSection{
		ID: "page", Title: l.T("offers.left_title"), Text: l.T("offers.left_text"), Pages: pages, Narrow: true,
		Heads: []string{l.T("offers.row"), l.T("offers.why")},
	}
	for _, s := range left {
		out.Lines = append(out.Lines, ui.TableRow{Cells: []ui.Cell{
			{Text: text.Address(s.Sheet, strconv.Itoa(s.Row))}, {Text: text.Upper(faultWords(l, s))},
		}})
	}
	if list.Left > outreach.MaxSkipped {
		out.Notes = []string{l.T("offers.left_first", l.Number(outreach.MaxSkipped))}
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
	file, err := sheet.Blank(catalogue.Sheet{Name: c.Lang.T("offers.residents"), Rows: [][]string{heads}}, guide)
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
	if err := p.RemoveList(c.R.Context(), a); err != nil {
		return err
	}
	return c.RedirectDone(residentsPath, "residents_removed")
}

func removePage(l text.Lang) ui.Ask {
	return ui.Ask{
		Heading: l.T("offers.remove"), Text: l.T("offers.remove_text"), Button: l.T("offers.remove"), Danger: true,
		Back: address(l, residentsPath),
	}
}
