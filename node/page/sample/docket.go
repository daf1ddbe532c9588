package sample

import (
	"motcua/node/page"
	"motcua/node/sheet"
	"motcua/node/text"
)

func sampleComplaints(s *sampler) {
	const code, words = "PA-H32.22327-7K2M-9QXD-4B8N", "Hồ sơ đã quá hạn năm ngày mà không ai báo."
	l, office := s.l, s.frame(page.Portal, "").Office.Name
	wrong := []page.Problem{{Field: "code", Text: l.T("complaint.unknown")}}
	s.add("complaints-wrong", "", page.Docket{
		Form: page.Form{Once: "x", Problems: wrong}, Heading: l.T("complaint.title"), Text: l.T("complaint.lead"),
		Buttons: []page.Link{{URL: "/x", Label: l.T("complaint.write")}},
		Ask: &page.TillForm{
			Title: l.T("complaint.look"), Action: "/x", Button: l.T("takings.show"),
			Fields: page.Beside([]page.Field{{Name: "code", Label: l.T("complaint.code"), Value: "PA"}}, wrong),
		},
	})
	one := page.Docket{
		Heading: l.T("complaint.kind.feedback"), Code: code, Back: "/x", Text: l.T("complaint.keep"),
		Tag: page.Tag{Label: l.T("complaint.late"), Tone: text.Bad}, Warnings: []string{l.T("complaint.stale", office)},
		Due:     &page.Due{At: s.now, Label: l.T("complaint.answer_by"), Late: true},
		Rows:    []page.Row{{Label: l.T("label.office"), Value: office}, {Label: l.T("complaint.matter"), Value: words}},
		Buttons: []page.Link{{URL: "/x", Label: l.T("complaint.do.add")}, {URL: "/x", Label: l.T("complaint.go_above")}},
		Links:   []page.Link{{URL: "/x", Label: l.T("letter.complaint_receipt")}},
		History: []page.Step{{Title: l.T("complaint.did.file"), Where: office, At: s.now}},
	}
	s.add("complaint-late", "", one)
	one.Tag, one.Due, one.Warnings, one.Text = page.Tag{Label: l.T("complaint.did.answer"), Tone: text.Good}, nil, nil, ""
	one.Quote = page.Row{Label: one.Tag.Label, Value: "Cơ quan xin lỗi ông/bà.\n" + l.T("complaint.further.feedback")}
	s.add("complaint-answered", "", one)
	none := page.TillList{
		Title: l.T("complaint.all"), Empty: l.T("complaint.none"),
		Heads: []string{l.T("complaint.code"), l.T("complaint.matter")},
	}
	some := none
	some.Rows = [][]page.TillCell{{{Text: code, URL: "/x", Small: one.Heading}, {Text: words}}}
	s.addDesk("complaint-list-none", page.Docket{Heading: l.T("complaint.title"), List: &none})
	s.addDesk("complaint-list", page.Docket{
		Heading: l.T("complaint.title"), List: &some, Query: []page.Field{
			page.DayField(l, "from", "takings.from", "01/10/2026"),
		},
	})
}

func sampleDelivery(s *sampler) {
	l, office := s.l, s.frame(page.Portal, "").Office
	s.add("delivery", "", page.Ask{
		Form: page.Form{Once: "x"}, Heading: l.T("delivery.title"), Button: l.T("act.delivery_do"), Action: "/x", Back: "/x",
		Fields: page.DeliveryFields(l, office.Name, "desk", office.Address,
			[]page.Option{{Value: "x", Label: office.Place}}),
	})
	wrong := []page.Problem{{Field: "collector", Text: l.T("delivery.no_identity")}}
	who := page.Beside(page.CollectorFields(l, func(string) string { return "" }), wrong)
	who[1].Section = ""
	s.addDesk("hand-out-wrong", page.Docket{
		Form: page.Form{Once: "x", Problems: wrong}, Heading: l.T("act.return"), Code: office.Code + "-261123-0001",
		Warnings: []string{l.T("delivery.unpaid", office.Name)}, Rows: []page.Row{
			{Label: l.T("label.root"), Value: office.Name},
		},
		FilesTitle: l.T("delivery.print"),
		Files:      []page.Download{{File: sheet.File{Name: "quyết định.pdf", Size: 48_000}, URL: "/x", Type: "PDF"}},
		Ask: &page.TillForm{
			Title: l.T("delivery.collector"), Action: "/x", Button: l.T("act.return_do"),
			Fields: who[:1], MoreTitle: l.T("delivery.proxy"), More: who[1:],
		},
	})
}
