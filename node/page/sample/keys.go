package sample

import (
	"net/url"
	"strings"
	"time"

	"motcua/node/page"
	"motcua/node/text"
)

func sampleProgramKeys(s *sampler) {
	l, name, field := s.l, s.t("Phần mềm hộ tịch", "Civil register"), s.t("Hộ tịch", "Civil status")
	f := s.frame(page.Desk, "Trần Thị Bích Ngọc")
	list := page.ProgramKeys{Document: "/api/v1/openapi.json"}
	s.put("keys-none", f, list)

	f.Admin = true
	at := "/" + string(l) + "/desk/keys/"
	rows := []page.Row{
		{Label: l.T("keys.purpose"), Value: s.t("ghi sổ hộ tịch", "to keep the civil register")},
		{Label: l.T("keys.fields"), Value: field},
		{Label: l.T("keys.roles"), Value: l.T("keys.as_specialist")},
		{Label: l.T("keys.personal"), Value: l.T("keys.sees_all")},
		{Label: l.T("keys.mandate"), Value: l.T("keys.no_mandate")}, {Label: l.T("keys.until"), Value: "25/11/2027"},
	}
	acts := []page.Link{
		{URL: at + "1/mandate", Label: l.T("keys.give")}, {URL: at + "1/revoke", Label: l.T("keys.revoke")},
	}
	list.Keys = []page.ProgramKey{
		{Name: name, Tag: page.Tag{Label: l.T("keys.in_force"), Tone: text.Good}, Rows: rows, Acts: acts},
		{Name: s.t("Bản dùng thử", "Trial"), Tag: page.Tag{Label: l.T("keys.revoked"), Tone: text.Quiet}, Rows: rows},
	}
	failing := time.Date(2026, 11, 25, 2, 0, 0, 0, time.UTC)
	list.Keys[0].Rows = append(rows, page.WebhookRow(l, "https://hotich.example.vn", failing))
	list.Pages.Total = len(list.Keys)
	list.Made = &page.KeySecret{
		Name: name, Secret: "motcua_" + strings.Repeat("0", 65), Address: "https://xa.example.vn/api/v1",
	}
	s.put("keys-made", f, list)

	ask := func(sample string, p page.Ask, faults ...page.Problem) {
		p.Action, p.Form, p.Fields = at+sample, page.Form{Once: "sample", Problems: faults}, page.Beside(p.Fields, faults)
		s.put("keys-"+sample, f, p)
	}
	fields := []page.Option{{Value: "land", Label: s.t("Đất đai", "Land")}, {Value: "civil_status", Label: field}}
	typed := url.Values{"name": {name}, "until": {"25/11/2027"}, "roles": {"read"}, "personal": {"none"}}
	ask("make", page.KeyForm(l, typed, fields))
	ask("make-wrong", page.KeyForm(l, typed, fields),
		page.Problem{Field: "purpose", Text: l.T("keys.bad_purpose")},
		page.Problem{Field: "fields", Text: l.T("keys.bad_fields")})
	for _, change := range []string{"revoke", "mandate", "end-mandate"} {
		ask(change, page.KeyChange(l, change, name, ""))
	}
}
