package sample

import (
	"time"

	"motcua/node/dossier"
	"motcua/node/letter"
	"motcua/node/page"
	"motcua/node/text"
)

// sampleSupplements are the pages about what an applicant is asked for.
func sampleSupplements(s *sampler) {
	l, name := s.l, "Nguyễn Văn Hải"
	items := []page.Item{
		{Name: s.t("Biên bản ủy quyền", "Authorisation"),
			Reason: s.long(s.t("Chưa có xác nhận của UBND xã; đề nghị chụp lại cả hai mặt.",
				"Not confirmed by the commune; photograph both sides."))},
		{Name: s.t("Quan hệ với liệt sĩ", "Relation"), Reason: s.t("Ghi rõ cháu nội hay cháu ngoại.", "Say on which side.")},
	}
	asked := &page.Asked{
		Once: "s1", Begin: "/x", Until: s.now.AddDate(0, 0, 9), Items: items,
		Note:  s.t("Mang bản chính khi đến nhận kết quả.", "Bring the originals when you collect the result."),
		Clock: l.T("ask.clock", l.Time(s.now)),
	}
	root := s.t("UBND xã Vĩnh Lương", "Vĩnh Lương Commune")
	d := page.Dossier{
		Code: "H32.22327-261120-0007", Procedure: sampleDraft(s).Procedure, Root: root, Holder: root, Accepted: true,
		Submitted: s.now, AcceptedAt: s.now,
		Standing: l.State(dossier.StatusSupplement), AsOf: s.now, Fresh: true, Steps: sampleSteps(s), Ask: asked, Withdraw: "/x",
	}
	s.add("dossier-asked", name, d)
	sent := *asked
	sent.Sent, d.Ask, d.Unheard = l.T("ask.sent", root), &sent, l.T("reply.lost", l.Time(s.now), root)
	s.add("dossier-replied", name, d)
	draft := sampleDraft(s)
	draft.Reply = d.Code
	s.add("reply", name, page.Tasks{
		Form: page.Form{Once: "t1"}, Draft: draft, Tasks: []page.Task{
			{Name: l.T("tasks.papers"), URL: "/x", Tag: page.Tag{Label: l.T("tasks.todo"), Tone: text.Info}},
			{Name: l.T("reply.check"), URL: "", Tag: page.Tag{Label: l.T("tasks.later"), Tone: text.Quiet}},
		},
	})
	s.add("reply-check", name, page.Check{
		Form: page.Form{Once: "c1"}, Draft: draft, Slots: sampleSlots(s, true)[:2], Ready: true,
		Warnings: []string{l.T("reply.left", items[0].Name)},
	})

	bar := sampleBar(s, dossier.StatusSupplement, false)
	bar.Due = time.Time{}
	deskAsked := *asked
	deskAsked.Begin = ""
	s.addDesk("case-asked", page.DeskDossier{
		Bar: bar, Ask: &deskAsked, Wish: &page.Wish{From: root, Items: items[:1]}, Steps: sampleSteps(s),
		Slots: sampleSlots(s, true), Chain: "9f31c0a2",
		Acts: []page.Act{
			{Label: l.T("act.complete"), URL: "/x", Why: "", Main: true, Rare: false},
			{Label: l.T("act.stop"), URL: "/x", Why: "", Main: false, Rare: true},
		},
		Prints: []page.Print{samplePrint(s, letter.Receipt), samplePrint(s, letter.Ask), *sampleFormPrint(s, "formprint.filled")},
		Told:   sampleTold(s),
	})
	sampleAskForms(s, bar)
}

func sampleAskForms(s *sampler, bar page.Bar) {
	l := s.l
	do := page.Do{Form: page.Form{Once: "x1"}, Bar: bar, Back: "/x", Action: "/x"}
	papers := []page.Field{
		{Name: "paper-a", Label: s.t("Đơn đề nghị (Mẫu số 18)", "Application (form 18)"),
			Hint: l.T("ask.has", "don-de-nghi.pdf")},
		{Name: "paper-b", Label: s.t("Biên bản ủy quyền", "Authorisation"), Hint: l.T("ask.has_not")},
	}
	answers := []page.Field{
		{Name: "answer-a", Label: s.t("Quan hệ với liệt sĩ", "Relation"),
			Hint: l.T("ask.stated", s.t("Cháu", "Grandchild"))},
	}
	ask := do
	ask.Heading, ask.Text, ask.Button = l.T("act.ask"), l.T("act.ask_text"), l.T("act.ask_do")
	ask.Fields = page.AskFields(l, papers, answers, 2, func(string) string { return "" })
	ask.Fields = append(ask.Fields, page.ReplyDayField(l, "04/12/2026"), page.NoteField(l, ""))
	s.addDesk("act-ask", ask)
	ask.Problems = []page.Problem{
		{Field: "", Text: s.t("Chọn ít nhất một nội dung cần bổ sung, hoàn thiện.",
			"Choose at least one thing that is missing or wrong.")}, {Field: "until", Text: l.T("fault.date")},
	}
	ask.Fields = page.Beside(ask.Fields, ask.Problems)
	s.addDesk("act-ask-wrong", ask)
	extend := do
	extend.Heading, extend.Text, extend.Button = l.T("act.extend"), l.T("act.extend_text", l.Time(s.now)),
		l.T("act.extend_do")
	extend.Fields = []page.Field{page.DayField(l, "until", "act.new_due", ""), page.WhyField(l, "", false)}
	s.addDesk("act-extend", extend)
	stop := do
	stop.Heading, stop.Text, stop.Button, stop.Danger = l.T("act.stop"), l.T("act.stop_text"), l.T("act.stop_do"), true
	stop.Fields = []page.Field{
		{Name: "cause", Label: l.T("act.cause"), Kind: page.RadioField,
			Options: []page.Option{{Value: "1", Label: text.Upper(l.T("act.cause_1"))},
				{Value: "2", Label: text.Upper(l.T("act.cause_2"))}}}, page.WhyField(l, "", true),
	}
	s.addDesk("act-stop", stop)
}

func sampleTold(s *sampler) page.Told {
	l, asked := s.l, s.l.T("told.asked")
	return page.Told{
		Lines: []string{
			l.T("told.waits", l.T("told.by_sms"), asked),
			l.T("told.sent", l.Time(s.now), l.T("told.by_mail"), l.T("told.accepted")),
			l.T("told.missed", l.T("told.by_mail"), "nguyen.van.hai@vidu.vn", l.T("told.accepted")),
		},
		Failed: []string{l.T("told.bad", l.T("told.by_mail"), "nguyen.van.hai@vidu.vn", asked, "550 5.1.1")},
	}
}
