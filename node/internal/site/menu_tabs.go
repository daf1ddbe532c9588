package site

import (
	"fmt"
	"slices"

	"motcua/directory"
	"motcua/node/internal/ui"
)

// joinTabs moves each entry that is a tab into the entry that it belongs to.
func joinTabs(open []Entry) (out []Entry) {
	for _, e := range open {
		i := slices.IndexFunc(out, func(first Entry) bool { return first.Path == e.TabOf })
		if i < 0 {
			out = append(out, e)
			continue
		}
		out[i].Also = append(slices.Clip(out[i].Also), e.Path)
		out[i].tabs = append(out[i].tabs, e)
	}
	return out
}

// countTabs adds the tabs to an entry's count, and makes it lead to the first that has work.
func (e Entry) countTabs(c *Request, a directory.Account, sum *ui.Count) {
	for _, tab := range e.tabs {
		n := tab.count(c, a)
		if sum.N == 0 && n > 0 {
			sum.URL = c.Base() + tab.Path
		}
		sum.N += n
	}
}

func (e Entry) count(c *Request, a directory.Account) int {
	n, err := e.Count(c, a)
	if err != nil {
		c.Log.Error("a count of the rail is not known", "page", e.Path, "err", err)
	}
	return n.N
}

// Tabs are the page of a path and its tabs, with their counts. There are none for who may open only one.
func (m *Menu) Tabs(c *Request, a directory.Account, path string) (out []ui.View) {
	for _, e := range m.entries {
		if (e.Path == path || e.TabOf == path) && (e.For == nil || e.For(a)) {
			label := fmt.Sprintf("%s (%d)", c.Lang.T(e.Label), e.count(c, a))
			out = append(out, ui.View{URL: c.Base() + e.Path, Label: label, Here: PathOf(c) == e.Path})
		}
	}
	if len(out) < 2 {
		return nil
	}
	return out
}
