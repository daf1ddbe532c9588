package statistics

import (
	"slices"
	"sync"

	"motcua/directory"
	"motcua/directory/catalogue/summary"
	"motcua/node/dossier/indicator"
	"motcua/node/dossier/indicator/published"
	"motcua/node/oversight/statistics/goals"
	"motcua/node/oversight/statistics/publish"
	"motcua/node/web/site"
)

// figurePages show what this node holds.
type figurePages struct {
	lookup  *site.Lookup
	service *publish.Service
	share   func(*site.Request) summary.Share

	cached struct {
		sync.Mutex
		*provinceSummary
	}
}

// provinceSummary is what all visitors share, until a month or a board arrives, or the edition or the day changes.
type provinceSummary struct {
	*publish.Held
	edition uint64
	today   directory.Date
	// months go from the first that some office has published to the last that has ended.
	months []published.Month
	totals map[published.Month]total
	goals  func(published.Month) indicator.Goals
	plan   indicator.Goals // of today

	counted sync.Once
	online  summary.Share // of today's procedures; see [figurePages.online]

	csv, json func() (download, error)
}

type total struct {
	published.Figures
	offices int
}

func (h *figurePages) current(c *site.Request) (*provinceSummary, error) {
	s := h.service
	held, err := s.Held()
	if err != nil {
		return nil, err
	}
	c.ValidWhile(func() bool { // the service replaces what it holds a moment after the commit
		now, _ := s.Held()
		return now == held
	})

	h.cached.Lock()
	defer h.cached.Unlock()
	edition, today := h.lookup.Edition.Number(), s.Today()
	if old := h.cached.provinceSummary; old != nil && old.Held == held && old.edition == edition && old.today == today {
		return old, nil
	}
	out := &provinceSummary{Held: held, edition: edition, today: today, totals: map[published.Month]total{}}
	byMonth := map[published.Month]func() indicator.Goals{}
	for m := s.First(); m <= s.Last(); m = m.Add(1) {
		if len(out.months) > 0 || m == s.Last() || out.anyHas(m) {
			sum, n := held.Total(m)
			out.months, out.totals[m] = append(out.months, m), total{sum, n}
			byMonth[m] = sync.OnceValue(func() indicator.Goals { return goals.On(s.Env, m.Term().To) })
		}
	}
	out.goals = func(m published.Month) indicator.Goals { return byMonth[m]() }
	out.plan = goals.On(s.Env, today)
	out.csv = sync.OnceValues(func() (download, error) { return csvOf(h.dataRows(out)) })
	out.json = sync.OnceValues(func() (download, error) { return jsonOf(h.dataRows(out)) })
	h.cached.provinceSummary = out
	return out, nil
}

// online counts the procedures once for a summary.
func (h *figurePages) online(c *site.Request, s *provinceSummary) summary.Share {
	s.counted.Do(func() { s.online = h.share(c) })
	return s.online
}

func (s *provinceSummary) anyHas(m published.Month) bool {
	for _, o := range s.Offices {
		if _, ok := o.Latest(m); ok {
			return true
		}
	}
	return false
}

// chosen returns the month of the address. Without one it is the last that fits, or else the last that has ended.
func (s *provinceSummary) chosen(c *site.Request, fits func(published.Month) bool) (published.Month, error) {
	if name := c.R.PathValue("month"); name != "" {
		m, _ := published.ParseMonth(name)
		if _, kept := s.totals[m]; !kept {
			return 0, site.ErrNotFound
		}
		return m, nil
	}
	return s.lastThat(fits), nil
}

func (s *provinceSummary) lastThat(fits func(published.Month) bool) published.Month {
	for _, m := range slices.Backward(s.months) {
		if fits(m) {
			return m
		}
	}
	return s.months[len(s.months)-1]
}

// hasTotal tells whether the province has figures of a month.
func (s *provinceSummary) hasTotal(m published.Month) bool {
	return s.totals[m].Settled+s.totals[m].Open > 0
}
