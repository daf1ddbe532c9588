package page

import (
	"slices"
	"strings"

	"motcua/node/dossier"
)

func sampleContacts(s *sampler) []Office { return []Office{s.frame(Portal, "").Office} }

func sampleCarrying(s *sampler) {
	l, d := s.l, s.draft()
	guest := s.frame(Portal, "Nguyễn Văn Hải")
	guest.Guest = true
	ask := func(name string, f Frame, p Ask, fault Problem) {
		p.Once, p.Action = "g1", "/x"
		s.put("carry-"+name, f, p)
		p.Problems = []Problem{fault}
		p.Fields = Beside(slices.Clone(p.Fields), p.Problems)
		s.put("carry-"+name+"-wrong", f, p)
	}
	ask("guest", s.frame(Portal, ""), GuestDetails(l, nil, "/x"), Problem{"phone", l.T("fault.phone")})
	ask("open", s.frame(Portal, ""), OpenByCode(l, "", ""), Problem{"code", l.T("open.bad_code")})
	ask("confirm", s.frame(Portal, ""), OpenConfirm(l, d.Code, nil), Problem{"", l.T("open.wrong")})
	ask("file", guest, OpenFile(l), Problem{"file", l.T("open.unreadable")})
	ask("desk", s.frame(Desk, "Trần Thị Hoa"), OpenAtDesk(l, "", ""), Problem{"", l.T("open.cut")})
	s.add("carry-sign-in", "", SignIn{Form: Form{Once: "g2"}, Next: "/x/start", Fields: SignInFields(l, "")})
	qr, err := NewQR(strings.Repeat("0018079", 200)) // the longest
	if err != nil {
		panic(err)
	}
	s.put("carry-code", guest, Carry{Draft: d, Code: d.Code, Phone: "0905123456", QR: qr})
	s.put("carry-list", guest, Dossiers{Away: []Away{
		{Begun: Begun{ID: d.ID, Procedure: d.Procedure, Office: d.Office, At: s.now}, Holder: "H32.568", Once: "g3"},
		{Begun: Begun{Office: d.Office}},
	}})
	sent := Dossier{
		Code: d.Code, Procedure: d.Procedure, Root: d.Office, Submitted: s.now, AsOf: s.now, Fresh: true,
		Standing: l.State(dossier.StatusSubmitted), Contacts: sampleContacts(s),
		Onward: Onward{Once: "g4", Correct: true},
	}
	s.put("carry-correctable", guest, sent)
	sent.Standing, sent.Onward = l.State(dossier.StatusRefused), Onward{Once: "g4", Again: true, Failed: true}
	s.put("carry-again", guest, sent)
	d.Reply = d.Code
	s.put("carry-partly", guest, Check{
		Form: Form{Once: "g5"}, Draft: d, Ready: true, Why: new(LackField(l, "")),
		Warnings: []string{l.T("reply.left", l.T("tasks.form"))},
	})
	d.Corrects = true
	s.put("carry-correction", guest, Check{Draft: d})
}
