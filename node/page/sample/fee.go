package sample

import (
	"time"

	"motcua/node/dossier"
	"motcua/node/page"
	"motcua/node/text"
)

// sampleMoney are the pages about what a dossier costs.
func sampleMoney(s *sampler) {
	l := s.l
	root := s.t("UBND xã Vĩnh Lương", "Vĩnh Lương Commune")
	owed := page.Bill{
		State: page.Tag{Label: l.T("fee.owing", l.Money(16_000)), Tone: text.Wait},
		Items: []page.Row{
			{Label: s.t("Phí cấp bản sao", "Fee for copies"), Value: l.Money(24_000)}, {Label: s.t("Lệ phí hộ tịch",
				"Civil status fee"), Value: l.Money(8000)}, {Label: l.T("fee.due"), Value: l.Money(32_000)},
		},
		Payments: []page.Payment{
			{At: s.now, Amount: 16_000, Means: l.T("method.cash"), Receipt: "AA/26P\u00a00001233",
				Back: l.T("fee.back", l.Time(s.now), s.t("Ghi nhầm số biên lai", "Wrong number"))},
			{At: s.now, Amount: 16_000, Means: l.T("method.cash"), Receipt: "AA/26P\u00a00001234"},
		},
		Giro: sampleGiro(s, l),
	}
	d := page.Dossier{
		Code: "H32.22327-261120-0007", Procedure: sampleServices(s)[0].Name, Root: root, Holder: root, Accepted: true,
		Submitted: s.now, AcceptedAt: s.now,
		Standing: l.State(dossier.StatusProcessing), AsOf: s.now, Fresh: true, Steps: sampleSteps(s), Bill: &owed,
		Due: sampleDue(s, false),
	}
	s.add("dossier-owed", "Nguyễn Văn Hải", d)
	d.Bill = &page.Bill{State: page.Tag{Label: l.T("fee.unsaid"), Tone: text.Quiet}, Note: l.T("fee.unsaid_text")}
	s.add("dossier-fee-unsaid", "Nguyễn Văn Hải", d)
	desk := owed
	desk.Acts = []page.Act{
		{Label: l.T("act.pay"), URL: "/x", Main: true}, {Label: l.T("act.charge"), URL: "/x"},
		{Label: l.T("act.refund"), URL: "/x"},
	}
	shown := page.DeskDossier{
		Bar: sampleBar(s, dossier.StatusProcessing, false), Steps: sampleSteps(s), Slots: sampleSlots(s, true), Chain: "9f31c0a2",
		Bill: &desk, Acts: []page.Act{{Label: l.T("act.step"), URL: "/x", Why: "", Main: true, Rare: false}},
		Due: sampleDue(s, false),
	}
	s.addDesk("case-owed", shown)
	shown.Bill = &page.Bill{
		State: page.Tag{Label: l.T("fee.exempt"), Tone: text.Good}, Relief: s.long(s.t("Hộ nghèo", "Poor household")),
		Acts: desk.Acts[1:2],
	}
	s.addDesk("case-exempt", shown)
	sampleMoneyForms(s)
	sampleTakings(s)
	sampleTill(s)
	sampleNational(s)
}

func sampleGiro(s *sampler, l text.Lang) *page.Giro {
	qr, err := page.NewQR(
		"00020101021238540010A00000072701240006970436011001234567890208QRIBFTTA530370454061500005802VN62210817LP HS " +
			"261123 0001630425AB")
	if err != nil {
		panic(err) // it fits
	}
	return &page.Giro{QR: qr, Rows: []page.Row{
		{Label: l.T("giro.bank"), Value: "Vietcombank"}, {Label: l.T("giro.number"), Value: "0123456789"},
		{Label: l.T("giro.holder"), Value: "UBND XA VINH LUONG"},
		{Label: l.T("giro.amount"), Value: l.Money(16_000)}, {Label: l.T("giro.purpose"), Value: "HS223272611200007"},
	}}
}

