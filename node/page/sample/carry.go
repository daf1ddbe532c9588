package sample

import (
	"slices"
	"strings"

	"motcua/node/dossier"
	"motcua/node/page"
)

func sampleContacts(s *sampler) []page.Office { return []page.Office{s.frame(page.Portal, "").Office} }

func sampleCarrying(s *sampler) {
	l, d := s.l, sampleDraft(s)
	guest := s.frame(page.Portal, "Nguyễn Văn Hải")
	guest.Guest = true
	ask := func(name string, f page.Frame, p page.Ask, fault page.Problem) {
		p.Once, p.Action = "g1", "/x"
		s.put("carry-"+name, f, p)
		p.Problems = []page.Problem{fault}
		p.Fields = page.Beside(slices.Clone(p.Fields), p.Problems)
		s.put("carry-"+name+"-wrong", f, p)
	}
	ask("guest", s.frame(page.Portal, ""), page.GuestDetails(l, nil, "/x"),
		page.Problem{Field: "phone", Text: l.T("fault.phone")})
	ask("open", s.frame(page.Portal, ""), page.OpenByCode(l, "", ""),
		page.Problem{Field: "code", Text: l.T("open.bad_code")})
	ask("confirm", s.frame(page.Portal, ""), page.OpenConfirm(l, d.Code, nil),
		page.Problem{Field: "", Text: l.T("open.wrong")})
	ask("file", guest, page.OpenFile(l), page.Problem{Field: "file", Text: l.T("open.unreadable")})
	ask("desk", s.frame(page.Desk, "Trần Thị Hoa"), page.OpenAtDesk(l, "", ""),
		page.Problem{Field: "", Text: l.T("open.cut")})
	s.add("carry-sign-in", "", page.SignIn{
		Form: page.Form{Once: "g2"}, Next: "/x/start", Fields: page.SignInFields(l, ""),
	})
	qr, err := page.NewQR(strings.Repeat("0018079", 200)) // the longest
	if err != nil {
		panic(err)
	}
	s.put("carry-code", guest, page.Carry{Draft: d, Code: d.Code, Phone: "0905123456", QR: qr})
	s.put("carry-list", guest, page.Dossiers{Away: []page.Away{
		{Begun: page.Begun{ID: d.ID, Procedure: d.Procedure, Office: d.Office, At: s.now}, Holder: "H32.568", Once: "g3"},
		{Begun: page.Begun{Office: d.Office}},
	}})
	sent := page.Dossier{
		Code: d.Code, Procedure: d.Procedure, Root: d.Office, Submitted: s.now, AsOf: s.now, Fresh: true,
		Standing: l.State(dossier.StatusSubmitted), Contacts: sampleContacts(s),
		Onward: page.Onward{Once: "g4", Correct: true},
	}
	s.put("carry-correctable", guest, sent)
	sent.Standing, sent.Onward = l.State(dossier.StatusRefused), page.Onward{Once: "g4", Again: true, Failed: true}
	s.put("carry-again", guest, sent)
	d.Reply = d.Code
	s.put("carry-partly", guest, page.Check{
		Form: page.Form{Once: "g5"}, Draft: d, Ready: true, Why: new(page.LackField(l, "")),
		Warnings: []string{l.T("reply.left", l.T("tasks.form"))},
	})
	d.Corrects = true
	s.put("carry-correction", guest, page.Check{Draft: d})
}
