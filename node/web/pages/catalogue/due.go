package catalogue

import (
	"time"

	"motcua/directory"
	"motcua/node/base/cache"
	"motcua/node/base/i18n"
	"motcua/node/dossier/deadline"
	"motcua/node/dossier/label"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// dueKey names a cached due date. A catalogue has few different time limits.
type dueKey struct {
	limit directory.Limit
	lang  i18n.Lang
}

// dueDate is a due date with what it was computed from.
type dueDate struct {
	days     *deadline.Calendar
	accepted time.Time
	due      *ui.Due
}

// IfToday is the due date of a dossier accepted in this minute, nil where it cannot be told. It is cached, because
// computing it walks the calendar day by day. The caller must not change it.
func (h *ProcedurePages) IfToday(c *site.Request, limit directory.Limit) *ui.Due {
	days, err := c.Lookup.Days()
	if err != nil {
		return nil
	}

	key, accepted := dueKey{limit, c.Lang}, c.Now().Truncate(time.Minute)
	if last, _ := cache.Load(&h.dueDates, key); last.days == days && last.accepted.Equal(accepted) {
		return last.due
	}

	at, explanation, err := days.Due(accepted, limit)
	if err != nil {
		return nil
	}
	due := c.Due(at, label.Explain(c.Lang, explanation), false)
	cache.Store(&h.dueDates, key, dueDate{days, accepted, due})
	return due
}
