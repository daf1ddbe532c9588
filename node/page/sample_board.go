package page

import "time"

func sampleBoards(s *sampler) {
	l := s.l
	office, at := s.t("UBND xã Vĩnh Lương", "Vĩnh Lương Commune"), l.Time(s.now)
	raised := BoardSection{
		ID: "raised", Title: l.T("raised.title"), Empty: l.T("raised.none"),
		Heads: []string{l.T("col.code"), l.T("raised.what"), l.T("lead.officer")},
	}
	s.addDesk("raised-none", Board{Heading: l.T("lead.title"), Back: "/x", Sections: []BoardSection{raised}})
	for _, c := range s.cases("", 3) {
		raised.Lines = append(raised.Lines, BoardLine{Cells: []BoardCell{
			{Text: c.Code, Code: true, URL: "/x", Small: c.Applicant},
			{Text: l.T("raised.unreceived", office, at), Small: l.T("raised.head", at)}, {Text: l.T("lead.nobody")},
		}})
	}
	parts := BoardSection{Title: l.T("why.parts"), Heads: []string{l.T("why.who"), l.T("why.time")}, Lines: []BoardLine{
		{Cells: []BoardCell{{Text: l.T("why.here")}, {Text: l.Spent(43 * time.Hour), Part: 43, Whole: 50, Late: true}}},
		{Cells: []BoardCell{{Text: l.T("why.applicant")}, {Text: l.Spent(7 * time.Hour), Part: 7, Whole: 50}}},
		{Sum: true, Cells: []BoardCell{{Text: l.T("figures.sum")}, {Text: l.Spent(50 * time.Hour)}}},
	}}
	s.addDesk("lead", Board{
		Heading: l.T("lead.title"), Back: "/x", Answer: l.T("why.cause.between", l.Spent(43*time.Hour)),
		Tiles:    []Tile{{"3", l.T("raised.title"), "#raised", true}, {l.Hundredths(5125) + " / 66", l.T("lead.index"), "/x", false}},
		Sections: []BoardSection{raised, parts},
	})
	s.addDesk("province-draft", Board{Heading: l.T("centre.draft"), Back: "/x", Sections: []BoardSection{{
		Text: l.T("centre.no_change"), Links: []Link{{"/x", l.T("centre.act.edit")}, {"/y", l.T("centre.act.file")}},
	}}})
	wrong := []Problem{{"file", l.T("outage.fault.file")}}
	s.addDesk("outage-wrong", Board{
		Form: Form{Once: "once", Problems: wrong}, Heading: l.T("outage.title"), Back: "/x",
		Sections: []BoardSection{{
			Title: l.T("outage.declare"), Action: "/x", Button: l.T("outage.declare"), Fields: Beside([]Field{
				{Name: "from", Label: l.T("outage.from"), Hint: l.T("outage.moment"), Kind: TextField, Value: at},
				{Name: "file", Label: l.T("outage.file"), Kind: FileField},
			}, wrong),
		}},
	})
}
