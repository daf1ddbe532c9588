package page

import (
	"motcua/node/sheet"
	"motcua/node/text"
)

func sampleComplaints(s *sampler) {
	const code, words = "PA-H32.22327-7K2M-9QXD-4B8N", "Hồ sơ đã quá hạn năm ngày mà không ai báo."
	l, office := s.l, s.frame(Portal, "").Office.Name
	wrong := []Problem{{"code", l.T("complaint.unknown")}}
	s.add("complaints-wrong", "", Docket{
		Form: Form{Once: "x", Problems: wrong}, Heading: l.T("complaint.title"), Text: l.T("complaint.lead"),
		Buttons: []Link{{"/x", l.T("complaint.write")}},
		Ask: &TillForm{
			Title: l.T("complaint.look"), Action: "/x", Button: l.T("takings.show"),
			Fields: Beside([]Field{{Name: "code", Label: l.T("complaint.code"), Value: "PA"}}, wrong),
		},
	})
	one := Docket{
		Heading: l.T("complaint.kind.feedback"), Code: code, Back: "/x", Text: l.T("complaint.keep"),
		Tag: Tag{l.T("complaint.late"), text.Bad}, Warnings: []string{l.T("complaint.stale", office)},
		Due:     &Due{At: s.now, Label: l.T("complaint.answer_by"), Late: true},
		Rows:    []Row{{l.T("label.office"), office}, {l.T("complaint.matter"), words}},
		Buttons: []Link{{"/x", l.T("complaint.do.add")}, {"/x", l.T("complaint.go_above")}},
		Links:   []Link{{"/x", l.T("letter.complaint_receipt")}},
		History: []Step{{Title: l.T("complaint.did.file"), Where: office, At: s.now}},
	}
	s.add("complaint-late", "", one)
	one.Tag, one.Due, one.Warnings, one.Text = Tag{l.T("complaint.did.answer"), text.Good}, nil, nil, ""
	one.Quote = Row{one.Tag.Label, "Cơ quan xin lỗi ông/bà.\n" + l.T("complaint.further.feedback")}
	s.add("complaint-answered", "", one)
	none := TillList{
		Title: l.T("complaint.all"), Empty: l.T("complaint.none"),
		Heads: []string{l.T("complaint.code"), l.T("complaint.matter")},
	}
	some := none
	some.Rows = [][]TillCell{{{code, "/x", one.Heading}, {Text: words}}}
	s.addDesk("complaint-list-none", Docket{Heading: l.T("complaint.title"), List: &none})
	s.addDesk("complaint-list", Docket{
		Heading: l.T("complaint.title"), List: &some, Query: []Field{DayField(l, "from", "takings.from", "01/10/2026")},
	})
}

func sampleDelivery(s *sampler) {
	l, office := s.l, s.frame(Portal, "").Office
	s.add("delivery", "", Ask{
		Form: Form{Once: "x"}, Heading: l.T("delivery.title"), Button: l.T("act.delivery_do"), Action: "/x", Back: "/x",
		Fields: DeliveryFields(l, office.Name, "desk", office.Address, []Option{{Value: "x", Label: office.Place}}),
	})
	wrong := []Problem{{"collector", l.T("delivery.no_identity")}}
	who := Beside(CollectorFields(l, func(string) string { return "" }), wrong)
	who[1].Section = ""
	s.addDesk("hand-out-wrong", Docket{
		Form: Form{Once: "x", Problems: wrong}, Heading: l.T("act.return"), Code: office.Code + "-261123-0001",
		Warnings: []string{l.T("delivery.unpaid", office.Name)}, Rows: []Row{{l.T("label.root"), office.Name}},
		FilesTitle: l.T("delivery.print"),
		Files:      []Download{{File: sheet.File{Name: "quyết định.pdf", Size: 48_000}, URL: "/x", Type: "PDF"}},
		Ask: &TillForm{
			Title: l.T("delivery.collector"), Action: "/x", Button: l.T("act.return_do"),
			Fields: who[:1], MoreTitle: l.T("delivery.proxy"), More: who[1:],
		},
	})
}
