package sample

import "motcua/node/page"

func sampleNational(s *sampler) {
	l, at := s.l, s.l.Time(s.now)
	down := l.T("national.line", l.T("outage.national"), at)
	desk, portal := s.frame(page.Desk, "Trần Thị Bích Ngọc"), s.frame(page.Portal, "Nguyễn Văn Hải")
	desk.Down = []page.DownLine{{What: down, Advice: l.T("national.line_desk"), URL: "/x"}}
	portal.Down = []page.DownLine{{What: down, Advice: l.T("national.line_portal")}}
	board := page.Board{
		Form: page.Form{Once: "x1"}, Heading: l.T("national.title"), Over: l.T("national.of_all"), Back: "/x",
		Answer: l.T("national.agree"),
		Sections: []page.BoardSection{
			{Rows: []page.Row{{Label: l.T("national.answered"), Value: at}}, Action: "/x", Button: l.T("national.mend")},
		},
	}
	s.addDesk("national-agree", board)
	board.Answer = l.T("national.down", at)
	board.Sections = append(board.Sections, page.BoardSection{
		Title: l.T("national.dossiers"), Heads: []string{l.T("col.code"), l.T("national.difference")},
		Lines: []page.BoardLine{{Cells: []page.BoardCell{
			{Text: "H32.22327-261120-0007", URL: "/x", Code: true},
			{Text: l.T("national.missing"), Small: l.T("national.retrying")},
		}}},
	})
	s.put("national-down", desk, board)
	s.put("pay-platform-down", portal, page.TillPage{
		Form: page.Form{Once: "x1"}, Heading: l.T("credit.pay"), Back: "/x", Text: l.T("credit.pay_text"),
		Warnings: []string{l.T("credit.platform_down")}, Rows: []page.Row{
			{Label: l.T("credit.amount"), Value: l.Money(24_000)},
		},
		Ask: &page.TillForm{Action: "/x", Button: l.T("credit.go")},
	})
}
