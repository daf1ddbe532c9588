package payment

import (
	"motcua/node/web/sampler"
	"motcua/node/web/ui"
)

func sampleRates(s *sampler.Sampler) {
	l := s.Lang
	fee := feeRow{suffix: "-1.004873"}
	page := ui.Grid{
		Once:    "x2",
		Heading: l.T("own_rate.title"), Text: l.T("own_rate.text"), Action: "/x", Button: l.T("own_rate.save"),
		Fields: []ui.Field{basisField(l, nil)},
		Groups: []ui.GridGroup{{
			Title: l.T("own_rate.common"),
			Heads: ui.Heads(l,
				"own_rate.fee", "own_rate.in_force", "own_rate.amount", "own_rate.online", "own_rate.per"),
			Rows: []ui.GridRow{{
				Name:   ui.Cell{Text: s.Say("Xác nhận tình trạng hôn nhân", "Certificate of marital status")},
				Stored: fee.stored(l), Fields: fee.fields(l, nil),
			}},
		}},
	}
	s.AddDesk("rates", page)

	page.Problems = ui.FaultAt(l, "amount"+fee.suffix, "fault.money")
	s.AddDesk("rates-wrong", page)
}

func sampleTill(s *sampler.Sampler) {
	l := s.Lang
	sampleProvider(s)
	sampleRates(s)
	const number = "27TAA 00000012"
	day := []ui.Field{ui.DayField(l, "day", "bl.day", "04/01/2027")}
	list := ui.TillList{
		Title: l.T("bl.of_day"), Empty: l.T("bl.none"),
		Heads: ui.Heads(l, "takings.receipt", "col.state", "takings.sum"),
	}
	s.AddDesk("receipts-none", Takings{Fields: day, Unfolded: true, Receipts: &ui.TillPage{
		Warnings: []string{l.T("bl.warn_soon")},
		Lists:    []ui.TillList{list}, Links: []ui.Link{link(l, "bl.setup", "/x")},
	}})
	list.Rows = [][]ui.Cell{
		{{Text: number, URL: "/x", Small: l.Time(s.Now)}, {Text: l.T("bl.unsigned")}, {Text: l.Number(24_000)}},
	}
	list.Notes = []string{l.T("bl.gap_lost", "27TAA 00000003", "00000011", l.Date(s.Now))}
	s.AddDesk("receipts", Takings{Fields: day, Unfolded: true, Receipts: &ui.TillPage{
		Rows:  ui.Rows(l, "bl.next", number),
		Lists: []ui.TillList{list},
		Ask:   &ui.TillForm{Text: l.T("bl.report_text"), Action: "/x", Button: l.T("bl.report")},
		Once:  "x2",
	}})
	s.Add("money-receipt", "", ui.TillPage{
		Heading: l.T("bl.one", number), Warnings: []string{l.T("bl.replaced_by", "27TAA 00000013")},
		Rows: ui.Rows(l, "bl.total", l.Money(24_000)), Buttons: []ui.Link{
			link(l, "bl.a4", "/x"), link(l, "bl.xml", "/x"),
		},
	})
	for _, problems := range [][]ui.Problem{nil, {{Field: "reason", Text: l.T("cash.why")}}} {
		name := "cash"
		if problems != nil {
			name = "cash-wrong"
		}
		findings := []ui.Link{sampler.Link(s, "fee.over", l.Money(4000))}
		s.AddDesk(name, Takings{Problems: problems, Fields: day, Findings: findings, Cash: &ui.TillPage{
			Once: "x2",
			Rows: ui.Rows(l, "cash.booked", l.Money(24_000)),
			Ask: &ui.TillForm{
				Action: "/x", Button: l.T("cash.close"), MoreTitle: l.T("cash.by_notes"),
				Fields: ui.Beside([]ui.Field{
					{Name: "counted", Label: l.T("cash.counted"), Kind: ui.NumberField, Width: "m", Value: "20.000"},
					{Name: "reason", Label: l.T("cash.reason"), Kind: ui.TextField, Optional: true},
				}, problems),
				More: []ui.Field{{Name: "note-10000", Label: l.Money(10_000), Kind: ui.NumberField, Width: "s", Value: "2"}},
			},
		}})
	}
}
