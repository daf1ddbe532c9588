package payment

import (
	"motcua/crypto/digest"
	"motcua/node/dossier"
	"motcua/node/payment"
	"motcua/node/payment/receipt"
	"motcua/node/web/sampler"
	"motcua/node/web/ui"
)

// sampleCollection is a payment of phí and lệ phí. The first has its receipt, and the second has a trouble or waits.
func sampleCollection(s *sampler.Sampler, trouble receipt.Trouble) receipt.Receipt {
	r := receipt.Receipt{
		Ref: receipt.Ref{Series: receipt.CollectionSeries, Number: 48213377}, At: s.Now.UnixMilli(), Amount: 124_000,
		Issuer: receipt.Party{Name: "Ủy ban nhân dân xã Vĩnh Lương"}, Means: dossier.Cash, Lookup: "ABCDEFGH2345JKLM",
		Payer: receipt.Party{Name: "Nguyễn Văn Hải", Address: "Thôn Cát Lợi"}, Code: "H32.17-270104-0012",
	}
	r.Parts = receipt.PartsOf(digest.Digest{}, []dossier.Charge{
		{Name: "Phí thẩm định hồ sơ", Amount: 100_000}, {Name: "Lệ phí cấp giấy phép", Amount: 24_000},
	}, receipt.VNPT)
	r.Parts[0].Issued = receipt.Issued{
		Ref: receipt.Ref{Series: "27TAA", Number: 12}, Code: r.Parts[0].Key, Portal: "https://bienlai.example.vn",
	}
	r.Parts[1].Trouble = trouble
	return r
}

func sampleProvider(s *sampler.Sampler) {
	l := s.Lang
	standing := payment.ProviderStanding{Name: receipt.VNPT, Connected: true, Waiting: 1, Trouble: receipt.NoLine}
	awaited, refused, refunded := sampleCollection(s, ""), sampleCollection(s, receipt.BadData), sampleCollection(s, "")
	refused.Parts[1].Detail = "ERR:3"
	refunded.CancelledAt, refunded.Reason, refunded.Parts[1].Withdrawn = refunded.At, "Rút hồ sơ", true
	s.Add("provider-receipt", "", collectionPage(l, awaited, "/x"))
	s.AddDesk("provider-awaited", deskCollectionPage(l, "/x", awaited, standing))
	s.AddDesk("provider-refused", deskCollectionPage(l, "/x", refused, standing))
	s.AddDesk("provider-refunded", deskCollectionPage(l, "/x", refunded, standing))
	list := ui.TillList{
		Title: l.T("bl.pending"),
		Heads: ui.Heads(l, "bl.payer", "takings.receipt", "col.state", "takings.sum"),
	}
	for _, r := range []receipt.Receipt{refused, refunded, awaited} {
		list.Rows = append(list.Rows, collectionRow(l, "/x", r, standing.Name))
	}
	standing.Held, standing.Left = 1, 1
	s.AddDesk("provider-day", ui.TillPage{
		Heading: l.T("bl.title"), Warnings: standing.Warnings(l), Rows: providerRows(l, standing),
		Query: []ui.Field{ui.DayField(l, "day", "bl.day", "04/01/2027")}, Lists: []ui.TillList{list},
	})
	s.AddDesk("provider-choice", ui.Ask{
		Once: "x2", Heading: l.T("bl.setup"), Text: l.T("bl.setup_text"), Button: l.T("bl.save"),
		Action: "/x", Back: "/x", Fields: []ui.Field{providerField(l, "")},
	})
	addForm := func(name string, p ui.TillPage, problems ...ui.Problem) {
		p.Form, p.Back = ui.Form{Once: "x2", Problems: problems}, "/x"
		p.Ask.Action, p.Ask.Fields = "/x", ui.Beside(p.Ask.Fields, problems)
		s.AddDesk(name, p)
	}
	addForm("provider-number", numberPage(l, refused, refused.Parts[1], nil))
	addForm("provider-number-wrong", numberPage(l, refused, refused.Parts[0], nil),
		ui.Problem{Field: "number", Text: l.T("bl.number_used", "27TAA 00000012", "H32.17-270104-0009")})
	addForm("provider-retry", retryPage(l, refused, refused.Parts[1], nil))
	addForm("provider-explain", explainPage(l, refunded, refunded.Parts[0], nil))
}
