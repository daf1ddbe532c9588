package console

import (
	"motcua/node/web/sampler"
	"motcua/node/web/ui"
)

func sampleBuilder(s *sampler.Sampler) {
	l := s.Lang
	name, members := s.Say("Họ, chữ đệm, tên", "Full name"), s.Say("Thành viên hộ", "Members of the household")
	b := builderPage{
		Once: "0123456789abcdef", Heading: l.T("builder.title"), Over: "1.001193", Back: "/x",
		Action: "/x", Links: []ui.Link{sampler.Link(s, "builder.add")},
		Facts: ui.Rows(l, "builder.f.first_day", "01/07/2025"),
		Doubts: []builderDoubt{{
			Label: members, URL: "/x", Note: "Mục này chỉ thấy trong một bản chép.",
		}},
		Outline: []outlineItem{
			{ID: "name", Label: name, URL: "/x", Facts: l.T("builder.kind.line"), Down: "name:2"},
			{
				ID: "members", Label: members, URL: "/x", Facts: l.T("builder.kind.table"), Up: "members:1", Add: "/x",
				Unsure: true, Open: true,
				Parts: []outlineItem{{ID: "members.name", Label: name, URL: "/x", Facts: l.T("builder.kind.line")}},
			},
		},
		Preview: formPreview{
			Title: s.Say("Tờ khai", "Declaration"), Answer: l.T("centre.trial"),
			Links:  []ui.Link{sampler.Link(s, "builder.preview_other")},
			Fields: []ui.Field{{Name: "try-name", Label: name, Kind: ui.TextField}},
		},
	}
	s.AddDesk("builder-outline", b)

	fault := ui.Problem{Field: "question", Text: l.T("centre.missing", l.T("builder.f.question"))}
	b.Problems, b.Outline, b.Was = []ui.Problem{fault}, nil, "question="
	b.Topics = []settingsTopic{
		{Lines: [][]ui.Field{{
			{Name: "question", Label: l.T("builder.f.question"), Kind: ui.TextField, Error: fault.Text},
			{Name: "question_en", Label: l.T("builder.f.question_en"), Kind: ui.TextField, Value: "Full name"},
		}}},
		{Title: l.T("builder.topic.remove"), Lines: [][]ui.Field{{
			{Name: "remove", Label: l.T("builder.f.remove"), Kind: ui.CheckField},
		}}},
	}
	s.AddDesk("builder-settings-wrong", b)
}
