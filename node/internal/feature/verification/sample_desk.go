package verification

import (
	"motcua/node/dossier"
	"motcua/node/internal/feature/desk"
	"motcua/node/internal/ui"
	"motcua/node/internal/ui/sampler"
	"motcua/node/letter"
	"motcua/node/sheet"
)

func SampleDeskCase(s *sampler.Sampler) {
	l := s.Lang
	p := desk.DeskDossier{
		Bar: sampler.SampleBar(s, dossier.StatusWaiting, false), Steps: sampler.SampleSteps(s),
		Groups: sampler.SampleGroups(s)[:1], Slots: sampler.SampleSlots(s, true),
		History: sampler.SampleSteps(s)[:2], Evidence: "/vi/desk/evidence/4f1c22", Chain: "9f31c0a2",
		Due: sampler.SampleDue(s, false), Prints: []ui.Print{sampler.SamplePrint(s, letter.Receipt)}, Pending: []string{
			l.T("case.pending_line", l.T("parcel.request"), l.Time(s.Now)),
		},
		Acts: []ui.Act{
			{Label: l.T("act.step"),
				Why: s.Say("Đang chờ cơ quan phối hợp báo kết quả.", "Waiting for the answer of the other office.")},
			{Label: l.T("act.return"),
				Why: s.Say("Phải hoàn thành các bước trước đã.", "The steps before this must be finished first.")},
		},
	}
	s.AddDesk("case-waiting", p)
	shared := p
	shared.Liaison = sampler.SampleLiaison(s)
	s.AddDesk("case-liaison", shared)
	p.Bar, p.Acts = sampler.SampleBar(s, dossier.StatusProcessing, true), []ui.Act{
		{Label: l.T("act.forward"), URL: "/x/forward", Why: "", Main: true, Rare: false},
		{Label: l.T("act.step"), URL: "", Why: s.Say("Bước này do cơ quan khác thực hiện. Hãy chuyển hồ sơ.",
			"This step belongs to another office. Forward the dossier."), Main: false, Rare: false},
	}
	p.Due, p.Pending = sampler.SampleDue(s, true), nil
	f := s.Frame(ui.Desk, "Lê Quang Minh")
	f.Notice = l.T("notice.step")
	s.Put("case-late", f, p)
	desk.SampleTeamwork(s, p)
	sampleSigned(s, p)
	p.Forgotten = []string{l.T("forgotten.acts"), l.T("forgotten.code", "N4K7-Q2MX-8RTD")}
	p.Forked, p.EndedAt = true, l.T("case.ended_at", s.Say("UBND phường Vĩnh Hòa", "Vĩnh Hòa Ward"))
	p.Acts, p.Reason, p.Results = nil, s.Long(s.Say("Không đủ điều kiện.", "The conditions are not met.")),
		[]ui.Download{{
			File: sheet.File{Name: "thong-bao.pdf", Size: 10_000},
			Type: "PDF", URL: "/x",
		}}
	p.Bar = sampler.SampleBar(s, dossier.StatusReturned, false)
	s.AddDesk("case-ended", p)
}
