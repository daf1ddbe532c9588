package web

import (
	"testing"
	"time"

	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/internal/casework/status"
	"motcua/node/internal/ui"
	"motcua/node/internal/ui/present"
	"motcua/node/text"
)

func TestTimeLeftCountsWorkingDays(t *testing.T) {
	at := func(day directory.Date, hour time.Duration) time.Time { return day.Time().Add(hour * time.Hour) }
	working := func(d directory.Date) bool { return d != "2026-11-21" && d != "2026-11-22" }
	friday := at("2026-11-20", 10)
	for _, c := range []struct {
		now, due time.Time
		status   dossier.Status
		label    string
		tone     text.Tone
	}{
		{friday, at("2026-11-18", 17), dossier.StatusProcessing, "Quá hạn 2 ngày", text.Bad},
		{friday, at("2026-11-20", 9), dossier.StatusWaiting, "Quá hạn từ 09:00", text.Bad},
		{friday, friday, dossier.StatusAccepted, "Hôm nay 10:00", text.Wait},
		{at("2026-11-19", 23), friday, dossier.StatusAccepted, "Ngày mai", text.Info},
		{friday, at("2026-11-25", 8), dossier.StatusDecided, "Còn 3 ngày", text.Info},
		{at("2026-11-21", 8), friday, dossier.StatusProcessing, "Quá hạn 1 ngày", text.Bad},
		{at("2026-11-23", 8), friday, dossier.StatusProcessing, "Quá hạn 1 ngày", text.Bad},
		{friday, at("2026-11-18", 17), dossier.StatusSupplement, "Tạm dừng tính hạn", text.Quiet},
		{friday, time.Time{}, dossier.StatusWaiting, "Tạm dừng tính hạn", text.Quiet},
		{friday, at("2026-11-18", 17), dossier.StatusDone, "", ""},
		{friday, at("2026-11-25", 17), dossier.StatusSubmitted, "", ""},
	} {
		summary := status.FromRecord(status.Record{Code: c.status, Due: max(0, c.due.Unix())})
		got := present.TimeLeftAt(text.VI, working, c.now, summary)
		if got != (ui.Tag{Label: c.label, Tone: c.tone}) {
			t.Errorf("%s, due %s, at %s: %v, want %s", c.status, c.due, c.now, got, c.label)
		}
	}
}
