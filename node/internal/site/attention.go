package site

import (
	"context"
	"slices"

	"motcua/directory"
	"motcua/node/internal/base/sorting"
	"motcua/node/internal/ui"
)

type rankedAttention struct {
	rank  int
	count attention
}

// attention counts what waits for an officer. It runs for every first page, so it reads little.
type attention func(*Request, directory.Account) ([]ui.Count, error)

// Attend adds lines to the top of the first page, where lower ranks come first. A line is shown only while its number
// is not 0.
// It returns the first line as the [Entry.Count] of the page that this leads to. A page counts once for both.
func (m *Menu) Attend(rank int, count attention) func(*Request, directory.Account) (ui.Count, error) {
	key := new(int)
	once := func(c *Request, a directory.Account) ([]ui.Count, error) {
		if lines, counted := c.R.Context().Value(key).([]ui.Count); counted {
			return lines, nil
		}
		lines, err := count(c, a)
		if err == nil {
			c.R = c.R.WithContext(context.WithValue(c.R.Context(), key, lines))
		}
		return lines, err
	}
	m.sources = append(m.sources, rankedAttention{rank, once})
	sorting.SortStableFunc(m.sources, func(a, b rankedAttention) int { return a.rank - b.rank })
	return func(c *Request, a directory.Account) (ui.Count, error) {
		lines, err := once(c, a)
		if len(lines) == 0 {
			return ui.Count{}, err
		}
		return lines[0], err
	}
}

// Waiting returns the counts of all features, alarms first. If one feature fails, the others are still shown.
func (m *Menu) Waiting(c *Request, a directory.Account) []ui.Count {
	var alarms, others []ui.Count
	for _, source := range m.sources {
		lines, err := source.count(c, a)
		if err != nil {
			c.Log.Error("a count of the first page is not known", "err", err)
		}
		for _, l := range lines {
			if l.N > 0 && l.Alarm {
				alarms = append(alarms, l)
			} else if l.N > 0 {
				others = append(others, l)
			}
		}
	}
	return slices.Concat(alarms, others)
}
