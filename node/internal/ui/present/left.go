package present

import (
	"time"

	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/internal/site"
	"motcua/node/internal/ui"
	"motcua/node/text"
	"motcua/node/view"
)

// TimeLeft says how much time the office has left for a dossier. Every page of the desk takes these words from here.
// Days are working days. A zero due means that the clock does not run.
//
// The tone is [text.Bad] exactly where ledger.Late counts the dossier as overdue, and [text.Wait] on its last day. The
// tag is zero before the acceptance, and once the result is ready.
func TimeLeft(c *site.Request, s dossier.Status, due time.Time) ui.Tag {
	return TimeLeftAt(c.Lang, c.Lookup.WorkingDay(), c.Now(), s, due)
}

// TimeLeftOf is [TimeLeft] of a dossier that was loaded whole.
func TimeLeftOf(c *site.Request, v view.Dossier) ui.Tag {
	due := v.Due.Time()
	if !v.IsChild && v.Duty.From != 0 && v.Duty.From/1000 < due.Unix() { // as ledger.DueNow
		due = time.Time{}
	}
	return TimeLeft(c, v.Status, due)
}

// TimeLeftAt is [TimeLeft] at any moment, and by any calendar.
func TimeLeftAt(
	l text.Lang, working func(directory.Date) bool, now time.Time, s dossier.Status, due time.Time,
) ui.Tag {
	today, last := directory.DateOf(now), directory.DateOf(due)
	switch late := due.Unix() < now.Unix(); {
	case Ended(s) || s == dossier.StatusSubmitted || s == dossier.StatusResubmitted:
		return ui.Tag{}
	case s == dossier.StatusSupplement || due.Unix() <= 0:
		return ui.Tag{Label: l.T("time_left.stands"), Tone: text.Quiet}
	case late && last == today:
		return ui.Tag{Label: l.T("time_left.late_today", l.Clock(due)), Tone: text.Bad}
	case late:
		return ui.Tag{Label: l.N("time_left.late", workingDays(working, last, today)), Tone: text.Bad}
	case last == today:
		return ui.Tag{Label: l.T("time_left.today", l.Clock(due)), Tone: text.Wait}
	case last == today.AddDays(1):
		return ui.Tag{Label: l.T("time_left.tomorrow"), Tone: text.Info}
	}
	return ui.Tag{Label: l.N("time_left.days", workingDays(working, today, last)), Tone: text.Info}
}

// maxCounted bounds the days that are walked: a date may have come from another system.
const maxCounted = 20 * 366

// workingDays counts those after one day, up to another. It is at least 1: a Friday's dossier is late on Saturday.
func workingDays(working func(directory.Date) bool, after, upTo directory.Date) (n int) {
	for i, day := 0, after; day < upTo && i < maxCounted; i++ {
		if day = day.AddDays(1); working(day) {
			n++
		}
	}
	return max(n, 1)
}
