package site

import (
	"net/url"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/node/internal/base/sorting"
	"motcua/node/internal/ui"
)

// Menu collects the pages of the desk, for the rail and for the two pages that list the rest. It also collects the
// counts at the top of the first page.
type Menu struct {
	roles   func(directory.Account) []directory.Role
	entries []Entry
	sources []rankedAttention
}

// Entry is a page of the desk.
type Entry struct {
	Group        Group
	Rank         int      // lower ranks come first in their group
	Label, About string   // keys of its name, and of a line that says what it is for
	Path         string   // below the language; it may have a query
	Also         []string // paths of other pages that belong to it
	Icon         string
	// TabOf is the path of another entry. Whoever may open both gets one line in the rail, with both counts.
	TabOf string

	// For tells who may open it; nil is all staff of the office.
	For func(directory.Account) bool
	// Daily are the roles that always have it in their rail. Others have it there while they are on it, or while it
	// counts something.
	Daily []directory.Role
	// Often are the roles that find it at the top of the list of pages. Others find it folded below. Without Daily and
	// Often it is at the top for all.
	Often []directory.Role
	// Used tells whether the office has connected or begun what the page is for; nil is always. Until then Daily and
	// Often do not count.
	Used func(directory.Account) bool
	// Count gives N, the length of the page's list, and Alarm. It runs for every page of the desk, so it reads little.
	Count func(*Request, directory.Account) (ui.Count, error)

	tabs []Entry // see joinTabs
}

// Group is the key of a heading in the rail.
type Group string

// The groups. The rail has those before the settings.
const (
	MenuTop      Group = ""
	MenuCounter  Group = "menu.counter"  // work with the public
	MenuWork     Group = "menu.work"     // lists of dossiers
	MenuBooks    Group = "menu.books"    // registers and money
	MenuLead     Group = "menu.lead"     // figures, reports, complaints
	MenuProvince Group = "menu.province" // the console, for stewards with or without a role in the office
	MenuOwn      Group = "menu.own"      // settings of the person
	MenuOffice   Group = "menu.office"   // settings of the office
	MenuSystem   Group = "menu.system"   // connections and the machine
)

var (
	workGroups    = []Group{MenuTop, MenuCounter, MenuWork, MenuBooks, MenuLead, MenuProvince}
	settingGroups = []Group{MenuOwn, MenuOffice, MenuSystem}
)

// The paths of the two pages that list pages.
const (
	morePath     = "/desk/menu"
	settingsPath = "/desk/settings"
)

// Roles is short for the value of [Entry.Daily].
func Roles(all ...directory.Role) []directory.Role { return all }

// AllRoles are the roles of an office.
func AllRoles() []directory.Role {
	return Roles(directory.DeskOfficer, directory.Specialist, directory.Signatory, directory.Admin)
}

// Add adds a page.
func (m *Menu) Add(e Entry) {
	m.entries = append(m.entries, e)
	sorting.SortStableFunc(m.entries, func(a, b Entry) int { return a.Rank - b.Rank })
}

// Open returns the pages that somebody may open.
func (m *Menu) Open(c *Request, a directory.Account) []Entry {
	return joinTabs(slices.DeleteFunc(slices.Clone(m.entries), func(e Entry) bool {
		return c.stewardOnly && e.Group != MenuProvince && e.Group != MenuOwn || e.For != nil && !e.For(a)
	}))
}

// Link is the entry in the reader's language, without its count.
func (e Entry) Link(c *Request) ui.RailLink {
	l := ui.RailLink{Count: ui.Count{Label: c.Lang.T(e.Label), URL: c.Base() + e.Path}, Icon: e.Icon}
	if e.About != "" {
		l.About = c.Lang.T(e.About)
	}
	return l
}

// nearness tells how well the entry stands for an address, 0 for not at all. It needs all values of its own query.
func (e Entry) nearness(at *url.URL) (best int) {
	for _, own := range append([]string{e.Path}, e.Also...) {
		path, query, _ := strings.Cut(own, "?")
		wanted, _ := url.ParseQuery(query) // written in the program
		near := at.Path == path || e.Group != MenuTop && strings.HasPrefix(at.Path, path+"/")
		for name := range wanted {
			near = near && at.Query().Get(name) == wanted.Get(name)
		}
		if near {
			best = max(best, len(own))
		}
	}
	return best
}

// entryOf returns the entry that the page belongs to: by its address, or else by the list that it was opened from.
func entryOf(c *Request, open []Entry) (here Entry) {
	for _, address := range []string{c.R.URL.RequestURI(), c.Around.List.URL} {
		at, err := url.Parse(strings.TrimPrefix(address, c.Base()))
		best := 0
		for i := 0; err == nil && i < len(open); i++ {
			if n := open[i].nearness(at); n > best {
				here, best = open[i], n
			}
		}
		if best > 0 {
			break
		}
	}
	return here
}

// grouped puts entries under their headings. It leaves out those for which link says no.
func grouped(c *Request, groups []Group, open []Entry, link func(Entry) (ui.RailLink, bool)) (out []ui.RailGroup) {
	for _, g := range groups {
		var group ui.RailGroup
		for _, e := range open {
			if e.Group != g {
				continue
			}
			if l, ok := link(e); ok {
				group.Links = append(group.Links, l)
			}
		}
		if g != MenuTop {
			group.Title = c.Lang.T(string(g))
		}
		if len(group.Links) > 0 {
			out = append(out, group)
		}
	}
	return out
}

func (m *Menu) allRoles(c *Request, a directory.Account) []directory.Role {
	return append(m.roles(a), a.StewardRoles(c.Here, c.Date())...)
}

func overlap(a, b []directory.Role) bool {
	return slices.ContainsFunc(a, func(r directory.Role) bool { return slices.Contains(b, r) })
}

func (e Entry) isUsed(a directory.Account) bool { return e.Used == nil || e.Used(a) }

// isOften tells whether somebody with these roles needs a page, but does not have it in the rail.
func (e Entry) isOften(a directory.Account, roles []directory.Role) bool {
	forAll := e.Daily == nil && e.Often == nil
	needed := forAll || overlap(roles, e.Often)
	return needed && !overlap(roles, e.Daily) && e.isUsed(a)
}

// shell makes the rail of somebody who has passed every stage of signing in.
func (m *Menu) shell(c *Request, a directory.Account) ui.Shell {
	open := m.Open(c, a)
	roles := m.allRoles(c, a)
	here := entryOf(c, open)
	s := ui.Shell{Finds: !c.stewardOnly, Typed: c.Sought, TextSize: textSize(c)}
	s.Rail = grouped(c, workGroups, open, func(e Entry) (ui.RailLink, bool) {
		l := e.Link(c)
		if l.Here = e.Path == here.Path; e.Count != nil {
			n, err := e.Count(c, a)
			if l.N, l.Alarm = n.N, n.Alarm; err != nil {
				c.Log.Error("a count of the rail is not known", "page", e.Path, "err", err)
			}
		}
		e.countTabs(c, a, &l.Count)
		daily := overlap(roles, e.Daily) && e.isUsed(a)
		return l, daily || l.Here || l.N > 0
	})
	more := Entry{Label: "menu.title", Path: morePath, Icon: "grid"}.Link(c)
	settings := Entry{Label: "menu.settings", Path: settingsPath, Icon: "settings"}.Link(c)
	more.Here = PathOf(c) == morePath
	settings.Here = PathOf(c) == settingsPath || slices.Contains(settingGroups, here.Group)
	if s.Foot = []ui.RailLink{more, settings}; c.stewardOnly {
		s.Foot = s.Foot[1:]
	}
	return s
}
