package result

import (
	"net/url"

	"motcua/node/dossier"
	"motcua/node/web/pages/desk"
	"motcua/node/web/sampler"
	"motcua/node/web/ui"
)

func sampleEntries(s *sampler.Sampler) {
	l, at := s.Lang, "/"+string(s.Lang)+"/desk/entries"
	p := registeringPage{
		Once: "once", Bar: sampler.Bar(s, dossier.StatusProcessing, false), Back: at, Action: at,
		Heading: l.T("act.register"), Text: l.T("act.register_text"), Button: l.T("act.register_do"),
		Fields: entryPageFields(l, url.Values{}.Get),
		System: s.Say("Hệ thống đăng ký và quản lý hộ tịch điện tử", "The electronic register of civil status"),
		Order:  l.T("entry.order_form"), Links: []ui.Link{{URL: at, Label: l.T("entry.list")}},
		Parts: append(sampler.Groups(s), ui.Group{Rows: []ui.Row{{Label: s.Say("Quê quán", "Home town")}}}),
	}
	desk.SampleBeside(s, "entry", p)
	p.Problems = ui.FaultAt(l, "day", "fault.date")
	p.Fields, p.Warnings = ui.Beside(p.Fields, p.Problems), []string{l.T("entry.on_paper")}
	p.Recorded = ui.Rows(l, "entry.number", "125/2026")
	desk.SampleBeside(s, "entry-errors", p)
}
