package sample

import (
	"motcua/node/page"
	"motcua/node/text"
)

// sampleWhom are the pages of filing for others, of mandates, and of what the offices already hold.
func sampleWhom(s *sampler) {
	const user, firm, code = "Nguyễn Văn Hải", "Công ty TNHH Vận tải Hòn Khói", "UQ-7KQ2-MX4D-PA6T"
	l, once := s.l, page.Form{Once: "sample"}
	office := s.frame(page.Portal, "").Office.Name
	list := page.Cards{
		Heading: l.T("mandate.title"), Lead: l.T("mandate.lead"), Back: "/x",
		Buttons:  []page.Link{{URL: "/x", Label: l.T("mandate.give")}, {URL: "/x", Label: l.T("mandate.take")}},
		Sections: []page.CardSection{{Title: l.T("mandate.given"), Empty: l.T("mandate.none")}},
	}
	s.add("whom-mandates-empty", user, list)
	list.Warnings = []string{l.T("mandate.as_of", l.Time(s.now))}
	list.Sections = []page.CardSection{{Title: l.T("mandate.people"), Cards: []page.Card{{
		Title: l.T("mandate.between", user, firm), Code: code, Tag: page.Tag{
			Label: l.T("mandate.in_force"), Tone: text.Good,
		},
		Lines: []string{l.T("mandate.all"), l.T("mandate.send")}, Advice: l.T("mandate.pass_code"),
		Links: []page.Link{{URL: "/x", Label: l.T("mandate.open")}, {URL: "/x", Label: l.T("mandate.end")}},
	}}}}
	s.add("whom-mandates-offline", firm, list)
	wrong := page.Form{Once: "sample", Problems: []page.Problem{{Field: "identity", Text: l.T("whom.own_number")}}}
	s.add("whom-person-wrong", user, page.Ask{
		Form: wrong, Heading: l.T("whom.title"), Text: l.T("whom.lead"), Button: l.T("save_continue"), Action: "/x",
		Fields: page.Beside(page.PersonFields(l, nil, false), wrong.Problems),
	})
	head := page.Draft{ID: "d1", Procedure: sampleServices(s)[0].Name, Office: office, For: firm, Offer: true}
	s.add("whom-tasks", user, page.Tasks{Draft: head, Tasks: []page.Task{
		{Name: l.T("whom.title"), URL: "/x", Tag: page.Tag{Label: l.T("tasks.done"), Tone: text.Good}},
	}})
	s.add("whom-check-colleague", user, page.Check{Draft: head, NotReady: l.T("whom.colleague")})
	paper := s.t("Trích lục khai tử", "Death record")
	s.add("whom-offer-partial", user, page.Ask{
		Form: once, Heading: l.T("reuse.title"), Text: l.T("reuse.lead", office), Warning: l.T("reuse.partial"),
		Button: l.T("reuse.agree"), Help: l.T("reuse.help"), Action: "/x", Fields: []page.Field{{
			Name: "use", Kind: page.CheckField, Section: paper, Label: paper + ", " + l.Date(s.now), Value: "true",
			Hint: " " + l.T("reuse.result_of", "H32.22327-261123-0004", office),
		}},
	})
}
