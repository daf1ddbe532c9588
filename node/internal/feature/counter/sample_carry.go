package counter

import (
	"slices"
	"strings"

	"motcua/node/dossier"
	"motcua/node/internal/feature/account"
	"motcua/node/internal/feature/portal"
	"motcua/node/internal/ui"
	"motcua/node/internal/ui/sampler"
)

func sampleCarrying(s *sampler.Sampler) {
	l, d := s.Lang, sampler.SampleDraft(s)
	guest := s.Frame(ui.Portal, "Nguyễn Văn Hải")
	guest.Guest = true
	ask := func(name string, f ui.Frame, p ui.Ask, fault ui.Problem) {
		p.Once, p.Action = "g1", "/x"
		s.Put("carry-"+name, f, p)
		p.Problems = []ui.Problem{fault}
		p.Fields = ui.Beside(slices.Clone(p.Fields), p.Problems)
		s.Put("carry-"+name+"-wrong", f, p)
	}
	ask("guest", s.Frame(ui.Portal, ""), portal.GuestDetails(l, nil, "/x"),
		ui.Problem{Field: "phone", Text: l.T("fault.phone")})
	ask("open", s.Frame(ui.Portal, ""), portal.OpenByCode(l, "", ""),
		ui.Problem{Field: "code", Text: l.T("open.bad_code")})
	ask("confirm", s.Frame(ui.Portal, ""), portal.OpenConfirm(l, d.Code, nil),
		ui.Problem{Field: "", Text: l.T("open.wrong")})
	ask("file", guest, ui.OpenFile(l), ui.Problem{Field: "file", Text: l.T("open.unreadable")})
	ask("desk", s.Frame(ui.Desk, "Trần Thị Hoa"), OpenAtDesk(l, "", ""),
		ui.Problem{Field: "", Text: l.T("open.cut")})
	s.Add("carry-sign-in", "", account.SignIn{
		Form: ui.Form{Once: "g2"}, Next: "/x/start", Fields: ui.SignInFields(l, ""),
	})
	qr, err := ui.NewQR(strings.Repeat("0018079", 200)) // the longest
	if err != nil {
		panic(err)
	}
	s.Put("carry-code", guest, portal.Carry{Draft: d, Code: d.Code, Phone: "0905123456", QR: qr})
	s.Put("carry-list", guest, portal.Dossiers{Away: []portal.Away{
		{Begun: portal.Begun{ID: d.ID, Procedure: d.Procedure, Office: d.Office, At: s.Now}, Holder: "H32.568", Once: "g3"},
		{Begun: portal.Begun{Office: d.Office}},
	}})
	sent := portal.Dossier{
		Code: d.Code, Procedure: d.Procedure, Root: d.Office, Submitted: s.Now, AsOf: s.Now, Fresh: true,
		Standing: l.State(dossier.StatusSubmitted), Contacts: sampler.SampleContacts(s),
		Onward: portal.Onward{Once: "g4", Correct: true},
	}
	s.Put("carry-correctable", guest, sent)
	sent.Standing, sent.Onward = l.State(dossier.StatusRefused), portal.Onward{Once: "g4", Again: true, Failed: true}
	s.Put("carry-again", guest, sent)
	d.Reply = d.Code
	s.Put("carry-partly", guest, portal.Check{
		Form: ui.Form{Once: "g5"}, Draft: d, Ready: true, Why: new(portal.LackField(l, "")),
		Warnings: []string{l.T("reply.left", l.T("tasks.form"))},
	})
	d.Corrects = true
	s.Put("carry-correction", guest, portal.Check{Draft: d})
}
