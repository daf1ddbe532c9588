package result

import (
	"motcua/node/dossier"
	"motcua/node/internal/feature/desk"
	"motcua/node/internal/feature/verification"
	"motcua/node/internal/ui"
	"motcua/node/internal/ui/sampler"
)

func sampleDeskPages(s *sampler.Sampler) {
	l := s.Lang
	more := ui.Link{URL: "/x", Label: l.N("today.all", 9)}
	today := desk.Today{Counts: sampler.SampleCounts(s, true), Lists: []desk.Worklist{
		{Title: l.T("work.news"), More: more, Table: desk.SampleWorkTable(s, dossier.StatusProcessing, 2)},
		{Title: l.T("today.waiting"), More: more, Table: desk.SampleWorkTable(s, dossier.StatusWaiting, 4)},
	}}
	today.Attention = sampler.SampleCounts(s, true)[3:5]
	today.Menu = ui.Menu{
		{Title: l.T("menu.money"),
			Links: []ui.Link{{URL: "/x", Label: l.T("takings.title")}, {URL: "/x", Label: l.T("cash.title")}}},
	}
	s.AddDesk("menu", today.Menu)
	s.AddDesk("today", today)
	s.AddDesk("today-empty", desk.Today{Counts: sampler.SampleCounts(s, false)})
	s.Cut("today-cut", ui.Desk, today)
	desk.SampleHandOver(s, today)
	desk.SampleLists(s)
	desk.SampleDeskSubmission(s)
	verification.SampleDeskCase(s)
	sampleActs(s)
	desk.SampleOutbox(s)
}

func sampleActs(s *sampler.Sampler) {
	l := s.Lang
	do := desk.Do{
		Form: ui.Form{Once: "x1"}, Bar: sampler.SampleBar(s, dossier.StatusProcessing, false), Back: "/x", Action: "/x",
	}
	forward := do
	forward.Heading, forward.Button, forward.Text, forward.Fields = l.T("act.forward"), l.T("act.forward_do"),
		l.T("act.forward_text", s.Say("UBND thành phố Nha Trang", "Nha Trang City")), []ui.Field{ui.NoteField(l, "")}
	s.AddDesk("act-forward", forward)
	decide := do
	decide.Heading, decide.Button, decide.Upload, decide.Fields = l.T("act.decide"), l.T("act.decide_do"), true,
		ui.DecideFields(l, "", "")
	decide.Fields = append(decide.Fields, ResultFileField(l))
	s.AddDesk("act-decide", decide)
	sampleSigning(s, decide)
	decide.Problems = []ui.Problem{
		{Field: "outcome", Text: l.T("fault.outcome")}, {Field: "reason", Text: l.T("fault.reason")},
		{Field: "file", Text: l.T("fault.file_type")},
	}
	decide.Fields = ui.Beside(decide.Fields, decide.Problems)
	s.AddDesk("act-decide-wrong", decide)
	back := do
	back.Heading, back.Button, back.Text, back.Fields = l.T("act.return"), l.T("act.return_do"),
		l.T("act.return_text"), []ui.Field{ui.MethodField(l, "desk"), ui.NoteField(l, "")}
	s.AddDesk("act-return", back)
}
