package sample

import "motcua/node/page"

func sampleGuides(s *sampler) {
	l, all := s.l, sampleServices(s)
	name := s.t("Có người thân qua đời", "Somebody has died")
	events := []page.LifeEvent{
		{ID: "birth", Name: s.t("Gia đình có em bé", "A child is born")}, {ID: "death", Name: name},
	}
	court := page.Matter{
		Name: s.t("Ly hôn", "Divorce"), Whose: s.t("Việc này do Tòa án giải quyết.", "This is a matter for the court."),
	}
	fields := []page.Subject{{ID: "ht", Name: s.t("Hộ tịch", "Civil status"), Count: 12}}
	s.add("home-life", "", page.Home{Common: all, Events: events})
	s.add("search-life", "", page.Search{Query: "ba tôi mất", Hits: all, Total: len(all), Events: events[1:]})
	s.add("search-near", "", page.Search{Query: "xyz", Hits: all[:3], Near: true, Browse: fields})
	s.add("search-matter", "", page.Search{
		Query: "ly hôn", Hits: all[:3], Near: true, Browse: fields, Matters: []page.Matter{court},
	})

	ask := []page.Field{{
		Name: "a-estate", Label: s.t("Người mất có để lại tài sản không?", "Did the person leave property?"),
		Kind:    page.RadioField,
		Options: []page.Option{{Value: "yes", Label: l.T("guide.yes")}, {Value: "no", Label: l.T("guide.no")}},
	}}
	faults := []page.Problem{{Field: "a-estate", Text: l.T("guide.choose", ask[0].Label)}}
	s.add("life-questions", "", page.GuideQuestions{Name: name, Back: "/x", Action: "/x", Fields: ask, Possible: all})
	s.add("fit-wrong", "", page.GuideQuestions{
		Form: page.Form{Problems: faults}, Name: all[0].Name, Procedure: true, Back: "/x", Action: "/x",
		Fields: page.Beside(ask, faults),
	})

	said := page.Answered{Rows: []page.Row{{Label: ask[0].Label, Value: l.T("guide.yes")}}, Change: "/x"}
	papers := []page.Paper{{Name: s.t("Giấy báo tử", "Notice of death"), Count: l.N("paper.originals", 1)}}
	fees := []page.Row{{Label: l.T("procedure.fee"), Value: l.Money(8000)}}
	s.add("fit", "", page.Fit{Procedure: all[0], Answered: said, Papers: papers, Fees: fees})
	s.add("fit-not", "", page.Fit{Procedure: all[0], Answered: said, Why: l.T("guide.not_met"), Instead: all[1:2]})

	step := page.LifeStep{Procedure: all[0], Papers: papers, Fees: fees, Fit: "/x"}
	steps := []page.LifeStep{step, {Procedure: all[1], Fees: fees, Fit: "/x", AtDesk: true}, {Matter: court}}
	s.add("life-plan", "", page.LifePlan{Name: name, Answered: said, Steps: steps, Start: "/x"})
	step.Draft = "0123"
	s.add("life-begun", "", page.LifePlan{Name: name, Answered: said, Steps: []page.LifeStep{step}, Begun: true})
	joint := page.LifeForm{Form: page.Form{Once: "0123"}, Name: name, Back: "/x", Action: "/x", Fields: ask}
	s.add("life-form", "", joint)
	joint.Problems, joint.Fields = faults, page.Beside(ask, faults)
	s.add("life-form-wrong", "", joint)
}
