package sample

import (
	"net/url"
	"time"

	"motcua/node/page"
	"motcua/node/text"
)

// keyOptions are what a browser is asked, made up.
const keyOptions = `{"challenge":"AAECAwQFBgcICQoLDA0ODw","rpId":"xa.example.vn","allowCredentials":[]}`

func sampleAccounts(s *sampler) {
	sampleSecondStep(s)
	sampleEnrolment(s)
	sampleOwnAccount(s)
	sampleSmallForms(s)
	sampleAdmin(s)
}

func sampleKey(s *sampler, create bool) *page.KeyAsk {
	k := &page.KeyAsk{
		Options: keyOptions, Ceremony: "c1", Make: create, Src: page.Script().Path, Once: "k1", Action: "/x",
		Next: "/x", Button: s.l.T("factor.key_do"),
	}
	if create {
		label := page.LabelField(s.l, s.l.T("add_key.name"))
		k.Label, k.Button = &label, s.l.T("add_key.do")
	}
	return k
}

func sampleSecondStep(s *sampler) {
	l := s.l
	code := []page.Field{page.CodeField(l, "factor.code", "factor.code_hint")}
	p := page.Factor{Form: page.Form{Once: "f1"}, Fields: code, Action: "/x"}
	s.addDesk("factor", p)
	p.Key = sampleKey(s, false)
	s.addDesk("factor-key", p)
	p.Again, p.Key, p.KeysFor = true, nil, "xa.example.vn"
	p.Problems = []page.Problem{{Field: "code", Text: l.T("fault.code_wrong")}}
	p.Fields = page.Beside(code, p.Problems)
	s.addDesk("factor-wrong", p)
}

func sampleEnrolment(s *sampler) {
	l := s.l
	add := page.AddFactor{TOTP: "/x", Key: "/x", Back: "/x"}
	s.addDesk("add-factor", add)
	add.Must, add.Why, add.Back, add.NoKeys = true, l.T("add_factor.must", "22/02/2027"), "",
		l.T("add_factor.no_address", "https://xa.example.vn")
	s.addDesk("add-factor-must", add)
	qr, err := page.NewQR(
		"otpauth://totp/M%E1%BB%99t%20c%E1%BB%ADa%20x%C3%A3%20V%C4%A9nh%20L%C6%B0%C6%A1ng:ngoc.tran?issuer=M%E1%BB%99t%20c%E1%BB%ADa&secret=JBSWY3DPEHPK3PXPJBSWY3DPEHPK3PXP")
	if err != nil {
		panic(err) // an address of this length always fits
	}
	totp := page.AddTOTP{
		Form: page.Form{Once: "t1"}, QR: qr, Secret: "JBSW Y3DP EHPK 3PXP JBSW Y3DP EHPK 3PXP", Back: "/x",
		Action: "/x", Fields: []page.Field{page.CodeField(l, "factor.code", ""), page.LabelField(l, l.T("add_totp.phone"))},
	}
	s.addDesk("add-totp", totp)
	totp.Problems = []page.Problem{
		{Field: "code", Text: l.T("fault.first_code")}, {Field: "label", Text: l.T("fault.label")},
	}
	totp.Fields = page.Beside(totp.Fields, totp.Problems)
	s.addDesk("add-totp-wrong", totp)
	s.addDesk("add-key", page.AddKey{Key: sampleKey(s, true), Back: "/x"})
	wrong := page.AddKey{
		Form: page.Form{Problems: []page.Problem{{Field: "label", Text: l.T("fault.key")}}}, Key: sampleKey(s, true), Back: "/x",
	}
	wrong.Key.Label.Error = l.T("fault.key")
	s.addDesk("add-key-wrong", wrong)
	var codes []string
	for _, c := range []string{"4K7M-9QXB-2TDR-8HVN", "7ZCE-1GWA-5PJS-3YFK", "M2X8-QT6D-R9BN-H4VC",
		"9FWJ-6SPA-E3GK-7TZY"} {
		codes = append(codes, c, c, c)
	}
	s.addDesk("codes", page.Codes{
		Heading: l.T("codes.title"), Text: l.T("codes.text"), Codes: codes[:10],
		Rows: []page.Row{{Label: l.T("register.login"), Value: "ngoc.tran"}},
		Next: page.Link{URL: "/x", Label: l.T("codes.done")},
	})
	s.addDesk("codes-reset", page.Codes{Heading: l.T("reset.for_title"), Text: l.T("reset.for_text"), Codes: codes[:1],
		Next: page.Link{URL: "/x", Label: l.T("codes.done")}, Rows: []page.Row{
			{Label: l.T("staff.name"), Value: "Lê Quang Minh"},
			{Label: l.T("reset.until"), Value: l.Time(s.now.Add(24 * time.Hour))},
			{Label: l.T("reset.where"), Value: "https://xa.example.vn/vi/reset"},
		}})
}

