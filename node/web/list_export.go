package web

import (
	"cmp"
	"net/http"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/directory/catalogue/sheet"
	"motcua/node/dossier"
	"motcua/node/page"
	"motcua/node/text"
	"motcua/node/view"
)

// A list that is not one of dossiers goes out as a workbook when its own address has "xlsx".

func wantsWorkbook(c *call) bool {
	return c.door != page.Portal && c.r.Method == http.MethodGet && c.r.URL.Query().Has("xlsx")
}

// pagedOrWhole is [paged], but a workbook gets all.
func pagedOrWhole[T any](c *call, below, name string, all []T) ([]T, page.Pager) {
	if wantsWorkbook(c) {
		return all, page.Pager{}
	}
	return paged(c, below, name, all)
}

// workbookLink leads to the workbook of the list at this address. Which names it where a page has several.
func workbookLink(c *call, which string) page.Link {
	q := c.r.URL.Query()
	q.Set("xlsx", which)
	return page.Link{URL: c.r.URL.Path + "?" + q.Encode(), Label: c.l.T("work.export")}
}

// fitsWorkbook refuses to export a list of too many lines, before they are loaded.
func fitsWorkbook(c *call, lines int) error {
	if !wantsWorkbook(c) || lines <= view.MaxWhole {
		return nil
	}
	return &dossier.Rule{Code: dossier.RuleMany, Message: directory.Text{
		VI: text.VI.N("work.export_long", view.MaxWhole), EN: text.EN.N("work.export_long", view.MaxWhole),
	}}
}

// showOrExport shows a list with the link to its workbook, or sends that.
func (m *madeFiles) showOrExport(c *call, out page.Docket) error {
	if !wantsWorkbook(c) {
		if len(out.List.Rows) > 0 {
			out.Links = append(out.Links, workbookLink(c, "all"))
		}
		return c.show(out)
	}
	rows := make([][]any, len(out.List.Rows))
	for i, cells := range out.List.Rows {
		for _, cell := range cells {
			rows[i] = append(rows[i], strings.TrimSpace(cell.Text+"\n"+cell.Small))
		}
	}
	return m.sendTable(c, out.Heading, out.List.Heads, rows)
}

// showOrExportBoard is showOrExport for a board, each of whose sections has a workbook. "all" means the first.
func (m *madeFiles) showOrExportBoard(c *call, name string, out page.Board) error {
	if !wantsWorkbook(c) {
		for i, s := range out.Sections {
			if len(s.Lines) > 0 {
				out.Sections[i].More = workbookLink(c, s.ID)
			}
		}
		return c.show(out)
	}
	which := c.r.URL.Query().Get("xlsx")
	at := slices.IndexFunc(out.Sections, func(s page.BoardSection) bool { return which == "all" || which == s.ID })
	if at < 0 {
		return errNotFound
	}
	s := out.Sections[at]
	rows := make([][]any, len(s.Lines))
	for i, line := range s.Lines {
		for _, cell := range line.Cells {
			rows[i] = append(rows[i], strings.TrimSpace(cell.Text+"\n"+cell.Small))
		}
	}
	return m.sendTable(c, cmp.Or(s.Title, name), s.Heads, rows)
}

func (m *madeFiles) sendTable(c *call, name string, heads []string, rows [][]any) error {
	b, err := sheet.Table(string(c.date()), heads, slices.Repeat([]float64{36}, len(heads)), rows)
	if err != nil {
		return err
	}
	return m.send(c, string(c.here)+" "+name+" "+string(c.date())+".xlsx", workbook, b)
}
