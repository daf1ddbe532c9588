package portal

import (
	"motcua/node/base/i18n"
	"motcua/node/web/sampler"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// sampleWhom are the pages of filing for others, of mandates, and of what the offices already hold.
func sampleWhom(s *sampler.Sampler) {
	const user, firm, code = "Nguyễn Văn Hải", "Công ty TNHH Vận tải Hòn Khói", "UQ-7KQ2-MX4D-PA6T"
	l, once := s.Lang, ui.Form{Once: "sample"}
	office := s.Frame(ui.Portal, "").Office.Name
	list := ui.Cards{
		Heading: l.T("mandate.title"), Lead: l.T("mandate.lead"), Back: "/x",
		Buttons:  []ui.Link{sampler.Link(s, "mandate.give"), sampler.Link(s, "mandate.take")},
		Sections: []ui.CardSection{{Title: l.T("mandate.given"), Empty: l.T("mandate.none")}},
	}
	s.Add("whom-mandates-empty", user, list)
	list.Warnings = []string{l.T("mandate.as_of", l.Time(s.Now))}
	list.Sections = []ui.CardSection{{Title: l.T("mandate.people"), Cards: []ui.Card{{
		Title: l.T("mandate.between", user, firm), Code: code, Tag: site.Tag(l, "mandate.in_force", i18n.Good),
		Lines: []string{l.T("mandate.all"), l.T("mandate.send")}, Advice: l.T("mandate.pass_code"),
		Links: []ui.Link{sampler.Link(s, "mandate.open"), sampler.Link(s, "mandate.end")},
	}}}}
	s.Add("whom-mandates-offline", firm, list)
	wrong := ui.Form{Once: "sample", Problems: ui.FaultAt(l, "identity", "whom.own_number")}
	s.Add("whom-person-wrong", user, ui.Ask{
		Form: wrong, Heading: l.T("whom.title"), Text: l.T("whom.lead"), Button: l.T("save_continue"), Action: "/x",
		Fields: ui.Beside(ui.PersonFields(l, nil, false), wrong.Problems),
	})
	head := ui.Draft{ID: "d1", Procedure: sampler.Services(s)[0].Name, Office: office, For: firm, Offer: true}
	s.Add("whom-tasks", user, Tasks{Draft: head, Tasks: []ui.Task{
		{Name: l.T("whom.title"), URL: "/x", Tag: site.Tag(l, "tasks.done", i18n.Good)},
	}})
	s.Add("whom-check-colleague", user, Check{Draft: head, NotReady: l.T("whom.colleague")})
	paper := s.Say("Trích lục khai tử", "Death record")
	s.Add("whom-offer-partial", user, ui.Ask{
		Form: once, Heading: l.T("reuse.title"), Text: l.T("reuse.lead", office), Warning: l.T("reuse.partial"),
		Button: l.T("reuse.agree"), Help: l.T("reuse.help"), Action: "/x", Fields: []ui.Field{{
			Name: "use", Kind: ui.CheckField, Section: paper, Label: paper + ", " + l.Date(s.Now), Value: "true",
			Hint: " " + l.T("reuse.result_of", "H32.22327-261123-0004", office),
		}},
	})
}