func samplePeople(s *sampler) (given, acting []page.DelegationRow) {
	what := s.t("Người ký duyệt; lĩnh vực Đất đai; từ 24/11/2026; đến hết 05/12/2026",
		"Signatory; field: Land; from 24/11/2026; until 05/12/2026")
	row := page.DelegationRow{
		ID: "d1", From: "a1", Person: "Lê Quang Minh", What: what, Decision: "QĐ 12/QĐ-UBND", MayEnd: true,
	}
	return []page.DelegationRow{row}, []page.DelegationRow{row}
}

func sampleOwnAccount(s *sampler) {
	l := s.l
	p := page.Account{
		Form: page.Form{Once: "a1"}, Base: "/x", Profile: []page.Row{
			{Label: l.T("register.login"), Value: "hai.nguyen"}, {Label: l.T("register.name"),
				Value: "Nguyễn Văn Hải"}, {Label: l.T("register.phone"), Value: "0905123456"},
		},
		SignIns: []page.SignInRow{
			{ID: "1", Agent: "Chrome, Windows", Place: "10.0.0.12", At: s.now, Here: true},
			{ID: "2", Agent: "Safari, iPhone", Place: "10.0.0.31", At: s.now.Add(-3 * time.Hour)},
		},
	}
	s.add("account-citizen", "Nguyễn Văn Hải", p)
	p.Reset = l.T("account.reset_issued", l.Time(s.now), s.t("UBND thành phố Nha Trang", "Nha Trang City"))
	s.add("account-reset", "Nguyễn Văn Hải", p)
	p.Conflict, p.Reset = true, ""
	s.add("account-taken", "Nguyễn Văn Hải", p)
	p.Conflict, p.Staff, p.MayGive, p.CodesLeft = false, true, true, 9
	p.Roles = []string{
		s.t("Người ký duyệt; mọi lĩnh vực", "Signatory; all fields"),
		s.t("Chuyên viên; lĩnh vực Hộ tịch; bước: thẩm định", "Specialist; field: Civil status; steps: check"),
	}
	p.Given, p.Acting = samplePeople(s)
	p.Factors = []page.FactorRow{
		{ID: "f1", Label: s.t("Điện thoại", "Phone"), Kind: l.T("account.kind.totp"),
			Added: s.now.Add(-900 * time.Hour), Used: s.now},
		{ID: "f2", Label: s.t("Khóa ở cơ quan", "Key at the office"), Kind: l.T("account.kind.webauthn"), Added: s.now},
	}
	s.addDesk("account", p)
	p.Factors, p.Roles, p.Given, p.Acting, p.MustFrom, p.MayGive = nil, nil, nil, nil,
		l.T("add_factor.soon", "22/02/2027"), false
	s.addDesk("account-bare", p)
	s.addDesk("account-history", page.History{Back: "/x", Lines: []page.HistoryLine{
		{At: s.now, What: l.T("history.factor_added", s.t("Điện thoại", "Phone")), By: l.T("history.you"), Why: ""},
		{At: s.now.Add(-time.Hour), What: l.T("history.granted", p.Profile[0].Value),
			By: l.T("history.admin", "Trần Thị Bích Ngọc"), Why: "QĐ 12/QĐ-UBND"},
		{At: s.now.Add(-48 * time.Hour), What: l.T("history.made"), By: l.T("history.it"), Why: ""},
	}})
	s.addDesk("account-history-none", page.History{Back: "/x"})
}

func sampleSmallForms(s *sampler) {
	l := s.l
	ask := func(name string, site page.Site, p page.Ask, faults ...page.Problem) {
		p.Form, p.Action, p.Back = page.Form{Once: "q1", Problems: faults}, "/x", "/x"
		p.Fields = page.Beside(p.Fields, faults)
		s.put(name, s.frame(site, "Trần Thị Bích Ngọc"), p)
	}
	ask("profile", page.Desk, page.Ask{
		Heading: l.T("profile.title"), Button: l.T("profile.do"), Help: l.T("profile.staff"),
		Fields: page.ContactFields(l, "0905123456", "", ""),
	})
	password := page.Ask{Heading: l.T("password.title"), Button: l.T("password.do"), Fields: page.PasswordFields(l)}
	ask("password", page.Portal, password)
	password.Warning = l.T("password.must")
	ask("password-must", page.Desk, password, page.Problem{Field: "old", Text: l.T("fault.old_password")},
		page.Problem{Field: "again", Text: l.T("fault.password_same")})
	reset := page.Ask{
		Heading: l.T("reset.title"), Text: l.T("reset.lead"), Button: l.T("reset.do"),
		Fields: page.ResetFields(l, "hai.nguyen"), Help: l.T("reset.none"),
	}
	ask("reset", page.Portal, reset)
	ask("reset-wrong", page.Portal, reset, page.Problem{Field: "code", Text: l.T("fault.reset")})
	ask("login", page.Portal, page.Ask{Heading: l.T("login.title"), Text: l.T("login.text"), Button: l.T("login.do"),
		Fields: []page.Field{page.LoginField(l, "hai")}}, page.Problem{Field: "login", Text: l.T("fault.login_taken")})
	ask("remove-factor", page.Desk, page.Ask{
		Heading: l.T("remove.title"), Text: l.T("remove.text", s.t("Điện thoại", "Phone")),
		Warning: l.T("remove.last"), Button: l.T("remove.do"), Danger: true,
	})
}

