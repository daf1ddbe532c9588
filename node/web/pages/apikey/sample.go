package apikey

import (
	"net/url"
	"strings"
	"time"

	"motcua/node/base/i18n"
	"motcua/node/web/sampler"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// Samples adds the feature's pages in each of their states.
func Samples(s *sampler.Sampler) {
	l, name, field := s.Lang, s.Say("Phần mềm hộ tịch", "Civil register"), s.Say("Hộ tịch", "Civil status")
	f := s.Frame(ui.Desk, "Trần Thị Bích Ngọc")
	list := ProgramKeys{Document: "/api/v1/openapi.json"}
	s.Put("keys-none", f, list)

	f.Admin = true
	at := "/" + string(l) + "/desk/keys/"
	rows := ui.Rows(l,
		"keys.purpose", s.Say("ghi sổ hộ tịch", "to keep the civil register"),
		"keys.fields", field,
		"keys.roles", l.T("keys.as_specialist"),
		"keys.personal", l.T("keys.sees_all"),
		"keys.mandate", l.T("keys.no_mandate"),
		"keys.until", "25/11/2027")
	acts := []ui.Link{
		{URL: at + "1/mandate", Label: l.T("keys.give")}, {URL: at + "1/revoke", Label: l.T("keys.revoke")},
	}
	list.Keys = []ProgramKey{
		{Name: name, Tag: site.Tag(l, "keys.in_force", i18n.Good), Rows: rows, Acts: acts},
		{Name: s.Say("Bản dùng thử", "Trial"), Tag: site.Tag(l, "keys.revoked", i18n.Quiet), Rows: rows},
	}
	failing := time.Date(2026, 11, 25, 2, 0, 0, 0, time.UTC)
	list.Keys[0].Rows = append(rows, WebhookRow(l, "https://hotich.example.vn", failing))
	list.Pages.Total = len(list.Keys)
	list.Made = &KeySecret{
		Name: name, Secret: "motcua_" + strings.Repeat("0", 65), Address: "https://xa.example.vn/api/v1",
	}
	s.Put("keys-made", f, list)

	ask := func(sample string, p ui.Ask, faults ...ui.Problem) {
		p.Action, p.Form, p.Fields = at+sample, ui.Form{Once: "sample", Problems: faults}, ui.Beside(p.Fields, faults)
		s.Put("keys-"+sample, f, p)
	}
	fields := []ui.Option{{Value: "land", Label: s.Say("Đất đai", "Land")}, {Value: "civil_status", Label: field}}
	typed := url.Values{"name": {name}, "until": {"25/11/2027"}, "roles": {"read"}, "personal": {"none"}}
	ask("make", KeyForm(l, typed, fields))
	ask("make-wrong", KeyForm(l, typed, fields),
		ui.Problem{Field: "purpose", Text: l.T("keys.bad_purpose")},
		ui.Problem{Field: "fields", Text: l.T("keys.bad_fields")})
	for _, change := range []string{"revoke", "mandate", "end-mandate"} {
		ask(change, KeyChange(l, change, name, ""))
	}
}
