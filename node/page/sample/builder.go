package sample

import "motcua/node/page"

func sampleBuilder(s *sampler) {
	l := s.l
	name, members := s.t("Họ, chữ đệm, tên", "Full name"), s.t("Thành viên hộ", "Members of the household")
	b := page.Builder{
		Form: page.Form{Once: "0123456789abcdef"}, Heading: l.T("builder.title"), Over: "1.001193", Back: "/x",
		Action: "/x", Links: []page.Link{{Label: l.T("builder.add"), URL: "/x"}},
		Facts: []page.Row{{Label: l.T("builder.f.first_day"), Value: "01/07/2025"}},
		Doubts: []page.Doubt{{
			Link: page.Link{Label: members, URL: "/x"}, Note: "Mục này chỉ thấy trong một bản chép.",
		}},
		Outline: []page.OutlineItem{
			{ID: "name", Label: name, URL: "/x", Facts: l.T("builder.kind.line"), Down: "name:2"},
			{
				ID: "members", Label: members, URL: "/x", Facts: l.T("builder.kind.table"), Up: "members:1", Add: "/x",
				Unsure: true, Open: true,
				Parts: []page.OutlineItem{{ID: "members.name", Label: name, URL: "/x", Facts: l.T("builder.kind.line")}},
			},
		},
		Preview: page.Preview{
			Title: s.t("Tờ khai", "Declaration"), Answer: l.T("centre.trial"),
			Links:  []page.Link{{Label: l.T("builder.preview_other"), URL: "/x"}},
			Fields: []page.Field{{Name: "try-name", Label: name, Kind: page.TextField}},
		},
	}
	s.addDesk("builder-outline", b)

	fault := page.Problem{Field: "question", Text: l.T("centre.missing", l.T("builder.f.question"))}
	b.Problems, b.Outline, b.Was = []page.Problem{fault}, nil, "question="
	b.Topics = []page.Topic{
		{Lines: [][]page.Field{{
			{Name: "question", Label: l.T("builder.f.question"), Kind: page.TextField, Error: fault.Text},
			{Name: "question_en", Label: l.T("builder.f.question_en"), Kind: page.TextField, Value: "Full name"},
		}}},
		{Title: l.T("builder.topic.remove"), Lines: [][]page.Field{{
			{Name: "remove", Label: l.T("builder.f.remove"), Kind: page.CheckField},
		}}},
	}
	s.addDesk("builder-settings-wrong", b)
}
