package payment

import (
	"time"

	"motcua/node/base/i18n"
	"motcua/node/dossier"
	"motcua/node/dossier/status"
	"motcua/node/web/pages/desk"
	"motcua/node/web/pages/portal"
	"motcua/node/web/present"
	"motcua/node/web/sampler"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// Samples adds the feature's pages in each of their states.
func Samples(s *sampler.Sampler) {
	l := s.Lang
	root := s.Say("UBND xã Vĩnh Lương", "Vĩnh Lương Commune")
	owed := ui.Bill{
		State: ui.Tag{Label: l.T("fee.owing", l.Money(16_000)), Tone: i18n.Wait},
		Items: []ui.Row{
			{Label: s.Say("Phí cấp bản sao", "Fee for copies"), Value: l.Money(24_000)}, {Label: s.Say("Lệ phí hộ tịch",
				"Civil status fee"), Value: l.Money(8000)}, {Label: l.T("fee.due"), Value: l.Money(32_000)},
		},
		Payments: []ui.Payment{
			{At: s.Now, Amount: 16_000, Means: l.T("method.cash"), Receipt: "AA/26P\u00a00001233",
				Back: l.T("fee.back", l.Time(s.Now), s.Say("Ghi nhầm số biên lai", "Wrong number"))},
			{At: s.Now, Amount: 16_000, Means: l.T("method.cash"), Receipt: "AA/26P\u00a00001234"},
		},
		Giro: sampler.Giro(s, l),
	}
	d := portal.Dossier{
		Code: "H32.22327-261120-0007", Procedure: sampler.Services(s)[0].Name, Root: root, Holder: root,
		Accepted:  true,
		Submitted: s.Now, AcceptedAt: s.Now,
		Standing: sampler.Words(s, status.Processing), AsOf: s.Now, Fresh: true, Steps: sampler.Steps(s), Bill: &owed,
		Due: sampler.Due(s, false),
	}
	owed.Owed, owed.Advice, owed.Online = 16_000, l.T("fee.do_transfer", l.Money(16_000)), "/x/pay"
	s.Add("dossier-owed", "Nguyễn Văn Hải", d)
	d.Bill = &ui.Bill{State: site.Tag(l, "fee.unsaid", i18n.Quiet), Note: l.T("fee.unsaid_text")}
	s.Add("dossier-fee-unsaid", "Nguyễn Văn Hải", d)
	atDesk := owed
	atDesk.Acts = []ui.Act{
		{Label: l.T("act.pay"), URL: "/x", Main: true}, {Label: l.T("act.charge"), URL: "/x"},
		{Label: l.T("act.refund"), URL: "/x"},
	}
	shown := desk.DeskDossier{
		Bar: sampler.Bar(s, dossier.StatusProcessing, false), Steps: sampler.Steps(s),
		Slots: sampler.Slots(s, true),
		Bill:  &atDesk, Acts: []ui.Act{{Label: l.T("act.step"), URL: "/x", Why: "", Main: true, Rare: false}},
		Due: sampler.Due(s, false),
	}
	s.AddDesk("case-owed", shown)
	shown.Bill = &ui.Bill{
		State: site.Tag(l, "fee.exempt", i18n.Good), Relief: s.Long(s.Say("Hộ nghèo", "Poor household")),
		Acts: atDesk.Acts[1:2],
	}
	s.AddDesk("case-exempt", shown)
	sampleMoneyForms(s)
	sampleTakings(s)
	sampleTill(s)
	sampleStatement(s)
	sampleNational(s)
}

func sampleMoneyForms(s *sampler.Sampler) {
	l := s.Lang
	do := desk.Do{
		Once: "x1", Bar: sampler.Bar(s, dossier.StatusProcessing, false), Back: "/x", Action: "/x",
	}
	charge := do
	charge.Heading, charge.Text, charge.Button = l.T("act.charge"), l.T("act.charge_text"), l.T("act.charge_do")
	charge.Fields = []ui.Field{
		{Name: "fee-0", Label: s.Say("Phí cấp bản sao", "Fee for copies"), Hint: l.T("fee.item_hint", l.Money(8000)) +
			" " + s.Say("Mỗi bản sao", "Each copy"), Kind: ui.NumberField, Value: "24.000", Width: "m"},
		{Name: "fee-1", Label: s.Say("Lệ phí hộ tịch", "Civil status fee"),
			Hint: s.Say("Mức thu do Hội đồng nhân dân tỉnh quy định", "Set by the provincial council"),
			Kind: ui.NumberField, Width: "m"},
		{Name: "reason", Label: l.T("fee.relief"), Hint: l.T("fee.relief_hint"), Kind: ui.TextField, Optional: true},
	}
	desk.SampleBeside(s, "act-charge", charge)
	pay := do
	pay.Heading, pay.Text, pay.Button = l.T("act.pay"), l.T("act.pay_text", l.Money(16_000)), l.T("act.pay_do")
	pay.Fields = PayFields(l, "16.000", "1", "AA/26P", "")
	ui.Named(pay.Fields, "number").Focus = true
	desk.SampleBeside(s, "act-pay", pay)
	pay.Problems = []ui.Problem{{Field: "amount", Text: l.T("fault.money")}, {Field: "means", Text: l.T("fault.means")}}
	pay.Fields = ui.Beside(PayFields(l, "x", "", "AA/26P", "7"), pay.Problems)
	desk.SampleBeside(s, "act-pay-wrong", pay)
	refund := do
	refund.Heading, refund.Text, refund.Button, refund.Danger = l.T("act.refund"), l.T("act.refund_text"),
		l.T("act.refund_do"), true
	refund.Fields = []ui.Field{
		{Name: "payment", Label: l.T("fee.payment"), Kind: ui.RadioField, Options: []ui.Option{{Value: "1",
			Label: l.Money(16_000) + ", " + l.T("fee.receipt", "AA/26P\u00a00001234")}}}, ui.WhyField(l, "", false),
	}
	desk.SampleBeside(s, "act-refund", refund)
	s.AddDesk("fee-account", ui.Ask{
		Once: "x2", Heading: l.T("giro.account"), Text: l.T("giro.lead"), Button: l.T("giro.save"),
		Back: "/x", Action: "/x", Help: l.T("giro.set_by", "Trần Thị Bích Ngọc", l.Time(s.Now)),
		Fields: []ui.Field{
			{Name: "bank", Label: l.T("giro.bank"), Kind: ui.SelectField,
				Options: []ui.Option{{Value: "970436", Label: "Vietcombank", Chosen: true}}},
			{Name: "number", Label: l.T("giro.number"), Kind: ui.TextField, Width: "m", Value: "0123456789"},
			{Name: "holder", Label: l.T("giro.holder_as"), Kind: ui.TextField, Value: "UBND XA VINH LUONG"},
		},
	})
}

func sampleTakings(s *sampler.Sampler) {
	l, root := s.Lang, s.Say("UBND xã Vĩnh Lương", "Vĩnh Lương Commune")
	fields := []ui.Field{
		ui.DayField(l, "from", "takings.from", "23/11/2026"), ui.DayField(l, "to", "takings.to", "23/11/2026"),
	}
	ui.Named(fields, "from").Hint, ui.Named(fields, "to").Hint = "", ""
	p := Takings{
		Fields: fields, Table: "/x", Part: l.T("takings.part"), Sums: present.FilledRows(l,
			"fee.in_cash", l.Money(64_000),
			"takings.transfers", l.Money(1_250_000),
			"takings.all", l.Money(1_314_000)),
	}
	p.Heading = root + ", " + l.T("takings.period", "23/11/2026", "23/11/2026")
	p.Accounts = []string{
		"Vietcombank 0123456789, UBND XA VINH LUONG – " + l.T("giro.set_by", "Trần Thị Bích Ngọc", l.Time(s.Now)),
		l.T("giro.no_account") + " – " + l.T("giro.set_by", "Nguyễn Văn Hải", l.Time(s.Now)),
	}
	p.Doubt = l.T("giro.doubtful_desk")
	for i, c := range desk.SampleCases(s, dossier.StatusProcessing, 5) {
		t := Taking{
			At: s.Now.Add(time.Duration(i) * time.Minute), Means: l.T("method.cash"),
			Receipt: "AA/26P\u00a0000123" + string(rune('0'+i)), By: "Trần Thị Bích Ngọc", Code: c.Code,
			URL: "/x", Applicant: c.Applicant, Sum: l.Number(16_000),
		}
		if i == 3 {
			t.Sum, t.Back = l.Number(-16_000), l.T("takings.refunded", s.Say("Ghi nhầm số biên lai", "Wrong number"))
		}
		p.Lines = append(p.Lines, t)
	}
	s.AddDesk("takings", p)
	s.AddDesk("takings-none", Takings{Fields: fields, Table: "/x"})
	wrong := Takings{Problems: ui.FaultAt(l, "to", "fault.period", 31)}
	wrong.Fields = ui.Beside(fields, wrong.Problems)
	s.AddDesk("takings-wrong", wrong)
}
