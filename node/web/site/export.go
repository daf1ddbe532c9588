package site

import (
	"cmp"
	"net/http"
	"slices"
	"strings"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/catalogue/spreadsheet"
	"motcua/node/base/i18n"
	"motcua/node/casework/query"
	"motcua/node/dossier"
	"motcua/node/store/ledger"
	"motcua/node/web/ui"
)

// WantsWorkbook tells whether a list is asked for as a workbook: its address has "xlsx".
func WantsWorkbook(c *Request) bool {
	return c.Site != ui.Portal && c.R.Method == http.MethodGet && c.HasParam("xlsx")
}

// PagedOrWhole is [Paged], but a workbook gets all.
func PagedOrWhole[T any](c *Request, below, name string, all []T) ([]T, ui.Pager) {
	if WantsWorkbook(c) {
		return all, ui.Pager{}
	}
	return Paged(c, below, name, all)
}

// WorkbookLink leads to the workbook of the list at this address. Which names it where a page has several.
func WorkbookLink(c *Request, which string) ui.Link {
	q := c.R.URL.Query()
	q.Set("xlsx", which)
	return ui.Link{URL: c.R.URL.Path + "?" + q.Encode(), Label: c.Lang.T("work.export")}
}

// FitsWorkbook refuses to export a list of too many lines, before they are loaded.
func FitsWorkbook(c *Request, lines int) error {
	if !WantsWorkbook(c) || lines <= query.MaxWhole {
		return nil
	}
	return &dossier.Rule{Code: dossier.RuleMany, Message: directory.Text{
		VI: i18n.VI.N("work.export_long", query.MaxWhole), EN: i18n.EN.N("work.export_long", query.MaxWhole),
	}}
}

// RecordList enters the officer in "who looked" of the dossiers of some rows. Call it before a list that names persons
// is exported or printed.
func RecordList[T any](c *Request, d *Downloads, rows []T, chain func(T) digest.Digest) error {
	chains := make([]digest.Digest, len(rows))
	for i, r := range rows {
		chains[i] = chain(r)
	}
	return d.looks.RecordList(c.R.Context(), *c.staff, d.looks.AtDesk(ledger.LookList), chains)
}

// RecordWorkbook is [RecordList] for a page that is exported only if its address asks for a workbook.
func RecordWorkbook[T any](c *Request, d *Downloads, rows []T, chain func(T) digest.Digest) error {
	if !WantsWorkbook(c) {
		return nil
	}
	return RecordList(c, d, rows, chain)
}

// ShowOrExport shows a list with the link to its workbook, or sends that.
func (d *Downloads) ShowOrExport(c *Request, out ui.Docket) error {
	if !WantsWorkbook(c) {
		if len(out.List.Rows) > 0 {
			out.Links = append(out.Links, WorkbookLink(c, "all"))
		}
		return c.Show(out)
	}
	return d.export(c, out.Heading, out.Table())
}

// ShowOrExportBoard is ShowOrExport for a board, each of whose sections has a workbook. "all" means the first.
func (d *Downloads) ShowOrExportBoard(c *Request, name string, out ui.Board) error {
	if !WantsWorkbook(c) {
		for i, s := range out.Sections {
			if len(s.Lines) > 0 {
				out.Sections[i].More = WorkbookLink(c, s.ID)
			}
		}
		return c.Show(out)
	}
	which := c.Param("xlsx")
	at := slices.IndexFunc(out.Sections, func(s ui.BoardSection) bool { return which == "all" || which == s.ID })
	if at < 0 {
		return ErrNotFound
	}
	s := out.Sections[at]
	return d.export(c, cmp.Or(s.Title, name), s.Table())
}

// export sends a table as a workbook. The small print of a cell is its second line.
func (d *Downloads) export(c *Request, name string, t ui.Table) error {
	rows := make([][]any, len(t.Rows))
	for i, row := range t.Rows {
		for _, cell := range row.Cells {
			rows[i] = append(rows[i], strings.TrimSpace(cell.Text+"\n"+cell.Small))
		}
	}
	return d.SendTable(c, name, t.Heads, rows)
}

// SendTable sends rows of texts or numbers as a workbook.
func (d *Downloads) SendTable(c *Request, name string, heads []string, rows [][]any) error {
	b, err := spreadsheet.Table(string(c.Date()), heads, slices.Repeat([]float64{36}, len(heads)), rows)
	if err != nil {
		return err
	}
	return d.Send(c, string(c.Here)+" "+name+" "+string(c.Date())+".xlsx", WorkbookType, b)
}

// WorkbookType is the media type of a spreadsheet.
const WorkbookType = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet"
