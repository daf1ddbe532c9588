package sample

import (
	"strings"

	"motcua/directory"
	"motcua/node/page"
)

func sampleWays(s *sampler) {
	l, e := s.l, page.Entrance{Lang: s.l, National: true}
	a := directory.Account{
		ID: "a", Login: "cd-4k7m-x2qa", Name: "Trần Thị Bích Ngọc", Identity: "056190000123", Phone: "0905000123",
		Email: "bich.ngoc@demo.invalid",
	}
	f := s.frame(page.Portal, "")
	put := func(name string, p page.Ways, faults ...page.Problem) {
		s.put("ways-"+name, f, p.Sent("/sample", page.Form{Once: "sample", Problems: faults}))
	}
	key := page.KeyAsk{Options: "{}", Ceremony: "sample", Src: page.Script().Path, Once: "sample", Action: "/sample"}
	key.Passkey, key.Button = true, l.T("passkey.sign_in")
	s.put("ways-sign-in", f,
		page.SignIn{Form: page.Form{Once: "sample"}, Fields: page.SignInFields(l, ""), National: true, Key: new(key)})
	put("forgot", e.Forgot("", ""))
	put("forgot-wrong", e.Forgot(a.Phone, directory.ByPhone), page.Problem{Field: "way", Text: l.T("code.not_sent")})
	put("forgot-code-wrong", e.ForgotCode(), page.Problem{Field: "code", Text: l.T("code.wrong")})
	put("national-first", e.NationalAccount(a.Name, false, nil))
	put("national-claimed", e.NationalAccount(a.Name, true, nil))
	put("national-password", e.NationalPassword(a.Name))

	f.User, key.Make, key.Label, key.Button = a.Name, true, new(page.LabelField(l, "Chrome, Android")), l.T("passkey.add")
	tool := s.t("Lịch tiếp công dân", "Appointments")
	put("identity", e.Identity(a))
	put("confirm", e.ConfirmContact(a.Phone, directory.ByPhone, true))
	put("passkey", e.AddPasskey(&key, ""))
	put("passkey-elsewhere", e.AddPasskey(nil, ""))
	put("consent", e.Consent(tool, []page.Row{{Label: l.T("register.name"), Value: a.Name}}))
	put("leave", e.Leave(tool, "/sample"))
	sampleAccess(s, e, a)

	f = s.frame(page.Desk, a.Name)
	card := map[string]string{"identity": a.Identity, "name": a.Name}
	put("card", page.FindByCard(l, nil))
	put("card-none", page.CardHolder(l, directory.Account{}, card))
	put("card-wrong", page.CardHolder(l, a, card), page.Problem{Field: "seen", Text: l.T("link.not_seen")})
	list := []page.WayItem{
		{Name: tool, Note: l.T("tools.staff"), Do: page.Link{URL: "/sample", Label: l.T("account.factor_remove")}},
	}
	put("tools", page.Tools(l, "https://xa.example.vn/oidc", list,
		[]page.Row{{Label: "client_secret", Value: strings.Repeat("A", 52)}}, nil))
}

func sampleAccess(s *sampler, e page.Entrance, a directory.Account) {
	put := func(name string) {
		s.put("ways-account-"+name, s.frame(page.Portal, a.Name), page.Account{
			Form: page.Form{Once: "sample"}, Base: e.To("/account"),
			Profile: []page.Row{{Label: e.T("register.name"), Value: a.Name}},
			Access:  e.Access(a, func(directory.Account, directory.Way) bool { return true }),
		})
	}
	a.Proofs = directory.Proofs{Identity: directory.ByNational, At: s.now.Unix(), Phone: true}
	a.Passkeys = []directory.Factor{{ID: "1", Label: "Chrome, Android", RP: "example.vn", Added: s.now.Unix()}}
	put("proved")
	a.Identity, a.Proofs, a.Passkeys = "", directory.Proofs{Lost: s.now.Unix()}, nil
	put("lost")
	s.put("ways-advice", s.frame(page.Portal, a.Name), page.Dossiers{Advice: e.Advice(a)})
}
