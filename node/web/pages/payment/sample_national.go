package payment

import (
	"motcua/node/web/sampler"
	"motcua/node/web/ui"
)

func sampleNational(s *sampler.Sampler) {
	l, at := s.Lang, s.Lang.Time(s.Now)
	down := l.T("national.line", l.T("outage.national"), at)
	desk, portal := s.Frame(ui.Desk, "Trần Thị Bích Ngọc"), s.Frame(ui.Portal, "Nguyễn Văn Hải")
	desk.Down = []ui.DownLine{{What: down, Advice: l.T("national.line_desk"), URL: "/x"}}
	portal.Down = []ui.DownLine{{What: down, Advice: l.T("national.line_portal")}}
	board := ui.Board{
		Once: "x1", Heading: l.T("national.title"), Over: l.T("national.of_all"), Back: "/x",
		Answer: l.T("national.agree"),
		Sections: []ui.BoardSection{
			{Rows: ui.Rows(l, "national.answered", at), Action: "/x", Button: l.T("national.mend")},
		},
	}
	s.AddDesk("national-agree", board)
	board.Answer = l.T("national.down", at)
	board.Sections = append(board.Sections, ui.BoardSection{
		Title: l.T("national.dossiers"), Heads: ui.Heads(l, "col.code", "national.difference"),
		Lines: []ui.TableRow{{Cells: []ui.Cell{
			{Text: "H32.22327-261120-0007", URL: "/x", Code: true},
			{Text: l.T("national.missing"), Small: l.T("national.retrying")},
		}}},
	})
	s.Put("national-down", desk, board)
	s.Put("pay-platform-down", portal, ui.TillPage{
		Once: "x1", Heading: l.T("credit.pay"), Back: "/x", Text: l.T("credit.pay_text"),
		Warnings: []string{l.T("credit.platform_down")}, Rows: ui.Rows(l, "credit.amount", l.Money(24_000)),
		Ask: &ui.TillForm{Action: "/x", Button: l.T("credit.go")},
	})
}
