package site

import (
	"context"
	"slices"

	"motcua/directory"
	"motcua/node/base/sorting"
	"motcua/node/web/ui"
)

type rankedAttention struct {
	rank  int
	count attention
}

// attention counts what waits for an officer. It runs for every page of the work list, so it reads little.
type attention func(*Request, directory.Account) ([]ui.Count, error)

// Attend adds filters to the work list, where lower ranks come first. One is shown only while its number is not 0; -1
// stands for a number that is not known.
// It returns the first line as the [Entry.Count] of the page that this leads to. A page counts once for both.
func (m *Menu) Attend(rank int, count attention) func(*Request, directory.Account) (ui.Count, error) {
	key := new(int)
	once := func(c *Request, a directory.Account) ([]ui.Count, error) {
		return c.Memo(key, func() ([]ui.Count, error) { return count(c, a) })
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

// filters returns the queues that have work: those of [Menu.Attend], and then the counted entries that these lack. If
// one feature fails, the others are still shown.
func (m *Menu) filters(c *Request, a directory.Account, entries []ui.Count) (out []ui.View) {
	add := func(n ui.Count) {
		here := n.URL == c.R.URL.RequestURI()
		out = append(out, ui.View{Label: n.Label, URL: n.URL, N: n.N, Alarm: n.Alarm, Here: here})
	}

	for _, source := range m.sources {
		lines, err := source.count(c, a)
		if err != nil {
			c.Log.Error("a count of the work list is not known", "err", err)
		}
		for _, n := range lines {
			if n.N != 0 {
				add(n)
			}
		}
	}

	for _, n := range entries {
		listed := slices.ContainsFunc(out, func(v ui.View) bool { return v.URL == n.URL })
		if !listed && n.URL != c.Base()+WorkPath {
			add(n)
		}
	}
	return out
}

// Counted returns a line of the work list: so many wait at a path. The key names its label.
func (c *Request) Counted(path, key string, n int) ui.Count {
	return ui.Count{Label: c.Lang.T(key), URL: c.Base() + path, N: n}
}

// Memo returns what read returns, and reads only once for all parts of a page that name the same key.
func (c *Request) Memo[T any](key any, read func() (T, error)) (T, error) {
	if known, ok := c.R.Context().Value(key).(T); ok {
		return known, nil
	}

	value, err := read()
	if err == nil {
		c.R = c.R.WithContext(context.WithValue(c.R.Context(), key, value))
	}
	return value, err
}
