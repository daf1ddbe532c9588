package site

import (
	"cmp"
	"net/url"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/node/base/sorting"
	"motcua/node/web/ui"
)

// Menu collects the pages of the desk, for the sidebar and for the two pages that list the rest. It also collects the
// filters of the work list.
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
	// TabOf is the path of another entry. Whoever needs both daily gets one line in the sidebar, and chips above both.
	TabOf string

	// For tells who may open it; nil is all staff of the office.
	For func(directory.Account) bool
	// Daily are the roles that have it in their sidebar. A page of [MenuWork] has none.
	Daily []directory.Role
	// Used tells whether the office has connected or begun what the page is for; nil is always. Until then Daily does
	// not count.
	Used func(directory.Account) bool
	// Count gives N, the length of the page's list, and Alarm. While N is not 0, the page is a filter of the work list.
	// It runs for every page of the desk, so it reads little.
	Count func(*Request, directory.Account) (ui.Count, error)

	tabs []Entry // see sidebar
}

// Group is the key of a heading in the lists of pages.
type Group string

// The groups.
const (
	MenuCounter  Group = "menu.counter"  // work with the public
	MenuWork     Group = "menu.work"     // the work list and its queues
	MenuAll      Group = "nav.list"      // the dossiers of the whole office
	MenuBooks    Group = "menu.books"    // registers and money
	MenuLead     Group = "menu.lead"     // figures, reports, complaints
	MenuProvince Group = "menu.province" // the console, for stewards with or without a role in the office
	MenuOwn      Group = "menu.own"      // settings of the person
	MenuOffice   Group = "menu.office"   // settings of the office
	MenuSystem   Group = "menu.system"   // connections and the machine
)

var (
	workGroups    = []Group{MenuCounter, MenuWork, MenuAll, MenuBooks, MenuLead, MenuProvince}
	settingGroups = []Group{MenuOwn, MenuOffice, MenuSystem}
)

// The paths of the work list, and of the two pages that list pages.
const (
	WorkPath     = "/desk"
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
	sorting.SortStableFunc(m.entries, func(a, b Entry) int {
		return cmp.Or(slices.Index(workGroups, a.Group)-slices.Index(workGroups, b.Group), a.Rank-b.Rank)
	})
}

// Open returns the pages that somebody may open.
func (m *Menu) Open(c *Request, a directory.Account) []Entry {
	return slices.DeleteFunc(slices.Clone(m.entries), func(e Entry) bool {
		return c.stewardOnly && e.Group != MenuProvince && e.Group != MenuOwn || e.For != nil && !e.For(a)
	})
}

// Link is the entry in the reader's language, without its count.
func (e Entry) Link(c *Request) ui.RailLink {
	l := ui.RailLink{Label: c.Lang.T(e.Label), URL: c.Base() + e.Path, Icon: e.Icon}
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
		near := at.Path == path || path != WorkPath && strings.HasPrefix(at.Path, path+"/")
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

// isOwnPage tells whether the request is for the entry's page itself, and not for one that was opened from it.
func (e Entry) isOwnPage(c *Request) bool {
	path, _, _ := strings.Cut(e.Path, "?")
	return PathOf(c) == path
}

func (e Entry) isUsed(a directory.Account) bool { return e.Used == nil || e.Used(a) }
