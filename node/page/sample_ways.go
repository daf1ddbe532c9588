package page

import (
	"strings"

	"motcua/directory"
)

func sampleWays(s *sampler) {
	l, e := s.l, Entrance{Lang: s.l, National: true}
	a := directory.Account{
		ID: "a", Login: "cd-4k7m-x2qa", Name: "Trần Thị Bích Ngọc", Identity: "056190000123", Phone: "0905000123",
		Email: "bich.ngoc@demo.invalid",
	}
	f := s.frame(Portal, "")
	put := func(name string, p Ways, faults ...Problem) {
		s.put("ways-"+name, f, p.Sent("/sample", Form{Once: "sample", Problems: faults}))
	}
	key := KeyAsk{Options: "{}", Ceremony: "sample", Src: Script().Path, Once: "sample", Action: "/sample"}
	key.Passkey, key.Button = true, l.T("passkey.sign_in")
	s.put("ways-sign-in", f,
		SignIn{Form: Form{Once: "sample"}, Fields: SignInFields(l, ""), National: true, Key: new(key)})
	put("forgot", e.Forgot("", ""))
	put("forgot-wrong", e.Forgot(a.Phone, directory.ByPhone), Problem{"way", l.T("code.not_sent")})
	put("forgot-code-wrong", e.ForgotCode(), Problem{"code", l.T("code.wrong")})
	put("national-first", e.NationalAccount(a.Name, false, nil))
	put("national-claimed", e.NationalAccount(a.Name, true, nil))
	put("national-password", e.NationalPassword(a.Name))

	f.User, key.Make, key.Label, key.Button = a.Name, true, new(LabelField(l, "Chrome, Android")), l.T("passkey.add")
	tool := s.t("Lịch tiếp công dân", "Appointments")
	put("identity", e.Identity(a))
	put("confirm", e.ConfirmContact(a.Phone, directory.ByPhone, true))
	put("passkey", e.AddPasskey(&key, ""))
	put("passkey-elsewhere", e.AddPasskey(nil, ""))
	put("consent", e.Consent(tool, []Row{{l.T("register.name"), a.Name}}))
	put("leave", e.Leave(tool, "/sample"))
	sampleAccess(s, e, a)

	f = s.frame(Desk, a.Name)
	card := map[string]string{"identity": a.Identity, "name": a.Name}
	put("card", FindByCard(l, nil))
	put("card-none", CardHolder(l, directory.Account{}, card))
	put("card-wrong", CardHolder(l, a, card), Problem{"seen", l.T("link.not_seen")})
	list := []WayItem{{tool, l.T("tools.staff"), Link{"/sample", l.T("account.factor_remove")}}}
	put("tools", Tools(l, "https://xa.example.vn/oidc", list, []Row{{"client_secret", strings.Repeat("A", 52)}}, nil))
}

func sampleAccess(s *sampler, e Entrance, a directory.Account) {
	put := func(name string) {
		s.put("ways-account-"+name, s.frame(Portal, a.Name), Account{
			Form: Form{Once: "sample"}, Base: e.To("/account"), Profile: []Row{{e.T("register.name"), a.Name}},
			Access: e.Access(a, func(directory.Account, directory.Way) bool { return true }),
		})
	}
	a.Proofs = directory.Proofs{Identity: directory.ByNational, At: s.now.Unix(), Phone: true}
	a.Passkeys = []directory.Factor{{ID: "1", Label: "Chrome, Android", RP: "example.vn", Added: s.now.Unix()}}
	put("proved")
	a.Identity, a.Proofs, a.Passkeys = "", directory.Proofs{Lost: s.now.Unix()}, nil
	put("lost")
	s.put("ways-advice", s.frame(Portal, a.Name), Dossiers{Advice: e.Advice(a)})
}
