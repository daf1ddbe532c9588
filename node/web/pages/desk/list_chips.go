package desk

import (
	"slices"

	"motcua/directory"
	"motcua/node/casework/query"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// count gives each address the length of its list, -1 where nobody counts. Every number that links to a list comes
// from here: it is made from the link's own address, so it cannot mean anything else.
func count(c *site.Request, lists *query.Lists, a directory.Account, all ...listAddress) ([]ui.View, error) {
	filters := make([]query.Filter, len(all))
	for i, at := range all {
		filters[i], _ = at.filter(c) // the list's own page names the faults
	}
	lengths, err := lists.Counts(a, filters...)
	if err != nil {
		return nil, err
	}
	out := make([]ui.View, len(all))
	for i, at := range all {
		out[i] = ui.View{Label: at.queue().title(c), URL: at.url(c), N: lengths[i], Alarm: filters[i].Overdue}
	}
	return out, nil
}

// officeChips are the queues that have a chip among the office's dossiers. A menu has the others.
var officeChips = []string{"progress", "overdue", "today", "tomorrow", "return"}

// addCounted offers the other queues of a list, each with its length.
func (h *listPages) addCounted(c *site.Request, a directory.Account, l listing, out *List) error {
	if out.Menus = l.filterMenus(c, out.Filters); l.at.Has("find") { // a search looks through all queues
		return nil
	}
	others := h.otherQueues(l)
	views, err := count(c, h.lists, a, others...)
	if err != nil {
		return err
	}
	l.addChips(c, others, views, out)
	return nil
}

// otherQueues are all queues with the scope and filters of a list.
func (h *listPages) otherQueues(l listing) (all []listAddress) {
	here := l.at.firstPage()
	if l.filter.Holder == "" && !l.isOwn() {
		here = here.with("scope", "all")
	}
	for _, q := range queues {
		if !q.Taken || l.filter.Taken || h.taker.TookOver() {
			all = append(all, here.with("view", q.name))
		}
	}
	return all
}

// addChips gives some queues a chip, and puts the others into the first menu.
func (l listing) addChips(c *site.Request, all []listAddress, views []ui.View, out *List) {
	chips := officeChips
	out.OfWork = l.isOwn() || l.filter.Unclaimed || l.filter.Holder != "" && !l.filter.All
	if out.OfWork {
		chips = nil
	} else if !slices.Contains(chips, out.View) { // it takes the place of the last, so that the chips keep to one line
		chips = chips[:len(chips)-1]
	}
	others := ui.Pop{Label: c.Lang.T("list.others"), Chip: true}
	for i, v := range views {
		name := all[i].Get("view")
		if v.Here = name == out.View; v.Here || slices.Contains(chips, name) {
			out.Views = append(out.Views, v)
		} else {
			others.Items = append(others.Items, ui.PopItem{Label: v.Label, URL: v.URL, N: max(v.N, 0)})
		}
	}
	out.Menus = append([]ui.Pop{others}, out.Menus...)
}

// filterMenus put the most used filters one click away.
func (l listing) filterMenus(c *site.Request, filters []ui.Field) (out []ui.Pop) {
	for _, f := range filters {
		if f.Name != "field" && f.Name != "holder" {
			continue
		}
		at := l.at.firstPage()
		if f.Name == "holder" {
			at = at.with("scope", "all")
		}
		menu := ui.Pop{Label: f.Label, Chip: true, Set: l.at.Has(f.Name)}
		for _, o := range append([]ui.Option{{Label: c.Lang.T("list.all"), Chosen: !menu.Set}}, f.Options...) {
			menu.Items = append(menu.Items, ui.PopItem{Label: o.Label, URL: at.with(f.Name, o.Value).url(c), Here: o.Chosen})
		}
		out = append(out, menu)
	}
	return out
}
