package sample

import "motcua/node/page"

func sampleTill(s *sampler) {
	l := s.l
	const number = "27TAA 00000012"
	day := []page.Field{page.DayField(l, "day", "bl.day", "04/01/2027")}
	list := page.TillList{
		Title: l.T("bl.of_day"), Empty: l.T("bl.none"),
		Heads: []string{l.T("takings.receipt"), l.T("col.state"), l.T("takings.sum")},
	}
	s.addDesk("receipts-none", page.TillPage{
		Heading: l.T("bl.title"), Back: "/x", Warnings: []string{l.T("bl.warn_soon")}, Query: day,
		Lists: []page.TillList{list}, Links: []page.Link{{URL: "/x", Label: l.T("bl.setup")}},
	})
	list.Rows = [][]page.TillCell{
		{{Text: number, URL: "/x", Small: l.Time(s.now)}, {Text: l.T("bl.unsigned")}, {Text: l.Number(24_000)}},
	}
	list.Notes = []string{l.T("bl.gap_lost", "27TAA 00000003", "00000011", l.Date(s.now))}
	s.addDesk("receipts", page.TillPage{
		Heading: l.T("bl.title"), Back: "/x", Query: day, Rows: []page.Row{{Label: l.T("bl.next"), Value: number}},
		Lists: []page.TillList{list},
		Ask:   &page.TillForm{Text: l.T("bl.report_text"), Action: "/x", Button: l.T("bl.report")},
		Form:  page.Form{Once: "x2"},
	})
	s.add("money-receipt", "", page.TillPage{
		Heading: l.T("bl.one", number), Warnings: []string{l.T("bl.replaced_by", "27TAA 00000013")},
		Rows: []page.Row{{Label: l.T("bl.total"), Value: l.Money(24_000)}}, Buttons: []page.Link{
			{URL: "/x", Label: l.T("bl.a4")}, {URL: "/x", Label: l.T("bl.xml")},
		},
	})
	for _, problems := range [][]page.Problem{nil, {{Field: "reason", Text: l.T("cash.why")}}} {
		name := "cash"
		if problems != nil {
			name = "cash-wrong"
		}
		s.addDesk(name, page.TillPage{
			Form: page.Form{Once: "x2", Problems: problems}, Heading: l.T("cash.title"), Query: day,
			Rows: []page.Row{{Label: l.T("cash.booked"), Value: l.Money(24_000)}},
			Ask: &page.TillForm{
				Action: "/x", Button: l.T("cash.close"), MoreTitle: l.T("cash.by_notes"),
				Fields: page.Beside([]page.Field{
					{Name: "counted", Label: l.T("cash.counted"), Kind: page.NumberField, Width: "m", Value: "20.000"},
					{Name: "reason", Label: l.T("cash.reason"), Kind: page.TextField, Optional: true},
				}, problems),
				More: []page.Field{{Name: "note-10000", Label: l.Money(10_000), Kind: page.NumberField, Width: "s", Value: "2"}},
			},
		})
	}
}
