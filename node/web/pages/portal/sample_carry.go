package portal

import (
	"slices"
	"strings"

	"motcua/node/dossier/status"
	"motcua/node/web/pages/account"
	"motcua/node/web/sampler"
	"motcua/node/web/ui"
)

func sampleCarrying(s *sampler.Sampler) {
	l, d := s.Lang, sampler.Draft(s)
	guest := s.Frame(ui.Portal, "Nguyễn Văn Hải")
	guest.Guest = true
	SampleCarryForm(s, "guest", s.Frame(ui.Portal, ""), GuestDetails(l, nil, "/x"),
		ui.Problem{Field: "phone", Text: l.T("fault.phone")})
	SampleCarryForm(s, "confirm", s.Frame(ui.Portal, ""), OpenConfirm(l, d.Code, nil),
		ui.Problem{Text: l.T("open.wrong")})
	SampleCarryForm(s, "file", guest, ui.OpenFile(l), ui.Problem{Field: "file", Text: l.T("open.unreadable")})
	s.Add("carry-sign-in", "", account.SignIn{
		Once: "g2", Next: "/x/start", Fields: ui.SignInFields(l, ""),
	})
	qr := sampler.QR(strings.Repeat("0018079", 200)) // the longest
	s.Put("carry-code", guest, Carry{Draft: d, Code: d.Code, Phone: "0905123456", QR: qr})
	s.Put("carry-list", guest, Dossiers{Away: []Away{
		{ID: d.ID, Procedure: d.Procedure, Office: d.Office, At: s.Now, Holder: "H32.568", Once: "g3"},
		{Office: d.Office},
	}})
	sent := Dossier{
		Code: d.Code, Procedure: d.Procedure, Root: d.Office, Submitted: s.Now, AsOf: s.Now, Fresh: true,
		Standing: sampler.Words(s, status.Submitted), Contacts: sampler.Contacts(s),
		Onward: Onward{Once: "g4", Correct: true},
	}
	s.Put("carry-correctable", guest, sent)
	sent.Standing, sent.Onward = sampler.Words(s, status.Refused), Onward{Once: "g4", Again: true, Failed: true}
	s.Put("carry-again", guest, sent)
	for _, name := range []string{"phone", "phone-old"} {
		p := account.PhoneCode(l, "0905123456", name == "phone")
		SampleCarryForm(s, name, s.Frame(ui.Portal, ""), p, ui.Problem{Field: p.Fields[0].Name, Text: l.T("code.wrong")})
	}
	d.Reply = d.Code
	s.Put("carry-partly", guest, Check{
		Once: "g5", Draft: d, Ready: true, Why: new(LackField(l, "")),
		Warnings: []string{l.T("reply.left", l.T("tasks.form"))},
	})
	d.Corrects = true
	s.Put("carry-correction", guest, Check{Draft: d})
}

// SampleCarryForm adds a form that carries a draft elsewhere: once empty, once with a problem.
func SampleCarryForm(s *sampler.Sampler, name string, f ui.Frame, p ui.Ask, fault ui.Problem) {
	p.Once, p.Action = "g1", "/x"
	s.Put("carry-"+name, f, p)
	p.Problems = []ui.Problem{fault}
	p.Fields = ui.Beside(slices.Clone(p.Fields), p.Problems)
	s.Put("carry-"+name+"-wrong", f, p)
}
