package sample

import (
	"time"

	"motcua/node/dossier"
	"motcua/node/letter"
	"motcua/node/page"
	"motcua/node/sheet"
	"motcua/node/text"
)

func sampleCases(s *sampler, status dossier.Status, n int) []page.Case {
	var out []page.Case
	names := []string{
		"Nguyễn Văn Hải", "Phạm Thị Thu Hương", "Công ty TNHH Thương mại và Dịch vụ Hải sản Vĩnh Lương", "Lê Ý",
		"Đỗ Quỳnh Như",
	}
	for i := range n {
		due := s.now.Add(time.Duration(i*30-40) * time.Hour)
		c := page.Case{
			Code: "H32.22327-26112" + string(rune('0'+i)) + "-0007", URL: "/x", Applicant: names[i%len(names)],
			Procedure: sampleServices(s)[i%5].Name, Tag: sampleTag(s, status), Due: due, Left: s.l.Left(due, s.now),
			Late: due.Before(s.now),
		}
		if i == 0 {
			c.Who = s.l.T("list.born", "1985") + " · " + "Thôn Võ Cang, xã Vĩnh Trung"
		}
		if i == 1 {
			c.Owed = s.l.T("fee.owing", s.l.Money(16_000))
		}
		if status == dossier.StatusWaiting {
			c.Holder = s.t("UBND thành phố Nha Trang", "Nha Trang City")
		}
		out = append(out, c)
	}
	return out
}

func sampleCounts(s *sampler, busy bool) []page.Count {
	out := []page.Count{
		{Label: s.l.T("today.new"), URL: "/x", N: 4, Alarm: false}, {Label: s.l.T("today.requests"), URL: "/x", N: 1,
			Alarm: false}, {Label: s.l.T("today.work"), URL: "/x", N: 27, Alarm: false},
		{Label: s.l.T("today.overdue"), URL: "/x", N: 2, Alarm: true},
		{Label: s.l.T("today.waiting"), URL: "/x", N: 9, Alarm: false}, {Label: s.l.T("today.return"), URL: "/x", N: 3,
			Alarm: false}, {Label: s.l.T("today.sync"), URL: "/x", N: 1, Alarm: true},
	}
	for i := range out {
		if !busy {
			out[i].N = 0
		}
	}
	return out
}

func sampleBar(s *sampler, status dossier.Status, late bool) page.Bar {
	due := sampleDue(s, late).At
	return page.Bar{
		Heading: s.l.T("label.dossier"), Code: "H32.22327-261120-0007", Procedure: sampleDraft(s).Procedure,
		Applicant: "Nguyễn Văn Hải",
		Detail:    "0905 123 456", Tag: sampleTag(s, status), Due: due, Left: s.l.Left(due, s.now), Late: late,
	}
}

func sampleDeskPages(s *sampler) {
	l := s.l
	more := page.Link{URL: "/x", Label: l.N("today.all", 9)}
	today := page.Today{Counts: sampleCounts(s, true), Lists: []page.Worklist{
		{Title: l.T("work.news"), More: more, Table: sampleWorkTable(s, dossier.StatusProcessing, 2)},
		{Title: l.T("today.waiting"), More: more, Table: sampleWorkTable(s, dossier.StatusWaiting, 4)},
	}}
	today.Attention = sampleCounts(s, true)[3:5]
	today.Menu = page.Menu{
		{Title: l.T("menu.money"),
			Links: []page.Link{{URL: "/x", Label: l.T("takings.title")}, {URL: "/x", Label: l.T("cash.title")}}},
	}
	s.addDesk("menu", today.Menu)
	s.addDesk("today", today)
	s.addDesk("today-empty", page.Today{Counts: sampleCounts(s, false)})
	s.cut("today-cut", page.Desk, today)
	sampleHandOver(s, today)
	sampleLists(s)
	sampleDeskSubmission(s)
	sampleDeskCase(s)
	sampleActs(s)
	sampleOutbox(s)
}

