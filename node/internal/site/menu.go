package site

import (
	"slices"

	"motcua/directory"
	"motcua/node/internal/ui"
)

// Menu collects what features show at the desk: links in the menu, and counts at the top of the first page.
type Menu struct {
	entries []menuEntry
	sources []rankedAttention
}

type rankedAttention struct {
	rank  int
	count attention
}

// menuGroup is the key of a heading in the menu.
type menuGroup string

// The groups of the menu, in the order in which they are shown.
const (
	MenuWork   menuGroup = "menu.work"   // work on dossiers, and with the public
	MenuMoney  menuGroup = "menu.money"  // fees and receipts
	MenuLead   menuGroup = "menu.lead"   // figures, reports, orders
	MenuOffice menuGroup = "menu.office" // settings, connections, the machine
)

type menuEntry struct {
	group       menuGroup
	rank        int
	label, path string
	shownTo     func(directory.Account) bool
}

// attention counts what waits for an officer. It runs for every first page, so it reads little.
type attention func(*Request, directory.Account) ([]ui.Count, error)

// Link adds a page to a group of the menu, where lower ranks come first. It takes the key of the page's name, its path
// below the language, and who sees it (nil: all staff).
func (m *Menu) Link(g menuGroup, rank int, label, path string, shownTo func(directory.Account) bool) {
	m.entries = append(m.entries, menuEntry{g, rank, label, path, shownTo})
	slices.SortStableFunc(m.entries, func(a, b menuEntry) int { return a.rank - b.rank })
}

// Attend adds lines to the top of the first page, where lower ranks come first. A line is shown only while its number
// is not 0.
func (m *Menu) Attend(rank int, count attention) {
	m.sources = append(m.sources, rankedAttention{rank, count})
	slices.SortStableFunc(m.sources, func(a, b rankedAttention) int { return a.rank - b.rank })
}

// Show shows an officer's menu as a page of its own.
func (m *Menu) Show(c *Request, a directory.Account) error { return c.Show(m.Of(c, a)) }

// Of returns the links that an officer may see, in their groups.
func (m *Menu) Of(c *Request, a directory.Account) (out ui.Menu) {
	for _, g := range []menuGroup{MenuWork, MenuMoney, MenuLead, MenuOffice} {
		group := ui.MenuGroup{Title: c.Lang.T(string(g))}
		for _, e := range m.entries {
			if e.group == g && (e.shownTo == nil || e.shownTo(a)) {
				group.Links = append(group.Links, ui.Link{URL: c.Base() + e.path, Label: c.Lang.T(e.label)})
			}
		}
		if len(group.Links) > 0 {
			out = append(out, group)
		}
	}
	return out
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
