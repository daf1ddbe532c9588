package web

import (
	"slices"
	"testing"

	"motcua/directory"
	"motcua/node/web/pages/portal"
	"motcua/node/web/site"
)

// heirs are tables in which one office has taken over another.
type heirs struct{ site.OfficeTables }

func (heirs) Formerly(code directory.OfficeCode) []directory.Office {
	if code != "H32.22333" {
		return nil
	}
	return []directory.Office{
		{Code: "H32.22327", Names: []directory.Named{{Text: directory.Text{VI: "UBND phường Vĩnh Hòa"}}}},
	}
}

func TestOldNamesAndThoseOfPredecessorsFindAnOffice(t *testing.T) {
	t.Parallel()
	o := directory.Office{Code: "H32.22333", Names: []directory.Named{
		{Text: directory.Text{VI: "UBND phường Vĩnh Phước"}, Valid: directory.Period{To: "2025-06-30"}},
		{Text: directory.Text{VI: "UBND phường Bắc Nha Trang"}, Valid: directory.Period{From: "2025-07-01"},
			Place: directory.Text{VI: "phường Bắc Nha Trang"}},
	}}
	start := &portal.StartPages{Offices: heirs{}}
	all := []directory.Office{o, {Code: "H32.1", Names: []directory.Named{{Text: directory.Text{VI: "UBND xã Diên An"}}}}}
	for _, query := range []string{"vinh phuoc", "Bắc Nha Trang", "vĩnh hoà", "vinh hoa"} {
		found := start.Narrow(&site.Request{}, all, query, "")
		if !slices.EqualFunc(found, []directory.Office{o}, func(a, b directory.Office) bool { return a.Code == b.Code }) {
			t.Errorf("%q finds %d offices", query, len(found))
		}
	}
}