func sampleHandOver(s *sampler, today page.Today) {
	l, day := s.l, s.l.Date(s.now)
	today.Closing, today.HandOver = l.T("handover.notice", day, "31"), "/x"
	s.addDesk("today-closing", today)
	p := page.HandOver{Lead: l.T("handover.lead", day, "NQ 1667/NQ-UBTVQH15"), Order: "/x", Rows: []page.Row{
		{Label: l.T("handover.to"), Value: s.t("UBND phường Bắc Nha Trang", "Bắc Nha Trang Ward")},
		{Label: l.T("handover.left"), Value: "31"}, {Label: l.T("handover.submissions"), Value: "2"},
		{Label: l.T("handover.under_way"), Value: "0"}, {Label: l.T("handover.taken"), Value: "0"},
		{Label: l.T("handover.ended"), Value: l.Number(12480)}, {Label: l.T("handover.ended_taken"), Value: "0"},
	}, Submissions: true}
	s.addDesk("hand-over", p)
	p.Order, p.State, p.Submissions = "", l.T("handover.ordered"), false
	s.addDesk("hand-over-ordered", p)
	p.State, p.Hindrance = l.T("handover.hindered"),
		"hand over chain 47e99e656aa1: open file 9f86d081884c: no space left on device"
	s.addDesk("hand-over-hindered", p)
}

func sampleDeskSubmission(s *sampler) {
	bar := sampleBar(s, dossier.StatusSubmitted, false)
	bar.Heading, bar.Code, bar.Due, bar.Detail = s.l.T("label.submission"), "N4K7-Q2MX-8RTD", time.Time{},
		s.l.T("submission.from", s.t("UBND phường Lộc Thọ", "Lộc Thọ Ward"), s.l.Time(s.now))
	p := page.Submission{
		Form: page.Form{Once: "a1"}, OnceRefuse: "a2", Bar: bar, Groups: sampleGroups(s), Slots: sampleSlots(s, false),
		Today: sampleDue(s, false), Reason: page.ReasonField(s.l, ""), Warnings: []string{
			s.l.T("submission.short", s.t("Biên bản ủy quyền", "Authorisation")),
		},
	}
	p.Groups[1].Change = ""
	s.addDesk("submission", p)
	p.Problems = []page.Problem{{Field: "reason", Text: s.l.T("fault.reason")}}
	p.Reason = p.Reason.With(p.Problems)
	s.addDesk("submission-wrong", p)
	p.Problems, p.Deny = nil, s.t("Vai trò của tài khoản này không cho phép. Hãy chuyển cho người có thẩm quyền.",
		"Your role does not allow this. Hand it to somebody whose role does.")
	s.addDesk("submission-denied", p)
}

func sampleDeskCase(s *sampler) {
	l := s.l
	p := page.DeskDossier{
		Bar: sampleBar(s, dossier.StatusWaiting, false), Steps: sampleSteps(s), Groups: sampleGroups(s)[:1], Slots: sampleSlots(s, true),
		History: sampleSteps(s)[:2], Evidence: "/vi/desk/evidence/4f1c22", Chain: "9f31c0a2",
		Due: sampleDue(s, false), Prints: []page.Print{samplePrint(s, letter.Receipt)}, Pending: []string{
			l.T("case.pending_line", l.T("parcel.request"), l.Time(s.now)),
		},
		Acts: []page.Act{
			{Label: l.T("act.step"),
				Why: s.t("Đang chờ cơ quan phối hợp báo kết quả.", "Waiting for the answer of the other office.")},
			{Label: l.T("act.return"),
				Why: s.t("Phải hoàn thành các bước trước đã.", "The steps before this must be finished first.")},
		},
	}
	s.addDesk("case-waiting", p)
	shared := p
	shared.Liaison = sampleLiaison(s)
	s.addDesk("case-liaison", shared)
	p.Bar, p.Acts = sampleBar(s, dossier.StatusProcessing, true), []page.Act{
		{Label: l.T("act.forward"), URL: "/x/forward", Why: "", Main: true, Rare: false},
		{Label: l.T("act.step"), URL: "", Why: s.t("Bước này do cơ quan khác thực hiện. Hãy chuyển hồ sơ.",
			"This step belongs to another office. Forward the dossier."), Main: false, Rare: false},
	}
	p.Due, p.Pending = sampleDue(s, true), nil
	f := s.frame(page.Desk, "Lê Quang Minh")
	f.Notice = l.T("notice.step")
	s.put("case-late", f, p)
	sampleTeamwork(s, p)
	sampleSigned(s, p)
	p.Forgotten = []string{l.T("forgotten.acts"), l.T("forgotten.code", "N4K7-Q2MX-8RTD")}
	p.Forked, p.EndedAt = true, l.T("case.ended_at", s.t("UBND phường Vĩnh Hòa", "Vĩnh Hòa Ward"))
	p.Acts, p.Reason, p.Results = nil, s.long(s.t("Không đủ điều kiện.", "The conditions are not met.")),
		[]page.Download{{
			File: sheet.File{Name: "thong-bao.pdf", Size: 10_000},
			Type: "PDF", URL: "/x",
		}}
	p.Bar = sampleBar(s, dossier.StatusReturned, false)
	s.addDesk("case-ended", p)
}

