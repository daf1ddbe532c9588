package web

import (
	"testing"
	"time"

	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/dossier"
	"motcua/node/dossier/status"
	"motcua/node/web/present"
	"motcua/node/web/ui"
)

func TestTimeLeftCountsWorkingDays(t *testing.T) {
	at := func(day directory.Date, hour time.Duration) time.Time { return day.Time().Add(hour * time.Hour) }
	working := func(d directory.Date) bool { return d != "2026-11-21" && d != "2026-11-22" }
	friday := at("2026-11-20", 10)
	for _, c := range []struct {
		now, due time.Time
		status   dossier.Status
		label    string
		tone     i18n.Tone
	}{
		{friday, at("2026-11-18", 17), dossier.StatusProcessing, "Quá hạn 2 ngày", i18n.Bad},
		{friday, at("2026-11-20", 9), dossier.StatusWaiting, "Quá hạn từ 09:00", i18n.Bad},
		{friday, friday, dossier.StatusAccepted, "Hôm nay 10:00", i18n.Wait},
		{at("2026-11-19", 23), friday, dossier.StatusAccepted, "Ngày mai", i18n.Info},
		{friday, at("2026-11-25", 8), dossier.StatusDecided, "Còn 3 ngày", i18n.Info},
		{at("2026-11-21", 8), friday, dossier.StatusProcessing, "Quá hạn 1 ngày", i18n.Bad},
		{at("2026-11-23", 8), friday, dossier.StatusProcessing, "Quá hạn 1 ngày", i18n.Bad},
		{friday, at("2026-11-18", 17), dossier.StatusSupplement, "Tạm dừng tính hạn", i18n.Quiet},
		{friday, time.Time{}, dossier.StatusWaiting, "Tạm dừng tính hạn", i18n.Quiet},
		{friday, at("2026-11-18", 17), dossier.StatusDone, "", ""},
		{friday, at("2026-11-25", 17), dossier.StatusSubmitted, "", ""},
	} {
		summary := status.FromRecord(status.Record{Code: c.status, Due: max(0, c.due.Unix())})
		got := present.TimeLeftAt(i18n.VI, working, c.now, summary)
		if got != (ui.Tag{Label: c.label, Tone: c.tone}) {
			t.Errorf("%s, due %s, at %s: %v, want %s", c.status, c.due, c.now, got, c.label)
		}
	}
}