func sampleAdmin(s *sampler) {
	l := s.l
	given, acting := samplePeople(s)
	desk, land := s.t("Cán bộ Một cửa; mọi lĩnh vực", "Desk officer; all fields"),
		s.t("Chuyên viên; lĩnh vực Đất đai, Xây dựng", "Specialist; field: Land, Construction")
	s.put("staff", sampleAdminFrame(s), page.Staff{People: []page.Person{
		{Name: "Trần Thị Bích Ngọc", Login: "ngoc.tran", URL: "/x", Roles: []string{desk, l.Role("admin")},
			Factor: page.Tag{Label: l.T("staff.has_factor"), Tone: text.Good}},
		{Name: "Lê Quang Minh", Login: "minh.le", URL: "/x", Roles: []string{land},
			Factor: page.Tag{Label: l.T("staff.no_factor"), Tone: text.Quiet}},
		{Name: "Phạm Thị Thu Hương", Login: "huong.pham", URL: "/x", Roles: []string{l.Role("signatory")},
			Factor: page.Tag{Label: l.T("staff.must_factor"), Tone: text.Bad}},
		{Name: "Võ Đình Khoa", Login: "khoa.vo", URL: "/x", Closed: true,
			Factor: page.Tag{Label: l.T("staff.no_factor"), Tone: text.Quiet}},
	}})
	m := page.Member{
		Name: "Lê Quang Minh", URL: "/x", Back: "/x", Rows: []page.Row{
			{Label: l.T("register.login"), Value: "minh.le"}, {Label: l.T("register.phone"), Value: "0905123456"},
		},
		Grants: []page.GrantRow{{N: 0, What: land, MayTake: true}, {N: 1, What: l.Role("signatory"), MayTake: false}},
		Given:  given, Acting: acting,
		Acts: []page.Act{
			{Label: l.T("staff.grant"), URL: "/x", Why: "", Main: true, Rare: false},
			{Label: l.T("staff.delegate"), URL: "/x", Why: "", Main: false, Rare: false},
			{Label: l.T("reset.issue"), URL: "/x", Why: "", Main: false, Rare: false},
			{Label: l.T("staff.disable"), URL: "", Why: l.T("staff.elsewhere"), Main: false, Rare: false},
		},
	}
	s.put("member", sampleAdminFrame(s), m)
	m.Closed, m.Given, m.Acting, m.Grants, m.Acts = l.T("staff.closed_why", s.t("Nghỉ hưu", "Retired"), l.Time(s.now)),
		nil, nil, nil, []page.Act{{Label: l.T("staff.enable"), URL: "/x"}}
	s.put("member-closed", sampleAdminFrame(s), m)
	options := []page.Option{
		{Value: "dd", Label: s.t("Đất đai", "Land")}, {Value: "ht", Label: s.t("Hộ tịch", "Civil status")},
	}
	who := []page.Option{{Value: "a2", Label: "Lê Quang Minh"}}
	what := []page.Option{
		{Value: "0", Label: s.t("Người ký duyệt; mọi lĩnh vực", "Signatory; all fields")}, {Value: "1", Label: land},
	}
	v := url.Values{"from": {"24/11/2026"}, "until": {"05/11/2026"}}
	s.put("grant", sampleAdminFrame(s), page.Ask{
		Form: page.Form{Once: "g1"}, Heading: l.T("staff.grant"), Text: "Lê Quang Minh", Button: l.T("staff.grant_do"),
		Back: "/x", Action: "/x",
		Fields: append(page.GrantFields(l, v, options), page.DecisionField(l, "delegation.reason", "")),
	})
	d := page.Ask{
		Form: page.Form{Once: "g2"}, Heading: l.T("delegation.title"), Text: l.T("delegation.text"), Button: l.T(
			"delegation.do"), Back: "/x", Action: "/x", Fields: page.DelegationFields(l, v, who, what, options),
	}
	s.addDesk("delegate", d)
	d.Problems = []page.Problem{
		{Field: "to", Text: l.T("fault.who")}, {Field: "grant", Text: l.T("fault.what")},
		{Field: "until", Text: l.T("fault.date_order")}, {Field: "reason", Text: l.T("fault.decision")},
	}
	d.Fields = page.Beside(d.Fields, d.Problems)
	s.addDesk("delegate-wrong", d)
	s.add("trouble-old-copy", "", page.LostDossier(l, false, "H32.22327-261124-0002", "UBND phường Vĩnh Hòa"))
	s.addDesk("trouble-old-copy-desk", page.LostDossier(l, true, "H32.22327-261124-0002", "UBND phường Vĩnh Hòa"))
	s.addDesk("trouble-field", page.OtherField(l, s.t("Đất đai", "Land")))
}

func sampleAdminFrame(s *sampler) page.Frame {
	f := s.frame(page.Desk, "Trần Thị Bích Ngọc")
	f.Admin = true
	return f
}
