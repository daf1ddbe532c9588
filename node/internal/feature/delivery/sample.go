package delivery

import (
	"motcua/node/internal/ui"
	"motcua/node/internal/ui/sampler"
	"motcua/node/sheet"
)

// Samples adds the feature's pages in each of their states.
func Samples(s *sampler.Sampler) {
	l, office := s.Lang, s.Frame(ui.Portal, "").Office
	s.Add("delivery", "", ui.Ask{
		Form: ui.Form{Once: "x"}, Heading: l.T("delivery.title"), Button: l.T("act.delivery_do"), Action: "/x", Back: "/x",
		Fields: DeliveryFields(l, office.Name, "desk", office.Address,
			[]ui.Option{{Value: "x", Label: office.Place}}),
	})
	wrong := []ui.Problem{{Field: "collector", Text: l.T("delivery.no_identity")}}
	who := ui.Beside(CollectorFields(l, func(string) string { return "" }), wrong)
	who[1].Section = ""
	s.AddDesk("hand-out-wrong", ui.Docket{
		Form: ui.Form{Once: "x", Problems: wrong}, Heading: l.T("act.return"), Code: office.Code + "-261123-0001",
		Warnings: []string{l.T("delivery.unpaid", office.Name)}, Rows: []ui.Row{
			{Label: l.T("label.root"), Value: office.Name},
		},
		FilesTitle: l.T("delivery.print"),
		Files:      []ui.Download{{File: sheet.File{Name: "quyết định.pdf", Size: 48_000}, URL: "/x", Type: "PDF"}},
		Ask: &ui.TillForm{
			Title: l.T("delivery.collector"), Action: "/x", Button: l.T("act.return_do"),
			Fields: who[:1], MoreTitle: l.T("delivery.proxy"), More: who[1:],
		},
	})
}
