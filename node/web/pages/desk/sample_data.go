package desk

import (
	"fmt"
	"time"

	"motcua/directory"
	"motcua/node/store"
	"motcua/node/store/damage"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
	"motcua/node/store/tombstone"
	"motcua/node/web/sampler"
	"motcua/node/web/ui"
)

func sampleStoredData(s *sampler.Sampler) {
	found := s.HoursAgo(26)
	code := func(n int) string { return fmt.Sprintf("H32.22327-261120-%04d", n) }
	all := []damage.Damage{
		{Kind: damage.OldCopy, Code: code(8), Since: found, After: found.AddDate(0, 0, -2)},
		{Kind: damage.Conflict, Key: "Dossiers " + code(6), Detail: "Hồ sơ " + code(6), Code: code(6), Since: found},
		{Kind: damage.Database, Since: found},
		{Kind: damage.Paper, Code: code(9), Since: found, Mended: s.Now},
		{Kind: damage.Paper, Code: code(7), Since: found, Settled: damage.Settlement{
			At: s.Now, By: "Trần Thị Bích Ngọc", Reason: s.Say("Người nộp đã nộp lại.", "It was brought again."),
		}},
	}
	for n := range 5 {
		all = append(all, damage.Damage{Kind: damage.Events, Code: code(n + 1), Since: found})
	}
	groups := damage.Groups(all, s.Now)
	f := s.Frame(ui.Desk, "Trần Thị Bích Ngọc")
	f.Admin = true
	damaged := NewStoredData(s.Lang, groups, found)
	deposited := lifecycle.Loss{Kind: lifecycle.LossDeposited}
	damaged.Loss = newLoss(s.Lang, []lifecycle.Table{
		{Title: directory.Text{VI: "Lệnh tạm giữ", EN: "Legal holds"}, Loss: deposited},
		{Title: directory.Text{VI: "Hồ sơ", EN: "Dossiers"}, Loss: lifecycle.Regained},
		ledger.Tables()[0],
		lifecycle.Setting(directory.Text{VI: "Mức phí", EN: "Fee rates"}, store.Place{}),
		lifecycle.Setting(directory.Text{VI: "Mẫu kết quả", EN: "Templates of results"}, store.Place{}),
	}, tombstone.Waiting)
	s.Put("data-damaged", f, damaged)
	drilled := NewStoredData(s.Lang, nil, found)
	drilled.Drills = []Drill{{At: s.Now, Passed: true, Dossiers: 412, Papers: 977}, {At: s.Now.AddDate(0, 0, -1)}}
	s.Put("data-drills", f, drilled)
	ask := SettleDamage(s.Lang, groups[2], "", "")
	ask.Action, ask.Once = ask.Back+"/events", "sample"
	s.Put("data-settle", f, ask)
	f.Alarms = []ui.Alarm{{Text: s.Lang.T("data.full")}}
	s.Put("data-disk-full", f, NewStoredData(s.Lang, nil, time.Time{}))
	f.Alarms = []ui.Alarm{{
		Text: s.Lang.T("clock.none", "01/01/2010 07:00"), Do: ui.Link{URL: ask.Back, Label: s.Lang.T("clock.title")},
	}}
	s.Put("data-clock-in-doubt", f, NewStoredData(s.Lang, nil, time.Time{}))
	f.Alarms = ui.DamageAlarms(s.Lang, groups, s.Now)
	s.Put("data-dossier-damaged", f, ui.DamagedRecords(s.Lang, ui.Desk))
	s.Add("data-my-dossier-damaged", "Nguyễn Văn Hải", ui.DamagedRecords(s.Lang, ui.Portal))
}
