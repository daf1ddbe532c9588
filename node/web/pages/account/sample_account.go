package account

import (
	"net/url"
	"time"

	"motcua/node/base/i18n"
	"motcua/node/web/present"
	"motcua/node/web/sampler"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// keyOptions are what a browser is asked, made up.
const keyOptions = `{"challenge":"AAECAwQFBgcICQoLDA0ODw","rpId":"xa.example.vn","allowCredentials":[]}`

func sampleAccounts(s *sampler.Sampler) {
	sampleSecondStep(s)
	sampleEnrolment(s)
	sampleOwnAccount(s)
	sampleSmallForms(s)
	sampleAdmin(s)
}

func sampleKey(s *sampler.Sampler, create bool) *ui.KeyAsk {
	k := &ui.KeyAsk{
		Options: keyOptions, Ceremony: "c1", Make: create, Src: Script().Path, Once: "k1", Action: "/x",
		Next: "/x", Button: s.Lang.T("factor.key_do"),
	}
	if create {
		label := LabelField(s.Lang, s.Lang.T("add_key.name"))
		k.Label, k.Button = &label, s.Lang.T("add_key.do")
	}
	return k
}

func sampleSecondStep(s *sampler.Sampler) {
	l := s.Lang
	code := []ui.Field{ui.CodeField(l, "factor.code", "factor.code_hint")}
	p := Factor{Once: "f1", Fields: code, Action: "/x"}
	s.AddDesk("factor", p)
	p.Key = sampleKey(s, false)
	s.AddDesk("factor-key", p)
	p.Again, p.Key, p.KeysFor = true, nil, "xa.example.vn"
	p.Problems = ui.FaultAt(l, "code", "fault.code_wrong")
	p.Fields = ui.Beside(code, p.Problems)
	s.AddDesk("factor-wrong", p)
}

func sampleEnrolment(s *sampler.Sampler) {
	l := s.Lang
	add := AddFactor{TOTP: "/x", Key: "/x", Back: "/x"}
	s.AddDesk("add-factor", add)
	add.Must, add.Why, add.Back, add.NoKeys = true, l.T("add_factor.must", "22/02/2027"), "",
		l.T("add_factor.no_address", "https://xa.example.vn")
	s.AddDesk("add-factor-must", add)
	qr := sampler.QR(
		"otpauth://totp/M%E1%BB%99t%20c%E1%BB%ADa%20x%C3%A3%20V%C4%A9nh%20L%C6%B0%C6%A1ng:ngoc.tran?issuer=M%E1%BB%99t%20c%E1%BB%ADa&secret=JBSWY3DPEHPK3PXPJBSWY3DPEHPK3PXP")
	totp := AddTOTP{
		Once: "t1", QR: qr, Secret: "JBSW Y3DP EHPK 3PXP JBSW Y3DP EHPK 3PXP", Back: "/x",
		Action: "/x", Fields: []ui.Field{ui.CodeField(l, "factor.code", ""), LabelField(l, l.T("add_totp.phone"))},
	}
	s.AddDesk("add-totp", totp)
	totp.Problems = []ui.Problem{
		{Field: "code", Text: l.T("fault.first_code")}, {Field: "label", Text: l.T("fault.label")},
	}
	totp.Fields = ui.Beside(totp.Fields, totp.Problems)
	s.AddDesk("add-totp-wrong", totp)
	s.AddDesk("add-key", AddKey{Key: sampleKey(s, true), Back: "/x"})
	wrong := AddKey{
		Problems: ui.FaultAt(l, "label", "fault.key"), Key: sampleKey(s, true), Back: "/x",
	}
	wrong.Key.Label.Error = l.T("fault.key")
	s.AddDesk("add-key-wrong", wrong)
	var codes []string
	for _, c := range []string{"4K7M-9QXB-2TDR-8HVN", "7ZCE-1GWA-5PJS-3YFK", "M2X8-QT6D-R9BN-H4VC",
		"9FWJ-6SPA-E3GK-7TZY"} {
		codes = append(codes, c, c, c)
	}
	s.AddDesk("unlock", Unlock{
		Once: "u1", Name: "Trần Thị Hoa", Action: "/vi/desk/unlock", SignIn: "/vi/desk/sign-in",
		Password: ui.SignInFields(l, "")[1],
	})
	s.AddDesk("codes", Codes{
		Heading: l.T("codes.title"), Text: l.T("codes.text"), Codes: codes[:10],
		Rows: ui.Rows(l, "register.login", "ngoc.tran"),
		Next: sampler.Link(s, "codes.done"),
	})
	s.AddDesk("codes-reset", Codes{Heading: l.T("reset.for_title"), Text: l.T("reset.for_text"), Codes: codes[:1],
		Next: sampler.Link(s, "codes.done"), Rows: present.FilledRows(l,
			"staff.name", "Lê Quang Minh",
			"reset.until", l.Time(s.Now.Add(24*time.Hour)),
			"reset.where", "https://xa.example.vn/vi/reset")})
}

func samplePeople(s *sampler.Sampler) (given, acting []DelegationRow) {
	what := s.Say("Người ký duyệt; lĩnh vực Đất đai; từ 24/11/2026; đến hết 05/12/2026",
		"Signatory; field: Land; from 24/11/2026; until 05/12/2026")
	row := DelegationRow{
		ID: "d1", From: "a1", Person: "Lê Quang Minh", What: what, Decision: "QĐ 12/QĐ-UBND", MayEnd: true,
	}
	return []DelegationRow{row}, []DelegationRow{row}
}

func sampleOwnAccount(s *sampler.Sampler) {
	l := s.Lang
	p := Account{
		Once: "a1", Base: "/x", Profile: present.FilledRows(l,
			"register.login", "hai.nguyen",
			"register.name", "Nguyễn Văn Hải",
			"register.phone", "0905123456"),
		SignIns: []SignInRow{
			{ID: "1", Agent: "Chrome, Windows", Place: "10.0.0.12", At: s.Now, Here: true},
			{ID: "2", Agent: "Safari, iPhone", Place: "10.0.0.31", At: s.Now.Add(-3 * time.Hour)},
		},
	}
	s.Add("account-citizen", "Nguyễn Văn Hải", p)
	p.Reset = l.T("account.reset_issued", l.Time(s.Now), s.Say("UBND thành phố Nha Trang", "Nha Trang City"))
	s.Add("account-reset", "Nguyễn Văn Hải", p)
	p.Conflict, p.Reset = true, ""
	s.Add("account-taken", "Nguyễn Văn Hải", p)
	p.Conflict, p.Staff, p.MayGive, p.CodesLeft = false, true, true, 9
	p.Roles = []string{
		s.Say("Người ký duyệt; mọi lĩnh vực", "Signatory; all fields"),
		s.Say("Chuyên viên; lĩnh vực Hộ tịch; bước: thẩm định", "Specialist; field: Civil status; steps: check"),
	}
	p.Given, p.Acting = samplePeople(s)
	p.Factors = []FactorRow{
		{ID: "f1", Label: s.Say("Điện thoại", "Phone"), Kind: l.T("account.kind.totp"),
			Added: s.Now.Add(-900 * time.Hour), Used: s.Now},
		{ID: "f2", Label: s.Say("Khóa ở cơ quan", "Key at the office"), Kind: l.T("account.kind.webauthn"), Added: s.Now},
	}
	s.AddDesk("account", p)
	p.Factors, p.Roles, p.Given, p.Acting, p.MustFrom, p.MayGive = nil, nil, nil, nil,
		l.T("add_factor.soon", "22/02/2027"), false
	s.AddDesk("account-bare", p)
	s.AddDesk("account-history", History{Back: "/x", Lines: []HistoryLine{
		{At: s.Now, What: l.T("history.factor_added", s.Say("Điện thoại", "Phone")), By: l.T("history.you")},
		{At: s.Now.Add(-time.Hour), What: l.T("history.granted", p.Profile[0].Value),
			By: l.T("history.admin", "Trần Thị Bích Ngọc"), Why: "QĐ 12/QĐ-UBND"},
		{At: s.Now.Add(-48 * time.Hour), What: l.T("history.made"), By: l.T("history.it")},
	}})
	s.AddDesk("account-history-none", History{Back: "/x"})
}

func sampleSmallForms(s *sampler.Sampler) {
	l := s.Lang
	ask := func(name string, site ui.Site, p ui.Ask, faults ...ui.Problem) {
		p.Form, p.Action, p.Back = ui.Form{Once: "q1", Problems: faults}, "/x", "/x"
		p.Fields = ui.Beside(p.Fields, faults)
		s.Put(name, s.Frame(site, "Trần Thị Bích Ngọc"), p)
	}
	ask("profile", ui.Desk, ui.Ask{
		Heading: l.T("profile.title"), Button: l.T("profile.do"), Help: l.T("profile.staff"),
		Fields: ui.ContactFields(l, "0905123456", "", ""),
	})
	password := ui.Ask{Heading: l.T("password.title"), Button: l.T("password.do"), Fields: PasswordFields(l)}
	ask("password", ui.Portal, password)
	password.Warning = l.T("password.must")
	ask("password-must", ui.Desk, password, ui.Problem{Field: "old", Text: l.T("fault.old_password")},
		ui.Problem{Field: "again", Text: l.T("fault.password_same")})
	reset := ui.Ask{
		Heading: l.T("reset.title"), Text: l.T("reset.lead"), Button: l.T("reset.do"),
		Fields: ResetFields(l, "hai.nguyen"), Help: l.T("reset.none"),
	}
	ask("reset", ui.Portal, reset)
	ask("reset-wrong", ui.Portal, reset, ui.Problem{Field: "code", Text: l.T("fault.reset")})
	ask("login", ui.Portal, ui.Ask{Heading: l.T("login.title"), Text: l.T("login.text"), Button: l.T("login.do"),
		Fields: []ui.Field{ui.LoginField(l, "hai")}}, ui.Problem{Field: "login", Text: l.T("fault.login_taken")})
	ask("remove-factor", ui.Desk, ui.Ask{
		Heading: l.T("remove.title"), Text: l.T("remove.text", s.Say("Điện thoại", "Phone")),
		Warning: l.T("remove.last"), Button: l.T("remove.do"), Danger: true,
	})
}

func sampleAdmin(s *sampler.Sampler) {
	l := s.Lang
	given, acting := samplePeople(s)
	desk, land := s.Say("Cán bộ Một cửa; mọi lĩnh vực", "Desk officer; all fields"),
		s.Say("Chuyên viên; lĩnh vực Đất đai, Xây dựng", "Specialist; field: Land, Construction")
	s.Put("staff", sampleAdminFrame(s), Staff{People: []Person{
		{Name: "Trần Thị Bích Ngọc", Login: "ngoc.tran", URL: "/x", Roles: []string{desk, l.Role("admin")},
			Factor: site.Tag(l, "staff.has_factor", i18n.Good)},
		{Name: "Lê Quang Minh", Login: "minh.le", URL: "/x", Roles: []string{land},
			Factor: site.Tag(l, "staff.no_factor", i18n.Quiet)},
		{Name: "Phạm Thị Thu Hương", Login: "huong.pham", URL: "/x", Roles: []string{l.Role("signatory")},
			Factor: site.Tag(l, "staff.must_factor", i18n.Bad)},
		{Name: "Võ Đình Khoa", Login: "khoa.vo", URL: "/x", Closed: true,
			Factor: site.Tag(l, "staff.no_factor", i18n.Quiet)},
	}})
	m := Member{
		Name: "Lê Quang Minh", URL: "/x", Back: "/x", Rows: present.FilledRows(l,
			"register.login", "minh.le",
			"register.phone", "0905123456"),
		Grants: []GrantRow{{What: land, MayTake: true}, {N: 1, What: l.Role("signatory")}},
		Given:  given, Acting: acting,
		Acts: []ui.Act{
			{Label: l.T("staff.grant"), URL: "/x", Main: true},
			{Label: l.T("staff.delegate"), URL: "/x"},
			{Label: l.T("reset.issue"), URL: "/x"},
			{Label: l.T("staff.disable"), Why: l.T("staff.elsewhere")},
		},
	}
	s.Put("member", sampleAdminFrame(s), m)
	m.Closed, m.Given, m.Acting, m.Grants, m.Acts = l.T("staff.closed_why", s.Say("Nghỉ hưu", "Retired"), l.Time(s.Now)),
		nil, nil, nil, []ui.Act{{Label: l.T("staff.enable"), URL: "/x"}}
	s.Put("member-closed", sampleAdminFrame(s), m)
	options := []ui.Option{
		{Value: "dd", Label: s.Say("Đất đai", "Land")}, {Value: "ht", Label: s.Say("Hộ tịch", "Civil status")},
	}
	who := []ui.Option{{Value: "a2", Label: "Lê Quang Minh"}}
	what := []ui.Option{
		{Value: "0", Label: s.Say("Người ký duyệt; mọi lĩnh vực", "Signatory; all fields")}, {Value: "1", Label: land},
	}
	v := url.Values{"from": {"24/11/2026"}, "until": {"05/11/2026"}}
	s.Put("grant", sampleAdminFrame(s), ui.Ask{
		Once: "g1", Heading: l.T("staff.grant"), Text: "Lê Quang Minh", Button: l.T("staff.grant_do"),
		Back: "/x", Action: "/x",
		Fields: append(GrantFields(l, v, options), ui.DecisionField(l, "delegation.reason", "")),
	})
	d := ui.Ask{
		Once: "g2", Heading: l.T("delegation.title"), Text: l.T("delegation.text"), Button: l.T(
			"delegation.do"), Back: "/x", Action: "/x", Fields: DelegationFields(l, v, who, what, options),
	}
	s.AddDesk("delegate", d)
	d.Problems = []ui.Problem{
		{Field: "to", Text: l.T("fault.who")}, {Field: "grant", Text: l.T("fault.what")},
		{Field: "until", Text: l.T("fault.date_order")}, {Field: "reason", Text: l.T("fault.decision")},
	}
	d.Fields = ui.Beside(d.Fields, d.Problems)
	s.AddDesk("delegate-wrong", d)
	s.Add("trouble-old-copy", "", ui.LostDossier(l, false, "H32.22327-261124-0002", "UBND phường Vĩnh Hòa"))
	s.AddDesk("trouble-old-copy-desk", ui.LostDossier(l, true, "H32.22327-261124-0002", "UBND phường Vĩnh Hòa"))
	s.AddDesk("trouble-field", ui.OtherField(l, s.Say("Đất đai", "Land")))
}

func sampleAdminFrame(s *sampler.Sampler) ui.Frame {
	f := s.Frame(ui.Desk, "Trần Thị Bích Ngọc")
	f.Admin = true
	return f
}
