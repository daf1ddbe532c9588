package site

import (
	"slices"

	"motcua/directory"
	"motcua/node/web/ui"
)

// maxDaily bounds the entries of the sidebar. The settings stand below them.
const maxDaily = 6

// sidebar returns the reader's daily pages, each with its tabs. One that finds no room stays among the other pages.
func (m *Menu) sidebar(c *Request, a directory.Account, open []Entry) (out []Entry) {
	roles := append(m.roles(a), a.StewardRoles(c.Here, c.Date())...)
	holds := func(r directory.Role) bool { return slices.Contains(roles, r) }

	for _, e := range open {
		if !slices.ContainsFunc(e.Daily, holds) || !e.isUsed(a) {
			continue
		}
		if i := indexOf(out, e.TabOf); i >= 0 {
			out[i].tabs = append(out[i].tabs, e)
		} else if len(out) < maxDaily {
			out = append(out, e)
		}
	}
	return out
}

// indexOf returns the place of the entry that has a path, as its own or as that of a tab. It is -1 for none.
func indexOf(entries []Entry, path string) int {
	return slices.IndexFunc(entries, func(e Entry) bool { return e.Path == path || indexOf(e.tabs, path) >= 0 })
}

// shell makes the sidebar, and the chips above the page, for somebody who has passed every stage of signing in.
func (m *Menu) shell(c *Request, a directory.Account) ui.Shell {
	open := m.Open(c, a)
	here, counts := entryOf(c, open), countsOf(c, a, open)
	daily := m.sidebar(c, a, open)

	links := make([]ui.RailLink, len(daily))
	for i, e := range daily {
		links[i] = e.Link(c)
		if e.Group == MenuBooks && e.tabs != nil {
			links[i].Label = c.Lang.T(string(MenuBooks))
		}
	}

	// What has no entry of its own is counted by the work list.
	for _, n := range counts {
		i := slices.IndexFunc(links, func(l ui.RailLink) bool { return l.URL == n.URL })
		if i < 0 {
			i = indexOf(daily, WorkPath)
		}
		if i >= 0 {
			links[i].N += n.N
		}
	}

	settings := Entry{Label: "menu.settings", Path: settingsPath, Icon: "settings"}.Link(c)
	settings.Here = PathOf(c) == settingsPath || slices.Contains(settingGroups, here.Group)
	s := ui.Shell{
		Rail: []ui.RailGroup{{Links: links}}, Foot: []ui.RailLink{settings},
		Finds: !c.stewardOnly, Typed: c.Sought, TextSize: textSize(c),
	}

	if here.Group == MenuWork {
		if here.isOwnPage(c) {
			s.Filters = m.filters(c, a, counts)
		}
		here.Path = WorkPath
	}
	if i := indexOf(daily, here.Path); i >= 0 {
		links[i].Here = true
		s.Tabs = daily[i].tabsAt(c, here.Path)
	}
	return s
}

// tabsAt leads to an entry and its tabs, and marks the one with a path. An entry without tabs needs none.
func (e Entry) tabsAt(c *Request, path string) (out ui.Chips) {
	if e.tabs == nil {
		return out
	}

	out.Label = c.Lang.T(string(e.Group))
	for _, tab := range append([]Entry{e}, e.tabs...) {
		l := tab.Link(c)
		out.Views = append(out.Views, ui.View{Label: l.Label, URL: l.URL, N: -1, Here: tab.Path == path})
	}
	return out
}

// countsOf returns the counts of the entries that have work.
func countsOf(c *Request, a directory.Account, open []Entry) (out []ui.Count) {
	for _, e := range open {
		if e.Count == nil {
			continue
		}

		n, err := e.Count(c, a)
		if err != nil {
			c.Log.Error("a count of the sidebar is not known", "page", e.Path, "err", err)
		}
		if n.N > 0 {
			n.Label, n.URL = c.Lang.T(e.Label), c.Base()+e.Path
			out = append(out, n)
		}
	}
	return out
}
