package page

import (
	"time"

	"motcua/node/dossier"
	"motcua/node/text"
)

// sampleMoney are the pages about what a dossier costs.
func sampleMoney(s *sampler) {
	l := s.l
	root := s.t("UBND xã Vĩnh Lương", "Vĩnh Lương Commune")
	owed := Bill{
		State: Tag{l.T("fee.owing", l.Money(16_000)), text.Wait},
		Items: []Row{{s.t("Phí cấp bản sao", "Fee for copies"), l.Money(24_000)}, {s.t("Lệ phí hộ tịch", "Civil status fee"), l.Money(8000)}, {l.T("fee.due"), l.Money(32_000)}},
		Payments: []Payment{
			{At: s.now, Amount: 16_000, Means: l.T("method.cash"), Receipt: "AA/26P\u00a00001233", Back: l.T("fee.back", l.Time(s.now), s.t("Ghi nhầm số biên lai", "Wrong number"))},
			{At: s.now, Amount: 16_000, Means: l.T("method.cash"), Receipt: "AA/26P\u00a00001234"},
		},
		Giro: s.giro(l),
	}
	d := Dossier{
		Code: "H32.22327-261120-0007", Procedure: s.services()[0].Name, Root: root, Holder: root, Accepted: true, Submitted: s.now, AcceptedAt: s.now,
		Standing: l.State(dossier.StatusProcessing), AsOf: s.now, Fresh: true, Steps: s.steps(), Bill: &owed, Due: s.due(false),
	}
	s.add("dossier-owed", "Nguyễn Văn Hải", d)
	d.Bill = &Bill{State: Tag{l.T("fee.unsaid"), text.Quiet}, Note: l.T("fee.unsaid_text")}
	s.add("dossier-fee-unsaid", "Nguyễn Văn Hải", d)
	desk := owed
	desk.Acts = []Act{{Label: l.T("act.pay"), URL: "/x", Main: true}, {Label: l.T("act.charge"), URL: "/x"}, {Label: l.T("act.refund"), URL: "/x"}}
	page := DeskDossier{Bar: s.bar(dossier.StatusProcessing, false), Steps: s.steps(), Slots: s.slots(true), Chain: "9f31c0a2", Bill: &desk, Acts: []Act{{l.T("act.step"), "/x", "", true, false}}, Due: s.due(false)}
	s.addDesk("case-owed", page)
	page.Bill = &Bill{State: Tag{l.T("fee.exempt"), text.Good}, Relief: s.long(s.t("Hộ nghèo", "Poor household")), Acts: desk.Acts[1:2]}
	s.addDesk("case-exempt", page)
	s.moneyForms()
	s.takings()
	s.till()
	s.national()
}

func (s *sampler) giro(l text.Lang) *Giro {
	qr, err := NewQR("00020101021238540010A00000072701240006970436011001234567890208QRIBFTTA530370454061500005802VN62210817LP HS 261123 0001630425AB")
	if err != nil {
		panic(err) // it fits
	}
	return &Giro{qr, []Row{
		{l.T("giro.bank"), "Vietcombank"}, {l.T("giro.number"), "0123456789"}, {l.T("giro.holder"), "UBND XA VINH LUONG"},
		{l.T("giro.amount"), l.Money(16_000)}, {l.T("giro.purpose"), "HS223272611200007"},
	}}
}

