package desk

import (
	"strconv"
	"time"

	"motcua/node/base/i18n"
	"motcua/node/dossier"
	"motcua/node/web/sampler"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

func sampleDeskPages(s *sampler.Sampler) {
	l := s.Lang
	more := ui.Link{URL: "/x", Label: l.N("today.all", 9)}
	today := Today{Lists: []Worklist{
		{Title: l.T("work.news"), More: more, Table: sampleWorkTable(s, dossier.StatusProcessing, 2)},
		{Title: l.T("today.waiting"), More: more, Table: sampleWorkTable(s, dossier.StatusWaiting, 4)},
	}}
	today.Lists[0].Table.Rows[0].Proceed = "/x"
	today.Attention = sampler.Counts(s)[6:]
	pages := []ui.RailGroup{{Title: s.Lang.T("menu.system"), Links: []ui.RailLink{
		{Label: s.Lang.T("outbox.title"), URL: "/x", Icon: "send", About: s.Lang.T("about.outbox")},
		{Label: s.Lang.T("data.title"), URL: "/y", Icon: "disk", About: s.Lang.T("about.data")},
	}}}
	s.AddDesk("settings", ui.Pages{Once: "once", Settings: true, Groups: pages})
	s.AddDesk("menu", ui.Pages{Groups: pages, Folded: pages})
	f := s.Frame(ui.Desk, "Lê Quang Minh")
	f.Shell.Filters = []ui.View{{Label: l.T("list.mine"), URL: "/x", N: 16}, {Label: l.T("work.nobody"), URL: "/y", N: 2}}
	s.Put("today", f, today)
	s.AddDesk("today-empty", Today{})
	s.Cut("today-cut", ui.Desk, today)
	sampleHandOver(s, today)
	sampleLists(s)
	sampleSubmission(s)
	sampleDossier(s)
	sampleActs(s)
	sampleOutbox(s)
}

func SampleCases(s *sampler.Sampler, status dossier.Status, n int) []Case {
	var out []Case
	names := []string{
		"Nguyễn Văn Hải", "Phạm Thị Thu Hương", "Công ty TNHH Thương mại và Dịch vụ Hải sản Vĩnh Lương", "Lê Ý",
		"Đỗ Quỳnh Như",
	}
	for i := range n {
		due := s.Now.Add(time.Duration(i*30-40) * time.Hour)
		c := Case{
			Code: "H32.22327-26112" + strconv.Itoa(i) + "-0007", URL: "/x", Applicant: names[i%len(names)],
			Procedure: sampler.Services(s)[i%5].Name, Tag: sampler.Tag(s, status), Due: due,
			Left: s.Lang.N("time_left.days", 2),
			Late: due.Before(s.Now),
		}
		if c.Late {
			c.Left = s.Lang.N("time_left.late", 2)
		}
		if i == 0 {
			c.Who = s.Lang.T("list.born", "1985") + " · " + "Thôn Võ Cang, xã Vĩnh Trung"
		}
		if i == 1 {
			c.Owed = s.Lang.T("fee.owing", s.Lang.Money(16_000))
		}
		if status == dossier.StatusWaiting {
			c.Holder = s.Say("UBND thành phố Nha Trang", "Nha Trang City")
		}
		out = append(out, c)
	}
	return out
}

func sampleHandOver(s *sampler.Sampler, today Today) {
	l, day := s.Lang, s.Lang.Date(s.Now)
	today.Closing, today.HandOver = l.T("handover.notice", day, "31"), "/x"
	s.AddDesk("today-closing", today)
	p := HandOver{Lead: l.T("handover.lead", day, "NQ 1667/NQ-UBTVQH15"), Order: "/x", Rows: ui.Rows(l,
		"handover.to", s.Say("UBND phường Bắc Nha Trang", "Bắc Nha Trang Ward"),
		"handover.left", "31",
		"handover.submissions", "2",
		"handover.under_way", "0",
		"handover.taken", "0",
		"handover.ended", l.Number(12480),
		"handover.ended_taken", "0",
	), Submissions: true}
	s.AddDesk("hand-over", p)
	p.Order, p.State, p.Submissions = "", l.T("handover.ordered"), false
	s.AddDesk("hand-over-ordered", p)
	p.State, p.Hindrance = l.T("handover.hindered"),
		"hand over chain 47e99e656aa1: open file 9f86d081884c: no space left on device"
	p.Warnings = []string{l.T("handover.upgrade", "H32.22333")}
	p.Stays = []ui.Row{{Label: s.Say("Khóa API", "API keys"), Value: s.Say("Xin cấp khóa khác.", "Ask for others.")}}
	s.AddDesk("hand-over-hindered", p)
}

func sampleSubmission(s *sampler.Sampler) {
	bar := sampler.Bar(s, dossier.StatusSubmitted, false)
	bar.Heading, bar.Code, bar.Due, bar.Detail = s.Lang.T("label.submission"), "N4K7-Q2MX-8RTD", time.Time{},
		s.Lang.T("submission.from", s.Say("UBND phường Lộc Thọ", "Lộc Thọ Ward"), s.Lang.Time(s.Now))
	at := "/" + string(s.Lang) + submissionPath(bar.Code)
	p := DeskDossier{
		Bar: bar, Groups: sampler.Groups(s), Slots: sampler.Slots(s, false),
		Warnings: []string{s.Lang.T("warning.missing_document", s.Say("Biên bản ủy quyền", "Authorisation"))},
		Accept:   &Acceptance{Once: "a1", Action: at + "/accept", Due: sampler.Due(s, false)},
		Acts:     []ui.Act{{Label: s.Lang.T("act.refuse"), URL: at + "/refuse"}},
	}
	p.Groups[1].Change = ""
	s.AddDesk("submission", p)
	faults := ui.FaultAt(s.Lang, "reason", "fault.reason")
	refusal := SampleAct(s)
	refusal.Heading, refusal.Button, refusal.Danger = s.Lang.T("act.refuse"), s.Lang.T("act.refuse_do"), true
	refusal.Problems, refusal.Fields = faults, []ui.Field{ui.ReasonField(s.Lang, "").With(faults)}
	SampleBeside(s, "submission-wrong", refusal)
	p.Accept, p.Acts = nil, nil
	p.Unaccepted = s.Say("Vai trò của tài khoản này không cho phép. Hãy chuyển cho người có thẩm quyền.",
		"Your role does not allow this. Hand it to somebody whose role does.")
	s.AddDesk("submission-denied", p)
}

func sampleOutbox(s *sampler.Sampler) {
	l := s.Lang
	s.AddDesk("outbox", Outbox{
		Once: "o1", Problems: ui.FaultAt(l, "stick", "fault.stick_damaged"),
		Line: site.Tag(l, "outbox.up", i18n.Good), Edition: 41, EditionAt: s.Now, Reached: 12,
		Known: 12, Stick: "/x",
	})
	plan := Parcel{
		To: s.Say("Sở Xây dựng", "Department of Construction"), What: l.T("parcel.request"),
		Code: "H32.22327-261118-0003", Since: s.HoursAgo(3),
		Done: 61 << 20, Bytes: 212 << 20, Next: l.T("outbox.sending"),
	}
	late := Parcel{
		To: s.Say("UBND xã Trường Sa", "Trường Sa Commune"), What: l.T("parcel.submission"), Code: "N4K7-Q2MX-8RTD",
		Since: s.Now.AddDate(0, 0, -33),
		Why:   l.T("parcel.why.unreachable"), Office: "x", Keep: "/x", Stick: "/x",
	}
	s.Cut("outbox-cut", ui.Desk, Outbox{
		ParcelPages: ui.Pager{First: 51, Last: 100, Total: 3000, Before: "/x", After: "/x"},
		Once:        "o1",
		Line:        site.Tag(l, "outbox.down", i18n.Bad), Edition: 41,
		EditionAt: s.HoursAgo(26), Known: 12,
		Parcels: []Parcel{
			{To: s.Say("UBND thành phố Nha Trang", "Nha Trang City"), What: l.T("parcel.request"),
				Code: "H32.22327-261120-0007", Since: s.HoursAgo(20), Last: s.Now, Tries: 41,
				Why: l.T("parcel.why.unreachable"), Raised: true, Within: 4 * time.Hour, Bytes: 18 << 10,
				Next: l.T("outbox.next", l.Clock(s.Now.Add(2*time.Minute))), Way: l.T("outbox.by_relay")},
			plan,
			{To: s.Say("UBND xã Trường Sa", "Trường Sa Commune"), What: l.T("parcel.submission"), Since: s.Now, Bytes: 4 << 10},
		},
		Late: []Parcel{late}, Retry: "/x", Stick: "/x",
		Untold: SampleCases(s, dossier.StatusSupplement, 2),
		Refused: []Parcel{{
			To: s.Say("UBND xã Trường Sa", "Trường Sa Commune"), What: l.T("parcel.submission"), Code: "N4K7-Q2MX-8RTD",
			Why: l.T("parcel.refused.unwelcome"), Fix: l.T("parcel.fix.unwelcome"),
		}},
	})
}
