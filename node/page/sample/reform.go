package sample

import "motcua/node/page"

func sampleReform(s *sampler) {
	l := s.l
	old, heir := s.t("UBND phường Vĩnh Hòa", "Vĩnh Hòa Ward"), s.t("UBND phường Bắc Nha Trang", "Bắc Nha Trang Ward")
	section := func(title string, cells ...page.BoardCell) page.BoardSection {
		return page.BoardSection{
			Title: title, Heads: []string{l.T("centre.what"), l.T("centre.details")}, Narrow: true,
			Lines: []page.BoardLine{{Cells: cells}},
		}
	}
	gaps := section(l.T("reform.gaps"), page.BoardCell{Text: l.T("reform.gap.no_node"), Late: true},
		page.BoardCell{Text: heir})
	closing := section(l.T("reform.count.closed"), page.BoardCell{Text: old},
		page.BoardCell{Text: "→ " + heir, Small: l.T("reform.dossiers", 26, 0)})
	closing.Folded = l.T("reform.unfold", len(closing.Lines))
	s.addDesk("province-reform", page.Board{
		Heading: l.T("reform.act.publish"), Answer: l.T("reform.does.publish"), Back: "/x",
		Sections: []page.BoardSection{gaps, closing},
	})
}
