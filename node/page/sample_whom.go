package page

import "motcua/node/text"

// sampleWhom are the pages of filing for others, of mandates, and of what the offices already hold.
func sampleWhom(s *sampler) {
	const user, firm, code = "Nguyễn Văn Hải", "Công ty TNHH Vận tải Hòn Khói", "UQ-7KQ2-MX4D-PA6T"
	l, once := s.l, Form{Once: "sample"}
	office := s.frame(Portal, "").Office.Name
	list := Cards{
		Heading: l.T("mandate.title"), Lead: l.T("mandate.lead"), Back: "/x",
		Buttons:  []Link{{"/x", l.T("mandate.give")}, {"/x", l.T("mandate.take")}},
		Sections: []CardSection{{Title: l.T("mandate.given"), Empty: l.T("mandate.none")}},
	}
	s.add("whom-mandates-empty", user, list)
	list.Warnings = []string{l.T("mandate.as_of", l.Time(s.now))}
	list.Sections = []CardSection{{Title: l.T("mandate.people"), Cards: []Card{{
		Title: l.T("mandate.between", user, firm), Code: code, Tag: Tag{l.T("mandate.in_force"), text.Good},
		Lines: []string{l.T("mandate.all"), l.T("mandate.send")}, Advice: l.T("mandate.pass_code"),
		Links: []Link{{"/x", l.T("mandate.open")}, {"/x", l.T("mandate.end")}},
	}}}}
	s.add("whom-mandates-offline", firm, list)
	wrong := Form{Once: "sample", Problems: []Problem{{"identity", l.T("whom.own_number")}}}
	s.add("whom-person-wrong", user, Ask{
		Form: wrong, Heading: l.T("whom.title"), Text: l.T("whom.lead"), Button: l.T("save_continue"), Action: "/x",
		Fields: Beside(PersonFields(l, nil, false), wrong.Problems),
	})
	head := Draft{ID: "d1", Procedure: s.services()[0].Name, Office: office, For: firm, Offer: true}
	s.add("whom-tasks", user, Tasks{Draft: head, Tasks: []Task{
		{Name: l.T("whom.title"), URL: "/x", Tag: Tag{l.T("tasks.done"), text.Good}},
	}})
	s.add("whom-check-colleague", user, Check{Draft: head, NotReady: l.T("whom.colleague")})
	paper := s.t("Trích lục khai tử", "Death record")
	s.add("whom-offer-partial", user, Ask{
		Form: once, Heading: l.T("reuse.title"), Text: l.T("reuse.lead", office), Warning: l.T("reuse.partial"),
		Button: l.T("reuse.agree"), Help: l.T("reuse.help"), Action: "/x", Fields: []Field{{
			Name: "use", Kind: CheckField, Section: paper, Label: paper + ", " + l.Date(s.now), Value: "true",
			Hint: " " + l.T("reuse.result_of", "H32.22327-261123-0004", office),
		}},
	})
}
