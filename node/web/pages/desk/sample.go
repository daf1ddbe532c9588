package desk

import (
	"motcua/node/web/sampler"
	"motcua/node/web/ui"
)

// Samples adds the feature's pages in each of their states.
func Samples(s *sampler.Sampler) {
	sampleSupplements(s)
	sampleStoredData(s)
	sampleDeskPages(s)
	s.AddDesk("inboxed", Inboxed{
		Once: "x", Bar: ui.Bar{Code: "N4K7-Q2MX-8RTD", Procedure: s.Say("Đầu tư", "Investment")},
		Centre: s.Frame(ui.Portal, "").Office.Name, Action: "/x", Back: "/x",
		Fee: &AcceptedFee{Text: s.Lang.T("submission.fee_unknown"), Fields: []ui.Field{
			{Name: "fee-0", Label: s.Lang.T("fee.title"), Kind: ui.NumberField, Width: "m"},
		}},
	})
}
