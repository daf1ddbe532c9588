package sample

import (
	"fmt"
	"time"

	"motcua/node/damage"
	"motcua/node/page"
)

func sampleStoredData(s *sampler) {
	found := s.now.Add(-26 * time.Hour)
	code := func(n int) string { return fmt.Sprintf("H32.22327-261120-%04d", n) }
	all := []damage.Damage{
		{Kind: damage.OldCopy, Code: code(8), Since: found, After: found.AddDate(0, 0, -2)},
		{Kind: damage.Database, Since: found},
		{Kind: damage.Paper, Code: code(9), Since: found, Mended: s.now},
		{Kind: damage.Paper, Code: code(7), Since: found, Settled: damage.Settlement{
			At: s.now, By: "Trần Thị Bích Ngọc", Reason: s.t("Người nộp đã nộp lại.", "It was brought again."),
		}},
	}
	for n := range 5 {
		all = append(all, damage.Damage{Kind: damage.Events, Code: code(n + 1), Since: found})
	}
	groups := damage.Groups(all, s.now)
	f := s.frame(page.Desk, "Trần Thị Bích Ngọc")
	f.Admin = true
	s.put("data-damaged", f, page.NewStoredData(s.l, groups, found))
	drilled := page.NewStoredData(s.l, nil, found)
	drilled.Drills = []page.Drill{{At: s.now, Passed: true, Dossiers: 412, Papers: 977}, {At: s.now.AddDate(0, 0, -1)}}
	s.put("data-drills", f, drilled)
	ask := page.SettleDamage(s.l, groups[2], "", "")
	ask.Action, ask.Once = ask.Back+"/events", "sample"
	s.put("data-settle", f, ask)
	f.Alarms = []page.Alarm{{Text: s.l.T("data.full")}}
	s.put("data-disk-full", f, page.NewStoredData(s.l, nil, time.Time{}))
	f.Alarms = []page.Alarm{{
		Text: s.l.T("clock.none", "01/01/2010 07:00"), Do: page.Link{URL: ask.Back, Label: s.l.T("clock.title")},
	}}
	s.put("data-clock-in-doubt", f, page.NewStoredData(s.l, nil, time.Time{}))
	f.Alarms = page.DamageAlarms(s.l, groups, s.now)
	s.put("data-dossier-damaged", f, page.DamagedRecords(s.l, page.Desk))
	s.add("data-my-dossier-damaged", "Nguyễn Văn Hải", page.DamagedRecords(s.l, page.Portal))
}
