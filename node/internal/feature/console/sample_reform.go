package console

import (
	"motcua/node/internal/ui"
	"motcua/node/internal/ui/sampler"
)

func sampleReform(s *sampler.Sampler) {
	l := s.Lang
	old, heir := s.Say("UBND phường Vĩnh Hòa", "Vĩnh Hòa Ward"), s.Say("UBND phường Bắc Nha Trang", "Bắc Nha Trang Ward")
	section := func(title string, cells ...ui.Cell) ui.BoardSection {
		return ui.BoardSection{
			Title: title, Heads: []string{l.T("centre.what"), l.T("centre.details")}, Narrow: true,
			Lines: []ui.TableRow{{Cells: cells}},
		}
	}
	gaps := section(l.T("reform.gaps"), ui.Cell{Text: l.T("reform.gap.no_node"), Late: true},
		ui.Cell{Text: heir})
	closing := section(l.T("reform.count.closed"), ui.Cell{Text: old},
		ui.Cell{Text: "→ " + heir, Small: l.T("reform.dossiers", 26, 0)})
	closing.Folded = l.T("reform.unfold", len(closing.Lines))
	s.AddDesk("province-reform", ui.Board{
		Heading: l.T("reform.act.publish"), Answer: l.T("reform.does.publish"), Back: "/x",
		Sections: []ui.BoardSection{gaps, closing},
	})
}
