package statistics

import (
	"sync"
	"time"

	"motcua/crypto/digest"
	"motcua/node/base/i18n"
	"motcua/node/base/sorting"
	"motcua/node/dossier/indicator"
	"motcua/node/oversight/statistics"
	"motcua/node/web/pages/catalogue"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// The measures of the time that a procedure has taken.
const (
	tookDays = 90        // that are counted, up to yesterday
	minTook  = 10        // dossiers, of fewer of which nothing is said
	tookAge  = time.Hour // after which it is counted again
	dayHours = 8         // of a working day, as package i18n writes it
)

// timesTaken knows how long this office has taken for each procedure. One pass over the index of figures serves all
// pages for tookAge. It reads no dossier.
type timesTaken struct {
	figures *statistics.Counter

	mu          sync.Mutex
	counted     time.Time // a whole minute, so that no cached page outlives its count
	byProcedure map[string]*Took
}

// Took is a histogram of one procedure's dossiers. Those that are overdue and open count as the slowest.
type Took struct {
	dossiers int
	byHours  map[int]int // of those that were decided, by working hours rounded up
}

// NewTook returns an empty histogram.
func NewTook() *Took { return &Took{byHours: map[int]int{}} }

// Add counts a dossier that was decided or is overdue, and no other.
func (t *Took) Add(i indicator.Item, cells indicator.Cells) {
	switch {
	case cells.Has(indicator.Decided):
		t.byHours[max(1, int((i.Worked+time.Hour-1)/time.Hour))]++
		t.dossiers++
	case cells.Has(indicator.Overdue):
		t.dossiers++
	}
}

// Row words the median. It is nil for too few dossiers.
func (t *Took) Row(l i18n.Lang) *ui.Row {
	if t == nil || t.dossiers < minTook {
		return nil
	}
	all, done := l.Number(int64(t.dossiers)), 0
	for _, hours := range sorting.Keys(t.byHours) {
		done += t.byHours[hours]
		if 2*done < t.dossiers {
			continue
		}
		if hours > dayHours {
			hours = (hours + dayHours - 1) / dayHours * dayHours
		}
		return &ui.Row{Value: l.Worked(time.Duration(hours) * time.Hour), Label: l.T("public.took", all, tookDays)}
	}
	return &ui.Row{Value: l.T("public.took_longer"), Label: l.T("public.took_overdue", all, tookDays)}
}

// onProcedure puts the time beside the legal limit.
func (h *timesTaken) onProcedure(c *site.Request, s catalogue.ProcedureSlot) error {
	h.mu.Lock()
	defer h.mu.Unlock()
	if now := c.Now().Truncate(time.Minute); now.Sub(h.counted).Abs() >= tookAge {
		h.counted = now
		h.byProcedure = h.count(c)
	}
	s.Page.Took = h.byProcedure[s.Procedure.Code].Row(c.Lang)
	return nil
}

// count returns nil unless every dossier was counted. The page opens all the same.
func (h *timesTaken) count(c *site.Request) map[string]*Took {
	out := map[string]*Took{}
	add := func(_ digest.Digest, i indicator.Item, cells indicator.Cells) {
		if out[i.Procedure] == nil {
			out[i.Procedure] = NewTook()
		}
		out[i.Procedure].Add(i, cells)
	}
	err := h.figures.Each(c.Date().AddDays(-tookDays), c.Date().AddDays(-1), c.Now(), add)
	if err != nil {
		c.Log.Warn("the time that procedures take is not shown", "err", err)
	}
	if err != nil {
		return nil
	}
	return out
}
