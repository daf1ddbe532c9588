package web

import (
	"net/http"
	"slices"
	"strings"

	"motcua/directory/catalogue/sheet"
	"motcua/node/page"
)

// A list that is not one of dossiers goes out as a workbook when its own address has "xlsx".

func wantsWorkbook(c *call) bool {
	return c.door != page.Portal && c.r.Method == http.MethodGet && c.r.URL.Query().Has("xlsx")
}

// pagedOrWhole is [paged], but a workbook gets all.
func pagedOrWhole[T any](c *call, below string, all []T) ([]T, page.Pager) {
	if wantsWorkbook(c) {
		return all, page.Pager{}
	}
	return paged(c, below, "page", all)
}

// showOrExport shows a list with the link to its workbook, or sends that.
func (m *madeFiles) showOrExport(c *call, out page.Docket) error {
	if !wantsWorkbook(c) {
		q := c.r.URL.Query()
		if q.Set("xlsx", "all"); len(out.List.Rows) > 0 {
			out.Links = append(out.Links, page.Link{URL: c.r.URL.Path + "?" + q.Encode(), Label: c.l.T("work.export")})
		}
		return c.show(out)
	}
	rows := make([][]any, len(out.List.Rows))
	for i, cells := range out.List.Rows {
		for _, cell := range cells {
			rows[i] = append(rows[i], strings.TrimSpace(cell.Text+"\n"+cell.Small))
		}
	}
	b, err := sheet.Table(string(c.date()), out.List.Heads, slices.Repeat([]float64{36}, len(out.List.Heads)), rows)
	if err != nil {
		return err
	}
	return m.send(c, string(c.here)+" "+out.Heading+" "+string(c.date())+".xlsx", workbook, b)
}
