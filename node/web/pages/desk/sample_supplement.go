package desk

import (
	"time"

	"motcua/node/base/i18n"
	"motcua/node/dossier"
	"motcua/node/dossier/letter"
	"motcua/node/dossier/status"
	"motcua/node/web/pages/portal"
	"motcua/node/web/sampler"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// sampleSupplements are the pages about what an applicant is asked for.
func sampleSupplements(s *sampler.Sampler) {
	l, name := s.Lang, "Nguyễn Văn Hải"
	items := []ui.Item{
		{Name: s.Say("Biên bản ủy quyền", "Authorisation"),
			Reason: s.Long(s.Say("Chưa có xác nhận của UBND xã; đề nghị chụp lại cả hai mặt.",
				"Not confirmed by the commune; photograph both sides."))},
		{
			Name:   s.Say("Quan hệ với liệt sĩ", "Relation"),
			Reason: s.Say("Ghi rõ cháu nội hay cháu ngoại.", "Say on which side."),
		},
	}
	asked := &ui.Asked{
		Once: "s1", Begin: "/x", Until: s.Now.AddDate(0, 0, 9), Items: items,
		Note:  s.Say("Mang bản chính khi đến nhận kết quả.", "Bring the originals when you collect the result."),
		Clock: l.T("ask.clock", l.Time(s.Now)),
	}
	root := s.Say("UBND xã Vĩnh Lương", "Vĩnh Lương Commune")
	d := portal.Dossier{
		Code: "H32.22327-261120-0007", Procedure: sampler.Draft(s).Procedure, Root: root, Holder: root, Accepted: true,
		Submitted: s.Now, AcceptedAt: s.Now,
		Standing: sampler.Words(s, status.Supplement), AsOf: s.Now, Fresh: true, Steps: sampler.Steps(s), Ask: asked,
		Withdraw: "/x",
	}
	s.Add("dossier-asked", name, d)
	sent := *asked
	sent.Sent, d.Ask, d.Unheard = l.T("ask.sent", root), &sent, l.T("reply.lost", l.Time(s.Now), root)
	d.Standing = i18n.StateWords{Label: l.T("headline.replied"), Tone: i18n.Info}
	s.Add("dossier-replied", name, d)
	draft := sampler.Draft(s)
	draft.Reply = d.Code
	s.Add("reply", name, portal.Tasks{
		Once: "t1", Draft: draft, Tasks: []ui.Task{
			{Name: l.T("tasks.papers"), URL: "/x", Tag: site.Tag(l, "tasks.todo", i18n.Info)},
			{Name: l.T("reply.check"), Tag: site.Tag(l, "tasks.later", i18n.Quiet)},
		},
	})
	s.Add("reply-check", name, portal.Check{
		Once: "c1", Draft: draft, Slots: sampler.Slots(s, true)[:2], Ready: true,
		Warnings: []string{l.T("reply.left", items[0].Name)},
	})

	bar := sampler.Bar(s, dossier.StatusSupplement, false)
	bar.Due = time.Time{}
	deskAsked := *asked
	deskAsked.Begin = ""
	s.AddDesk("case-asked", DeskDossier{
		Bar: bar, Ask: &deskAsked, Wish: &Wish{From: root, Items: items[:1]}, Steps: sampler.Steps(s),
		Slots: sampler.Slots(s, true),
		Acts: []ui.Act{
			{Label: l.T("act.complete"), URL: "/x", Main: true},
			{Label: l.T("act.stop"), URL: "/x", Rare: true},
		},
		Prints: []ui.Print{
			sampler.Print(s, letter.Receipt), sampler.Print(s, letter.Ask),
			*sampler.FormPrint(s, "formprint.filled"),
		},
		Told: sampleTold(s),
	})
	sampleAskForms(s, bar)
}

func sampleAskForms(s *sampler.Sampler, bar ui.Bar) {
	l := s.Lang
	do := SampleAct(s)
	do.Bar = bar
	papers := []ui.Field{
		{Name: "paper-a", Label: s.Say("Đơn đề nghị (Mẫu số 18)", "Application (form 18)"),
			Hint: l.T("ask.has", "don-de-nghi.pdf")},
		{Name: "paper-b", Label: s.Say("Biên bản ủy quyền", "Authorisation"), Hint: l.T("ask.has_not")},
	}
	answers := []ui.Field{
		{Name: "answer-a", Label: s.Say("Quan hệ với liệt sĩ", "Relation"),
			Hint: l.T("ask.stated", s.Say("Cháu", "Grandchild"))},
	}
	ask := do
	ask.Heading, ask.Text, ask.Button = l.T("act.ask"), l.T("act.ask_text"), l.T("act.ask_do")
	ask.Fields = AskFields(l, papers, answers, 2, func(string) string { return "" })
	ask.Fields = append(ask.Fields, ReplyDayField(l, "04/12/2026"), ui.NoteField(l, ""))
	SampleBeside(s, "act-ask", ask)
	ask.Problems = []ui.Problem{
		{Text: s.Say("Chọn ít nhất một nội dung cần bổ sung, hoàn thiện.",
			"Choose at least one thing that is missing or wrong.")}, {Field: "until", Text: l.T("fault.date")},
	}
	ask.Fields = ui.Beside(ask.Fields, ask.Problems)
	SampleBeside(s, "act-ask-wrong", ask)
	extend := do
	extend.Heading, extend.Text, extend.Button = l.T("act.extend"), l.T("act.extend_text", l.Time(s.Now)),
		l.T("act.extend_do")
	extend.Fields = []ui.Field{ui.DayField(l, "until", "act.new_due", ""), ui.WhyField(l, "", false)}
	SampleBeside(s, "act-extend", extend)
	stop := do
	stop.Heading, stop.Text, stop.Button, stop.Danger = l.T("act.stop"), l.T("act.stop_text"), l.T("act.stop_do"), true
	stop.Fields = []ui.Field{
		{Name: "cause", Label: l.T("act.cause"), Kind: ui.RadioField,
			Options: []ui.Option{{Value: "1", Label: i18n.Upper(l.T("act.cause_1"))},
				{Value: "2", Label: i18n.Upper(l.T("act.cause_2"))}}}, ui.WhyField(l, "", true),
	}
	SampleBeside(s, "act-stop", stop)
}

func sampleTold(s *sampler.Sampler) ui.Told {
	l, asked := s.Lang, s.Lang.T("told.asked")
	return ui.Told{
		Lines: []string{
			l.T("told.waits", l.T("told.by_sms"), asked),
			l.T("told.sent", l.Time(s.Now), l.T("told.by_mail"), l.T("told.accepted")),
			l.T("told.missed", l.T("told.by_mail"), "nguyen.van.hai@vidu.vn", l.T("told.accepted")),
		},
		Failed: []string{l.T("told.bad", l.T("told.by_mail"), "nguyen.van.hai@vidu.vn", asked, "550 5.1.1")},
	}
}
