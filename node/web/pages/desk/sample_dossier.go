package desk

import (
	"motcua/node/base/i18n"
	"motcua/node/dossier"
	"motcua/node/dossier/letter"
	"motcua/node/web/sampler"
	"motcua/node/web/ui"
)

func waitingDossier(s *sampler.Sampler) DeskDossier {
	l := s.Lang
	return DeskDossier{
		Bar: sampler.Bar(s, dossier.StatusWaiting, false), Steps: sampler.Steps(s),
		Groups: sampler.Groups(s)[:1], Slots: sampler.Slots(s, true),
		History: sampler.Steps(s)[:2], Evidence: "/vi/desk/evidence/4f1c22",
		Due: sampler.Due(s, false), Prints: []ui.Print{sampler.Print(s, letter.Receipt)}, Pending: []string{
			l.T("case.pending_line", l.T("parcel.request"), l.Time(s.Now)),
		},
		Acts: []ui.Act{
			{Label: l.T("act.step"),
				Why: s.Say("Đang chờ cơ quan phối hợp báo kết quả.", "Waiting for the answer of the other office.")},
			{Label: l.T("act.return"),
				Why: s.Say("Phải hoàn thành các bước trước đã.", "The steps before this must be finished first.")},
		},
	}
}

// SampleLateDossier is the page of a dossier that is overdue.
func SampleLateDossier(s *sampler.Sampler) DeskDossier {
	l, p := s.Lang, waitingDossier(s)
	p.Bar, p.Acts = sampler.Bar(s, dossier.StatusProcessing, true), []ui.Act{
		{Label: l.T("act.forward"), URL: "/x/forward", Main: true},
		{Label: l.T("act.step"), Why: s.Say("Bước này do cơ quan khác thực hiện. Hãy chuyển hồ sơ.",
			"This step belongs to another office. Forward the dossier.")},
	}
	p.Due, p.Pending, p.Left = sampler.Due(s, true), nil, ui.Tag{Label: l.N("time_left.late", 2), Tone: i18n.Bad}
	p.WhyLate = s.Say("Quá hạn 2 ngày. Bước “Thẩm định” mất 5 ngày.", "Overdue by 2 days. The appraisal took 5 days.")
	p.Others = []Case{{Code: sampler.CounterCode, URL: "/x", Procedure: p.Bar.Procedure, Tag: p.Bar.Tag, Received: s.Now}}
	return p
}

func sampleDossier(s *sampler.Sampler) {
	l, p := s.Lang, waitingDossier(s)
	s.AddDesk("case-waiting", p)
	shared := p
	shared.Liaison = sampler.Liaison(s)
	s.AddDesk("case-liaison", shared)
	p = SampleLateDossier(s)
	f := s.Frame(ui.Desk, "Lê Quang Minh")
	f.Notice = l.T("notice.step")
	s.Put("case-late", f, p)
	sampleTeamwork(s, p)
	p.Forgotten = []string{l.T("forgotten.acts"), l.T("forgotten.code", "N4K7-Q2MX-8RTD")}
	p.Forked, p.EndedAt = true, l.T("case.ended_at", s.Say("UBND phường Vĩnh Hòa", "Vĩnh Hòa Ward"))
	p.Acts, p.Reason, p.Results = nil, s.Long(s.Say("Không đủ điều kiện.", "The conditions are not met.")),
		[]ui.Download{{
			Name: "thong-bao.pdf", Size: 10_000,
			Type: "PDF", URL: "/x",
		}}
	p.Bar = sampler.Bar(s, dossier.StatusReturned, false)
	s.AddDesk("case-ended", p)
}

// SampleBeside adds the page of an act, inside that of a dossier.
func SampleBeside(s *sampler.Sampler, name string, act ui.Page) {
	f := s.Frame(ui.Desk, "Lê Quang Minh")
	f.Around.Within = SampleLateDossier(s)
	s.Put(name, f, act)
}

// SampleAct is the form of an act before its own fields are added.
func SampleAct(s *sampler.Sampler) Do {
	return Do{
		Once: "x1", Bar: sampler.Bar(s, dossier.StatusProcessing, false), Back: "/x", Action: "/x",
	}
}

func sampleActs(s *sampler.Sampler) {
	l, do := s.Lang, SampleAct(s)
	forward := do
	forward.Heading, forward.Button, forward.Text, forward.Fields = l.T("act.forward"), l.T("act.forward_do"),
		l.T("act.forward_text", s.Say("UBND thành phố Nha Trang", "Nha Trang City")), []ui.Field{ui.NoteField(l, "")}
	SampleBeside(s, "act-forward", forward)
	back := do
	back.Heading, back.Button, back.Text, back.Fields = l.T("act.return"), l.T("act.return_do"),
		l.T("act.return_text"), []ui.Field{ui.MethodField(l, "desk"), ui.NoteField(l, "")}
	SampleBeside(s, "act-return", back)
}