func sampleActs(s *sampler) {
	l := s.l
	do := page.Do{Form: page.Form{Once: "x1"}, Bar: sampleBar(s, dossier.StatusProcessing, false), Back: "/x", Action: "/x"}
	forward := do
	forward.Heading, forward.Button, forward.Text, forward.Fields = l.T("act.forward"), l.T("act.forward_do"),
		l.T("act.forward_text", s.t("UBND thành phố Nha Trang", "Nha Trang City")), []page.Field{page.NoteField(l, "")}
	s.addDesk("act-forward", forward)
	decide := do
	decide.Heading, decide.Button, decide.Upload, decide.Fields = l.T("act.decide"), l.T("act.decide_do"), true,
		page.DecideFields(l, "", "")
	decide.Fields = append(decide.Fields, page.ResultFileField(l))
	s.addDesk("act-decide", decide)
	sampleSigning(s, decide)
	decide.Problems = []page.Problem{
		{Field: "outcome", Text: l.T("fault.outcome")}, {Field: "reason", Text: l.T("fault.reason")},
		{Field: "file", Text: l.T("fault.file_type")},
	}
	decide.Fields = page.Beside(decide.Fields, decide.Problems)
	s.addDesk("act-decide-wrong", decide)
	back := do
	back.Heading, back.Button, back.Text, back.Fields = l.T("act.return"), l.T("act.return_do"),
		l.T("act.return_text"), []page.Field{page.MethodField(l, "desk"), page.NoteField(l, "")}
	s.addDesk("act-return", back)
}

func sampleOutbox(s *sampler) {
	l := s.l
	s.addDesk("outbox", page.Outbox{
		Form: page.Form{Once: "o1", Problems: []page.Problem{{Field: "stick", Text: l.T("fault.stick_damaged")}}},
		Line: page.Tag{Label: l.T("outbox.up"), Tone: text.Good}, Edition: 41, EditionAt: s.now, Reached: 12,
		Known: 12, Stick: "/x",
	})
	plan := page.Parcel{
		To: s.t("Sở Xây dựng", "Department of Construction"), What: l.T("parcel.request"),
		Code: "H32.22327-261118-0003", Since: s.now.Add(-3 * time.Hour),
		Done: 61 << 20, Bytes: 212 << 20, Next: l.T("outbox.sending"),
	}
	late := page.Parcel{
		To: s.t("UBND xã Trường Sa", "Trường Sa Commune"), What: l.T("parcel.submission"), Code: "N4K7-Q2MX-8RTD",
		Since: s.now.AddDate(0, 0, -33),
		Why:   l.T("parcel.why.unreachable"), Office: "x", Keep: "/x", Stick: "/x",
	}
	s.cut("outbox-cut", page.Desk, page.Outbox{
		ParcelPages: page.Pager{First: 51, Last: 100, Total: 3000, Before: "/x", After: "/x"},
		Form:        page.Form{Once: "o1"},
		Line:        page.Tag{Label: l.T("outbox.down"), Tone: text.Bad}, Edition: 41,
		EditionAt: s.now.Add(-26 * time.Hour), Known: 12,
		Parcels: []page.Parcel{
			{To: s.t("UBND thành phố Nha Trang", "Nha Trang City"), What: l.T("parcel.request"),
				Code: "H32.22327-261120-0007", Since: s.now.Add(-20 * time.Hour), Last: s.now, Tries: 41,
				Why: l.T("parcel.why.unreachable"), Raised: true, Within: 4 * time.Hour, Bytes: 18 << 10,
				Next: l.T("outbox.next", l.Clock(s.now.Add(2*time.Minute))), Way: l.T("outbox.by_relay")},
			plan,
			{To: s.t("UBND xã Trường Sa", "Trường Sa Commune"), What: l.T("parcel.submission"), Since: s.now, Bytes: 4 << 10},
		},
		Late: []page.Parcel{late}, Retry: "/x", Stick: "/x",
		Untold: sampleCases(s, dossier.StatusSupplement, 2),
		Refused: []page.Parcel{{
			To: s.t("UBND xã Trường Sa", "Trường Sa Commune"), What: l.T("parcel.submission"), Code: "N4K7-Q2MX-8RTD",
			Why: l.T("parcel.refused.unwelcome"), Fix: l.T("parcel.fix.unwelcome"),
		}},
	})
}
