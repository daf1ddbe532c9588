package portal

import (
	"motcua/node/web/pages/catalogue"
	"motcua/node/web/sampler"
	"motcua/node/web/ui"
)

func sampleGuides(s *sampler.Sampler) {
	l, all := s.Lang, sampler.Services(s)
	name := s.Say("Có người thân qua đời", "Somebody has died")
	events := []catalogue.LifeEvent{
		{ID: "birth", Name: s.Say("Gia đình có em bé", "A child is born")}, {ID: "death", Name: name},
	}
	court := ui.Matter{
		Name: s.Say("Ly hôn", "Divorce"), Whose: s.Say("Việc này do Tòa án giải quyết.", "This is a matter for the court."),
	}
	fields := []catalogue.Subject{{ID: "ht", Name: s.Say("Hộ tịch", "Civil status"), Count: 12}}
	s.Add("home-life", "", catalogue.Home{Common: all, Events: events})
	s.Add("search-life", "", catalogue.Search{Query: "ba tôi mất", Hits: all, Total: len(all), Events: events[1:]})
	s.Add("search-near", "", catalogue.Search{Query: "xyz", Hits: all[:3], Near: true, Browse: fields})
	s.Add("search-matter", "", catalogue.Search{
		Query: "ly hôn", Hits: all[:3], Near: true, Browse: fields, Matters: []ui.Matter{court},
	})

	ask := []ui.Field{{
		Name: "a-estate", Label: s.Say("Người mất có để lại tài sản không?", "Did the person leave property?"),
		Kind:    ui.RadioField,
		Options: []ui.Option{{Value: "yes", Label: l.T("guide.yes")}, {Value: "no", Label: l.T("guide.no")}},
	}}
	faults := ui.FaultAt(l, "a-estate", "guide.choose", ask[0].Label)
	s.Add("life-questions", "", catalogue.GuideQuestions{Name: name, Back: "/x", Action: "/x", Fields: ask,
		Possible: all})
	s.Add("fit-wrong", "", catalogue.GuideQuestions{
		Problems: faults, Name: all[0].Name, Procedure: true, Back: "/x", Action: "/x",
		Fields: ui.Beside(ask, faults),
	})

	said := catalogue.Answered{Rows: []ui.Row{{Label: ask[0].Label, Value: l.T("guide.yes")}}, Change: "/x"}
	papers := []catalogue.Paper{{Name: s.Say("Giấy báo tử", "Notice of death"), Count: l.N("paper.originals", 1)}}
	fees := ui.Rows(l, "procedure.fee", l.Money(8000))
	s.Add("draft-outdated", "", Outdated{
		Draft: ui.Draft{ID: "x", Procedure: name}, Procedure: all[0].Code, Why: l.T("procedure.ended_text"),
		MayUpdate: true, Changes: fees, Unfit: said.Rows,
	})
	s.Add("fit", "", catalogue.Fit{Procedure: all[0], Answered: said, Papers: papers, Fees: fees})
	s.Add("fit-not", "", catalogue.Fit{Procedure: all[0], Answered: said, Why: l.T("guide.not_met"), Instead: all[1:2]})

	step := catalogue.LifeStep{Procedure: all[0], Papers: papers, Fees: fees, Fit: "/x"}
	steps := []catalogue.LifeStep{step, {Procedure: all[1], Fees: fees, Fit: "/x", AtDesk: true}, {Matter: court}}
	s.Add("life-plan", "", catalogue.LifePlan{Name: name, Answered: said, Steps: steps, Start: "/x"})
	step.Draft = "0123"
	s.Add("life-begun", "", catalogue.LifePlan{Name: name, Answered: said, Steps: []catalogue.LifeStep{step},
		Begun: true})
	joint := LifeForm{Once: "0123", Name: name, Back: "/x", Action: "/x", Fields: ask}
	s.Add("life-form", "", joint)
	joint.Problems, joint.Fields = faults, ui.Beside(ask, faults)
	s.Add("life-form-wrong", "", joint)
}
