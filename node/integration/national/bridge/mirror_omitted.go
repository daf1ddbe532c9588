package bridge

import (
	"cmp"
	"context"
	"fmt"
	"time"

	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/dossier/indicator"
	"motcua/node/integration/national"
	"motcua/node/store"
	"motcua/node/store/lifecycle"
)

// A list may be partial, so it proves nothing about an open dossier that it omits. That counts as last listed until it
// is due. Then it is unknown: the statutory table has no column for that, and reports name it apart.

// lastKnown is the day of its last list, or else of its link.
func (m Mirror) lastKnown() directory.Date {
	return directory.DateOf(time.UnixMilli(cmp.Or(m.Changed, m.Worked)))
}

// isOmittedOn tells whether it was open when it was last listed, before the day of its system's latest list.
func (m Mirror) isOmittedOn(latest directory.Date) bool {
	open := m.State != national.Done && !m.State.Ended()
	return m.Listed && open && m.lastKnown() < latest
}

// isUnknown tells whether nobody can say if it was settled or overdue at the end of a period.
func (m Mirror) isUnknown(p indicator.Period) bool {
	if !m.Omitted || !m.counts() {
		return false
	}
	due := min(m.Item().Due, cmp.Or(m.Due, indicator.Never)) // a pause may have ended too
	end := p.Until - 1
	return due < end && m.lastKnown() < directory.DateOf(time.UnixMilli(end))
}

// StateWords say where it stands, as far as that is known.
func (m Mirror) StateWords(l i18n.Lang) string {
	if m.Omitted {
		return l.T("movein.state_unknown", l.Day(m.lastKnown()), m.Standing().Words(l))
	}
	return m.Standing().Words(l)
}

// Omitted returns the open dossiers of a list's system that the list would leave unknown.
func (l Lists) Omitted(list []Mirror) (out []Mirror, _ error) {
	if len(list) == 0 {
		return nil, nil
	}
	listed := map[string]bool{}
	for _, m := range list {
		listed[m.Code] = true
	}

	err := l.Store.View(func(t *store.Tx) error {
		return bySettling.Each(t, settledAt(indicator.Never), "", func(_, code string) (bool, error) {
			m, _, err := mirrors.Get(t, code)
			if err != nil || listed[code] || m.System != list[0].System || !m.isOmittedOn(list[0].lastKnown()) {
				return true, err
			}

			m, counts, err := m.asCounted(t)
			if counts {
				out = append(out, m)
			}
			return true, err
		})
	})
	if err != nil {
		return nil, fmt.Errorf("find what a list omits: %w", err)
	}
	return out, nil
}

// markOmitted sets [Mirror.Omitted], in whatever order the lists have come.
func (l Lists) markOmitted(ctx context.Context) error {
	latest := map[string]directory.Date{} // by system
	var open []Mirror
	err := lifecycle.Each(l.Store, mirrors, "", func(_ string, m Mirror) (bool, error) {
		if m.Listed && m.Changed > 0 {
			latest[m.System] = max(latest[m.System], m.lastKnown())
		}
		if m.Listed && m.Settled == 0 && !m.Omitted {
			open = append(open, Mirror{Code: m.Code})
		}
		return true, ctx.Err()
	})
	if err != nil {
		return fmt.Errorf("date the lists of the mirror: %w", err)
	}

	return l.update(ctx, open, func(m Mirror, t *store.Tx) error {
		m, _, err := mirrors.Get(t, m.Code)
		if err != nil || !m.isOmittedOn(latest[m.System]) {
			return err
		}
		m.Omitted = true
		return m.put(t)
	})
}
