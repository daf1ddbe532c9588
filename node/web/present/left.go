package present

import (
	"time"

	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/dossier/status"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// TimeLeft says how much time the office has left for a dossier. Every page of the desk takes these words from here.
// Days are working days.
//
// The tone is [i18n.Bad] exactly where ledger.Late counts the dossier as overdue, and [i18n.Wait] on its last day. The
// tag is zero before the acceptance, and once the result is signed.
func TimeLeft(c *site.Request, s status.Summary) ui.Tag {
	return TimeLeftAt(c.Lang, c.Lookup.WorkingDay(), c.Now(), s)
}

// TimeLeftAt is [TimeLeft] at any moment, and by any calendar.
func TimeLeftAt(l i18n.Lang, working func(directory.Date) bool, now time.Time, s status.Summary) ui.Tag {
	due := s.DueTime()
	today, last := directory.DateOf(now), directory.DateOf(due)
	switch late := s.Overdue(now); {
	case s.Clock == status.Over || s.Phase.Filed():
		return ui.Tag{}
	case s.Clock != status.Running:
		return site.Tag(l, "time_left.stands", i18n.Quiet)
	case late && last == today:
		return site.Tag(l, "time_left.late_today", i18n.Bad, l.Clock(due))
	case late:
		return ui.Tag{Label: l.N("time_left.late", workingDays(working, last, today)), Tone: i18n.Bad}
	case last == today:
		return site.Tag(l, "time_left.today", i18n.Wait, l.Clock(due))
	case last == today.AddDays(1):
		return site.Tag(l, "time_left.tomorrow", i18n.Info)
	}
	return ui.Tag{Label: l.N("time_left.days", workingDays(working, today, last)), Tone: i18n.Info}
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
