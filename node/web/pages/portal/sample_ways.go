package portal

import (
	"strings"

	"motcua/directory"
	"motcua/node/web/pages/account"
	"motcua/node/web/sampler"
	"motcua/node/web/ui"
)

func sampleWays(s *sampler.Sampler) {
	l, e := s.Lang, ui.Entrance{Lang: s.Lang, National: true}
	a := directory.Account{
		ID: "a", Login: "cd-4k7m-x2qa", Name: "Trần Thị Bích Ngọc", Identity: "056190000123", Phone: "0905000123",
		Email: "bich.ngoc@demo.invalid",
	}
	f := s.Frame(ui.Portal, "")
	put := func(name string, p ui.Ways, faults ...ui.Problem) {
		s.Put("ways-"+name, f, p.Sent("/sample", ui.Form{Once: "sample", Problems: faults}))
	}
	key := ui.KeyAsk{Options: "{}", Ceremony: "sample", Src: account.Script().Path, Once: "sample", Action: "/sample"}
	key.Passkey, key.Button = true, l.T("passkey.sign_in")
	s.Put("ways-sign-in", f,
		account.SignIn{Once: "sample", Fields: ui.SignInFields(l, ""), National: true, Key: new(key)})
	put("forgot", e.Forgot("", ""))
	put("forgot-wrong", e.Forgot(a.Phone, directory.ByPhone), ui.Problem{Field: "way", Text: l.T("code.not_sent")})
	put("forgot-code-wrong", e.ForgotCode(), ui.Problem{Field: "code", Text: l.T("code.wrong")})
	put("national-first", e.NationalAccount(a.Name, false, nil))
	put("national-claimed", e.NationalAccount(a.Name, true, nil))
	put("national-password", e.NationalPassword(a.Name))

	f.User, key.Make, key.Label, key.Button = a.Name, true, new(account.LabelField(l, "Chrome, Android")),
		l.T("passkey.add")
	tool := s.Say("Lịch tiếp công dân", "Appointments")
	put("identity", e.Identity(a))
	put("confirm", e.ConfirmContact(a.Phone, directory.ByPhone, true))
	put("passkey", e.AddPasskey(&key, ""))
	put("passkey-elsewhere", e.AddPasskey(nil, ""))
	put("consent", e.Consent(tool, ui.Rows(l, "register.name", a.Name)))
	put("leave", e.Leave(tool, "/sample"))
	sampleAccess(s, e, a)

	f = s.Frame(ui.Desk, a.Name)
	card := map[string]string{"identity": a.Identity, "name": a.Name}
	put("card", account.FindByCard(l, nil))
	put("card-none", account.CardHolder(l, directory.Account{}, card))
	put("card-wrong", account.CardHolder(l, a, card), ui.Problem{Field: "seen", Text: l.T("link.not_seen")})
	list := []ui.WayItem{
		{Name: tool, Note: l.T("tools.staff"), Do: ui.Link{URL: "/sample", Label: l.T("account.factor_remove")}},
	}
	put("tools", account.Tools(l, "https://xa.example.vn/oidc", list,
		[]ui.Row{{Label: "client_secret", Value: strings.Repeat("A", 52)}}, nil))
}

func sampleAccess(s *sampler.Sampler, e ui.Entrance, a directory.Account) {
	put := func(name string) {
		s.Add("ways-account-"+name, a.Name, account.Account{
			Once: "sample", Base: e.To("/account"),
			Profile: []ui.Row{{Label: e.T("register.name"), Value: a.Name}},
			Access:  e.Access(a, func(directory.Account, directory.Way) bool { return true }),
		})
	}
	a.Proofs = directory.Proofs{Identity: directory.ByNational, At: s.Now.Unix(), Phone: true}
	a.Passkeys = []directory.Factor{{ID: "1", Label: "Chrome, Android", RP: "example.vn", Added: s.Now.Unix()}}
	put("proved")
	a.Identity, a.Proofs, a.Passkeys = "", directory.Proofs{Lost: s.Now.Unix()}, nil
	put("lost")
	s.Add("ways-advice", a.Name, Dossiers{Advice: e.Advice(a)})
}
