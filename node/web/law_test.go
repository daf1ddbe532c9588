package web

import (
	"strings"
	"testing"

	"motcua/directory"
	"motcua/directory/catalogue/law"
)

func TestAProcedureSaysThatItsBasisHasEnded(t *testing.T) {
	t.Parallel()
	p, n := officialProvince(t)
	hai := n.registered(t, "hai.nguyen")
	for _, c := range []struct {
		how         law.How
		from        directory.Date
		unconfirmed bool
		want        string
	}{
		{law.Repeals, "2026-11-25", false, "Nghị định 123/2015/NĐ-CP đã hết hiệu lực từ 25/11/2026"},
		{law.Repeals, "2026-11-25", true, "Nghị định 123/2015/NĐ-CP có thể đã hết hiệu lực"},
		{law.Repeals, "2026-11-26", false, ""},
		{law.RepealsPart, "2026-11-25", false, ""},
	} {
		a := law.Act{Number: "900/2026/NĐ-CP", From: c.from, Unconfirmed: c.unconfirmed}
		a = a.With(law.Change{Number: "123/2015/NĐ-CP", How: c.how})
		p.Annexes = []directory.Annex{law.Book{Acts: []law.Act{a}}.Annex()}
		page := hai.get("/vi/procedures/" + birthCode).text()
		if !strings.Contains(page, c.want) || strings.Contains(page, "Một căn cứ của") != (c.want != "") {
			t.Errorf("%+v: %s", c, page)
		}
	}
}
