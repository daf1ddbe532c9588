package sample

import (
	"time"

	"motcua/node/page"
)

func sampleBoards(s *sampler) {
	l := s.l
	office, at := s.t("UBND xã Vĩnh Lương", "Vĩnh Lương Commune"), l.Time(s.now)
	raised := page.BoardSection{
		ID: "raised", Title: l.T("raised.title"), Empty: l.T("raised.none"),
		Heads: []string{l.T("col.code"), l.T("raised.what"), l.T("lead.officer")},
	}
	s.addDesk("raised-none", page.Board{Heading: l.T("lead.title"), Back: "/x", Sections: []page.BoardSection{raised}})
	for _, c := range sampleCases(s, "", 3) {
		raised.Lines = append(raised.Lines, page.BoardLine{Cells: []page.BoardCell{
			{Text: c.Code, Code: true, URL: "/x", Small: c.Applicant},
			{Text: l.T("raised.unreceived", office, at), Small: l.T("raised.head", at)}, {Text: l.T("lead.nobody")},
		}})
	}
	parts := page.BoardSection{Title: l.T("why.parts"), Heads: []string{l.T("why.who"), l.T("why.time")},
		Lines: []page.BoardLine{
			{Cells: []page.BoardCell{{Text: l.T("why.here")},
				{Text: l.Spent(43 * time.Hour), Part: 43, Whole: 50, Late: true}}},
			{Cells: []page.BoardCell{{Text: l.T("why.applicant")}, {Text: l.Spent(7 * time.Hour), Part: 7, Whole: 50}}},
			{Sum: true, Cells: []page.BoardCell{{Text: l.T("figures.sum")}, {Text: l.Spent(50 * time.Hour)}}},
		}}
	s.addDesk("lead", page.Board{
		Heading: l.T("lead.title"), Back: "/x", Answer: l.T("why.cause.between", l.Spent(43*time.Hour)),
		Tiles: []page.Tile{
			{Figure: "3", Label: l.T("raised.title"), URL: "#raised", Alarm: true},
			{Figure: l.Hundredths(5125) + " / 66", Label: l.T("lead.index"), URL: "/x", Alarm: false},
		},
		Sections: []page.BoardSection{raised, parts},
	})
	s.addDesk("province-draft", page.Board{Heading: l.T("centre.draft"), Back: "/x", Sections: []page.BoardSection{{
		Text: l.T("centre.no_change"), Links: []page.Link{
			{URL: "/x", Label: l.T("centre.act.edit")}, {URL: "/y", Label: l.T("centre.act.file")},
		},
	}}})
	wrong := []page.Problem{{Field: "file", Text: l.T("outage.fault.file")}}
	s.addDesk("outage-wrong", page.Board{
		Form: page.Form{Once: "once", Problems: wrong}, Heading: l.T("outage.title"), Back: "/x",
		Sections: []page.BoardSection{{
			Title: l.T("outage.declare"), Action: "/x", Button: l.T("outage.declare"), Fields: page.Beside([]page.Field{
				{Name: "from", Label: l.T("outage.from"), Hint: l.T("outage.moment"), Kind: page.TextField, Value: at},
				{Name: "file", Label: l.T("outage.file"), Kind: page.FileField},
			}, wrong),
		}},
	})
}