func (s *sampler) moneyForms() {
	l := s.l
	do := Do{Form: Form{Once: "x1"}, Bar: s.bar(dossier.StatusProcessing, false), Back: "/x", Action: "/x"}
	charge := do
	charge.Heading, charge.Text, charge.Button = l.T("act.charge"), l.T("act.charge_text"), l.T("act.charge_do")
	charge.Fields = []Field{
		{Name: "fee-0", Label: s.t("Phí cấp bản sao", "Fee for copies"), Hint: l.T("fee.item_hint", l.Money(8000)) + " " + s.t("Mỗi bản sao", "Each copy"), Kind: NumberField, Value: "24.000", Width: "m"},
		{Name: "fee-1", Label: s.t("Lệ phí hộ tịch", "Civil status fee"), Hint: s.t("Mức thu do Hội đồng nhân dân tỉnh quy định", "Set by the provincial council"), Kind: NumberField, Width: "m"},
		{Name: "reason", Label: l.T("fee.relief"), Hint: l.T("fee.relief_hint"), Kind: TextField, Optional: true},
	}
	s.addDesk("act-charge", charge)
	pay := do
	pay.Heading, pay.Text, pay.Button = l.T("act.pay"), l.T("act.pay_text", l.Money(16_000)), l.T("act.pay_do")
	pay.Fields = PayFields(l, "16.000", "1", "AA/26P", "")
	Named(pay.Fields, "number").Focus = true
	s.addDesk("act-pay", pay)
	pay.Problems = []Problem{{"amount", l.T("fault.money")}, {"means", l.T("fault.means")}}
	pay.Fields = Beside(PayFields(l, "x", "", "AA/26P", "7"), pay.Problems)
	s.addDesk("act-pay-wrong", pay)
	refund := do
	refund.Heading, refund.Text, refund.Button, refund.Danger = l.T("act.refund"), l.T("act.refund_text"), l.T("act.refund_do"), true
	refund.Fields = []Field{{Name: "payment", Label: l.T("fee.payment"), Kind: RadioField, Options: []Option{{Value: "1", Label: l.Money(16_000) + ", " + l.T("fee.receipt", "AA/26P\u00a00001234")}}}, WhyField(l, "", false)}
	s.addDesk("act-refund", refund)
	s.addDesk("fee-account", Ask{
		Form: Form{Once: "x2"}, Heading: l.T("giro.account"), Text: l.T("giro.lead"), Button: l.T("giro.save"), Back: "/x", Action: "/x", Help: l.T("giro.set_by", "Trần Thị Bích Ngọc", l.Time(s.now)),
		Fields: []Field{{Name: "bank", Label: l.T("giro.bank"), Kind: SelectField, Options: []Option{{Value: "970436", Label: "Vietcombank", Chosen: true}}}, {Name: "number", Label: l.T("giro.number"), Kind: TextField, Width: "m", Value: "0123456789"}, {Name: "holder", Label: l.T("giro.holder_as"), Kind: TextField, Value: "UBND XA VINH LUONG"}},
	})
}

func (s *sampler) takings() {
	l, root := s.l, s.t("UBND xã Vĩnh Lương", "Vĩnh Lương Commune")
	fields := []Field{DayField(l, "from", "takings.from", "23/11/2026"), DayField(l, "to", "takings.to", "23/11/2026")}
	Named(fields, "from").Hint, Named(fields, "to").Hint = "", ""
	p := Takings{Fields: fields, Table: "/x", Part: l.T("takings.part"), Sums: []Row{{l.T("fee.in_cash"), l.Money(64_000)}, {l.T("takings.transfers"), l.Money(1_250_000)}, {l.T("takings.all"), l.Money(1_314_000)}}}
	p.Heading = root + ", " + l.T("takings.period", "23/11/2026", "23/11/2026")
	p.Accounts = []string{"Vietcombank 0123456789, UBND XA VINH LUONG – " + l.T("giro.set_by", "Trần Thị Bích Ngọc", l.Time(s.now)), l.T("giro.no_account") + " – " + l.T("giro.set_by", "Nguyễn Văn Hải", l.Time(s.now))}
	p.Doubt = l.T("giro.doubtful_desk")
	for i, c := range s.cases(dossier.StatusProcessing, 5) {
		t := Taking{Payment: Payment{At: s.now.Add(time.Duration(i) * time.Minute), Means: l.T("method.cash"), Receipt: "AA/26P\u00a0000123" + string(rune('0'+i)), By: "Trần Thị Bích Ngọc"}, Code: c.Code, URL: "/x", Applicant: c.Applicant, Sum: l.Number(16_000)}
		if i == 3 {
			t.Sum, t.Back = l.Number(-16_000), l.T("takings.refunded", s.t("Ghi nhầm số biên lai", "Wrong number"))
		}
		p.Lines = append(p.Lines, t)
	}
	s.addDesk("takings", p)
	s.addDesk("takings-none", Takings{Fields: fields, Table: "/x"})
	wrong := Takings{Form: Form{Problems: []Problem{{"to", l.T("fault.period", 31)}}}}
	wrong.Fields = Beside(fields, wrong.Problems)
	s.addDesk("takings-wrong", wrong)
}