func sampleMoneyForms(s *sampler) {
	l := s.l
	do := page.Do{Form: page.Form{Once: "x1"}, Bar: sampleBar(s, dossier.StatusProcessing, false), Back: "/x", Action: "/x"}
	charge := do
	charge.Heading, charge.Text, charge.Button = l.T("act.charge"), l.T("act.charge_text"), l.T("act.charge_do")
	charge.Fields = []page.Field{
		{Name: "fee-0", Label: s.t("Phí cấp bản sao", "Fee for copies"), Hint: l.T("fee.item_hint", l.Money(8000)) +
			" " + s.t("Mỗi bản sao", "Each copy"), Kind: page.NumberField, Value: "24.000", Width: "m"},
		{Name: "fee-1", Label: s.t("Lệ phí hộ tịch", "Civil status fee"),
			Hint: s.t("Mức thu do Hội đồng nhân dân tỉnh quy định", "Set by the provincial council"),
			Kind: page.NumberField, Width: "m"},
		{Name: "reason", Label: l.T("fee.relief"), Hint: l.T("fee.relief_hint"), Kind: page.TextField, Optional: true},
	}
	s.addDesk("act-charge", charge)
	pay := do
	pay.Heading, pay.Text, pay.Button = l.T("act.pay"), l.T("act.pay_text", l.Money(16_000)), l.T("act.pay_do")
	pay.Fields = page.PayFields(l, "16.000", "1", "AA/26P", "")
	page.Named(pay.Fields, "number").Focus = true
	s.addDesk("act-pay", pay)
	pay.Problems = []page.Problem{{Field: "amount", Text: l.T("fault.money")}, {Field: "means", Text: l.T("fault.means")}}
	pay.Fields = page.Beside(page.PayFields(l, "x", "", "AA/26P", "7"), pay.Problems)
	s.addDesk("act-pay-wrong", pay)
	refund := do
	refund.Heading, refund.Text, refund.Button, refund.Danger = l.T("act.refund"), l.T("act.refund_text"),
		l.T("act.refund_do"), true
	refund.Fields = []page.Field{
		{Name: "payment", Label: l.T("fee.payment"), Kind: page.RadioField, Options: []page.Option{{Value: "1",
			Label: l.Money(16_000) + ", " + l.T("fee.receipt", "AA/26P\u00a00001234")}}}, page.WhyField(l, "", false),
	}
	s.addDesk("act-refund", refund)
	s.addDesk("fee-account", page.Ask{
		Form: page.Form{Once: "x2"}, Heading: l.T("giro.account"), Text: l.T("giro.lead"), Button: l.T("giro.save"),
		Back: "/x", Action: "/x", Help: l.T("giro.set_by", "Trần Thị Bích Ngọc", l.Time(s.now)),
		Fields: []page.Field{
			{Name: "bank", Label: l.T("giro.bank"), Kind: page.SelectField,
				Options: []page.Option{{Value: "970436", Label: "Vietcombank", Chosen: true}}},
			{Name: "number", Label: l.T("giro.number"), Kind: page.TextField, Width: "m", Value: "0123456789"},
			{Name: "holder", Label: l.T("giro.holder_as"), Kind: page.TextField, Value: "UBND XA VINH LUONG"},
		},
	})
}

func sampleTakings(s *sampler) {
	l, root := s.l, s.t("UBND xã Vĩnh Lương", "Vĩnh Lương Commune")
	fields := []page.Field{
		page.DayField(l, "from", "takings.from", "23/11/2026"), page.DayField(l, "to", "takings.to", "23/11/2026"),
	}
	page.Named(fields, "from").Hint, page.Named(fields, "to").Hint = "", ""
	p := page.Takings{
		Fields: fields, Table: "/x", Part: l.T("takings.part"), Sums: []page.Row{
			{Label: l.T("fee.in_cash"), Value: l.Money(64_000)}, {Label: l.T("takings.transfers"),
				Value: l.Money(1_250_000)}, {Label: l.T("takings.all"), Value: l.Money(1_314_000)},
		},
	}
	p.Heading = root + ", " + l.T("takings.period", "23/11/2026", "23/11/2026")
	p.Accounts = []string{
		"Vietcombank 0123456789, UBND XA VINH LUONG – " + l.T("giro.set_by", "Trần Thị Bích Ngọc", l.Time(s.now)),
		l.T("giro.no_account") + " – " + l.T("giro.set_by", "Nguyễn Văn Hải", l.Time(s.now)),
	}
	p.Doubt = l.T("giro.doubtful_desk")
	for i, c := range sampleCases(s, dossier.StatusProcessing, 5) {
		t := page.Taking{
			Payment: page.Payment{At: s.now.Add(time.Duration(i) * time.Minute), Means: l.T("method.cash"),
				Receipt: "AA/26P\u00a0000123" + string(rune('0'+i)), By: "Trần Thị Bích Ngọc"}, Code: c.Code,
			URL: "/x", Applicant: c.Applicant, Sum: l.Number(16_000),
		}
		if i == 3 {
			t.Sum, t.Back = l.Number(-16_000), l.T("takings.refunded", s.t("Ghi nhầm số biên lai", "Wrong number"))
		}
		p.Lines = append(p.Lines, t)
	}
	s.addDesk("takings", p)
	s.addDesk("takings-none", page.Takings{Fields: fields, Table: "/x"})
	wrong := page.Takings{Form: page.Form{Problems: []page.Problem{{Field: "to", Text: l.T("fault.period", 31)}}}}
	wrong.Fields = page.Beside(fields, wrong.Problems)
	s.addDesk("takings-wrong", wrong)
}
