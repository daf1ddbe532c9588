package sample

import (
	"net/url"

	"motcua/node/dossier"
	"motcua/node/page"
)

func sampleEntries(s *sampler) {
	l, at := s.l, "/"+string(s.l)+"/desk/entries"
	p := page.Registering{
		Do: page.Do{
			Form: page.Form{Once: "once"}, Bar: sampleBar(s, dossier.StatusProcessing, false), Back: at, Action: at,
			Heading: l.T("act.register"), Text: l.T("act.register_text"), Button: l.T("act.register_do"),
			Fields: page.EntryFields(l, url.Values{}.Get),
		},
		System: s.t("Hệ thống đăng ký và quản lý hộ tịch điện tử", "The electronic register of civil status"),
		Order:  l.T("entry.order_form"), Links: []page.Link{{URL: at, Label: l.T("entry.list")}},
		Parts: append(sampleGroups(s), page.Group{Rows: []page.Row{{Label: s.t("Quê quán", "Home town")}}}),
	}
	s.addDesk("entry", p)
	p.Problems = []page.Problem{{Field: "day", Text: l.T("fault.date")}}
	p.Fields, p.Warnings = page.Beside(p.Fields, p.Problems), []string{l.T("entry.changed")}
	p.Recorded = []page.Row{{Label: l.T("entry.number"), Value: "125/2026"}}
	s.addDesk("entry-errors", p)
}
