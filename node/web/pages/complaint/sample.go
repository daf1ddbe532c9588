package complaint

import (
	"motcua/node/base/i18n"
	"motcua/node/web/sampler"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// Samples adds the feature's pages in each of their states.
func Samples(s *sampler.Sampler) {
	const code, words = "PA-H32.22327-7K2M-9QXD-4B8N", "Hồ sơ đã quá hạn năm ngày mà không ai báo."
	l, office := s.Lang, s.Frame(ui.Portal, "").Office.Name
	wrong := ui.FaultAt(l, "code", "complaint.unknown")
	s.Add("complaints-wrong", "", ui.Docket{
		Once: "x", Problems: wrong, Heading: l.T("complaint.title"), Text: l.T("complaint.lead"),
		Buttons: []ui.Link{sampler.Link(s, "complaint.write")},
		Ask: &ui.TillForm{
			Title: l.T("complaint.look"), Action: "/x", Button: l.T("takings.show"),
			Fields: ui.Beside([]ui.Field{{Name: "code", Label: l.T("complaint.code"), Value: "PA"}}, wrong),
		},
	})
	one := ui.Docket{
		Heading: l.T("complaint.kind.feedback"), Code: code, Back: "/x", Text: l.T("complaint.keep"),
		Tag: site.Tag(l, "complaint.late", i18n.Bad), Warnings: []string{l.T("complaint.stale", office)},
		Due: &ui.Due{At: s.Now, Label: l.T("complaint.answer_by"), Late: true},
		Rows: ui.Rows(l,
			"label.office", office,
			"complaint.matter", words),
		Buttons: []ui.Link{sampler.Link(s, "complaint.do.add"), sampler.Link(s, "complaint.go_above")},
		Links:   []ui.Link{sampler.Link(s, "letter.complaint_receipt")},
		History: []ui.Step{{Title: l.T("complaint.did.file"), Where: office, At: s.Now}},
	}
	s.Add("complaint-late", "", one)
	one.Tag, one.Due, one.Warnings, one.Text = site.Tag(l, "complaint.did.answer", i18n.Good), nil, nil, ""
	one.Quote = ui.Row{Label: one.Tag.Label, Value: "Cơ quan xin lỗi ông/bà.\n" + l.T("complaint.further.feedback")}
	s.Add("complaint-answered", "", one)
	none := ui.TillList{
		Title: l.T("complaint.all"), Empty: l.T("complaint.none"),
		Heads: ui.Heads(l, "complaint.code", "complaint.matter"),
	}
	some := none
	some.Rows = [][]ui.Cell{{{Text: code, URL: "/x", Small: one.Heading}, {Text: words}}}
	s.AddDesk("complaint-list-none", ui.Docket{Heading: l.T("complaint.title"), List: &none})
	s.AddDesk("complaint-list", ui.Docket{
		Heading: l.T("complaint.title"), List: &some, Query: []ui.Field{
			ui.DayField(l, "from", "takings.from", "01/10/2026"),
		},
	})
}
