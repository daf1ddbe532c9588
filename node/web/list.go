package web

import (
	"cmp"
	"errors"
	"net/http"
	"net/url"
	"slices"
	"strconv"

	"motcua/directory"
	"motcua/directory/input"
	"motcua/node/bridge"
	"motcua/node/handover"
	"motcua/node/page"
	"motcua/node/stamp"
	"motcua/node/store"
	"motcua/node/text"
	"motcua/node/view"
)

// listPages show the desk its work of today and its lists of dossiers.
type listPages struct {
	branch *bridge.Branch
	slots  *deskSlots

	giver    *handover.Giver
	lists    *view.Lists
	taker    *handover.Taker
	lookup   *lookup
	made     *madeFiles
	many     *manyPages
	menu     *deskMenu
	searches *repeats
	team     *teamPages
	trails   *trails
}

// lookFor remembers what an officer looks for under the form's token, and goes to the list that shows it. Names and
// numbers of people belong in no address, history or log.
func (h *listPages) lookFor(c *call, a directory.Account) error {
	v, err := c.post()
	if err != nil {
		return err
	}
	at, words := listAddressOf(url.Values{"view": v["view"]}), input.Plain(stamp.CodeIn(v.Get("q")))
	if faults := searchFaults(c.l, words); faults != nil {
		form := page.Form{Once: newOnce(), Problems: faults}
		return c.show(page.List{Form: form, Heading: c.l.T("work.found"), View: at.Get("view"), Query: words})
	}
	if words != "" {
		h.searches.put(c.token(a, v), cmp.Or(h.branch.FiledAs(input.Code(words)), words))
		at = at.with("find", v.Get("once"))
	}
	return c.see(at.path())
}

// listing is the answer to the address of a list.
type listing struct {
	view.Page
	at      listAddress
	filter  view.Filter
	faults  []page.Problem
	warning string // why it is empty, or not whole
}

func (l listing) title(c *call) string {
	if l.at.Has("find") {
		return c.l.T("work.found")
	}
	return c.l.T(queueNamed(l.at.Get("view")).label)
}

func (h *listPages) read(c *call, a directory.Account, whole bool) (l listing, err error) {
	l.at = listAddressOf(c.r.URL.Query())
	l.filter, l.faults = l.at.filter(c)
	l.filter.Search, _ = h.searches.get(string(a.ID) + "/" + l.at.Get("find"))
	if l.filter.Whole = whole; l.at.Has("find") && l.filter.Search == "" {
		l.warning = c.l.T("work.search_gone")
		return l, nil
	}
	l.Page, err = h.lists.List(c.r.Context(), a, l.filter)
	switch {
	case errors.Is(err, store.ErrNotFound) && l.filter.From != "":
		err = errNotFound
	case errors.Is(err, store.ErrTooMany), whole && l.Next != "":
		l.warning, err = c.l.N("work.too_many", view.MaxWhole), nil
	}
	if l.warning != "" || l.faults != nil {
		l.Page = view.Page{Choices: l.Choices}
	}
	return l, err
}

func (h *listPages) list(c *call, a directory.Account) error {
	l, err := h.read(c, a, c.r.URL.Query().Has("print"))
	if err != nil {
		return err
	}
	return h.show(c, a, l)
}

func (h *listPages) show(c *call, a directory.Account, l listing) error {
	out := page.List{
		Form: page.Form{Once: newOnce(), Problems: l.faults}, Heading: l.title(c), View: l.at.Get("view"),
		Query: l.filter.Search, Warning: l.warning, Total: totalWords(c.l, l.Page), Self: l.at.Encode(),
		Filters: page.Beside(h.filterFields(c, l.at, l.Choices), l.faults), Table: l.table(c),
		Whole: l.filter.Whole && len(l.Lines) > 0, Screen: l.at.url(c),
	}
	if l.warning != "" || l.faults != nil {
		out.Total = c.l.T("nav.list")
	}
	if err := h.addTabs(c, a, l, &out); err != nil {
		return err
	}
	if !out.Whole {
		out.Many = h.many.offers(c, a, l.Lines)
		out.Table.Ticks, out.Table.Ticked = out.Many != nil, c.r.URL.Query().Has("ticked")
		if err := h.slots.list.fill(c, staffSlot[page.List]{a, &out}); err != nil {
			return err
		}
		l.addLinks(c, &out)
		l.addTools(c, &out)
		h.trails.remember(a, l)
	}
	return c.show(out)
}

func (h *listPages) addTabs(c *call, a directory.Account, l listing, out *page.List) error {
	own, all, err := h.lists.Tallies(a)
	counted, scope := own, ""
	if l.filter.All || l.filter.Holder != "" {
		counted, scope = all, "&scope=all"
	}
	for _, q := range queues {
		here, n := q.name == out.View && !l.at.Has("find"), q.count(counted)
		if !here && (q.Taken && !h.taker.TookOver() || q.News && n == 0) {
			continue
		}
		tab := page.View{Label: c.l.T("work.tab_" + q.name), URL: listURL(c, q.name) + scope, N: n, Here: here}
		if out.Views = append(out.Views, tab); here && q.count(own) != q.count(all) {
			at, wide := l.at.firstPage().with("holder", ""), scope != ""
			out.Scopes = []page.View{
				{Label: c.l.T("list.scope_mine"), URL: at.with("scope", "").url(c), N: q.count(own), Here: !wide},
				{Label: c.l.T("list.scope_all"), URL: at.with("scope", "all").url(c), N: q.count(all), Here: wide},
			}
		}
	}
	return err
}

// table has heads that sort the list, and reverse it at the second click.
func (l listing) table(c *call) page.WorkTable {
	t := page.NewWorkTable(c.l, caseRows(c, l.Lines))
	for i := range t.Heads {
		head := &t.Heads[i]
		sort, sorted := head.Name, head.Name == string(l.Order.By)
		if sorted && l.Order.Reversed {
			head.Sorted = "descending"
		} else if sorted {
			head.Sorted, sort = "ascending", "-"+sort
		}
		head.URL = l.at.firstPage().with("sort", sort).url(c)
	}
	for i := 0; l.filter.Search != "" && i < len(t.Rows); i++ {
		t.Rows[i].Who = apartWords(c, l.Lines[i].Row)
	}
	return t
}

// addLinks adds the ways to other parts of the list.
func (l listing) addLinks(c *call, out *page.List) {
	for _, name := range listParameters {
		if l.at.Has(name) {
			out.Kept = append(out.Kept, page.Row{Label: name, Value: l.at.Get(name)})
		}
	}
	if slices.ContainsFunc(filterParameters, l.at.Has) {
		out.Clear = l.at.unfiltered().url(c)
	}
	for _, p := range l.Suggested {
		at := listAddressOf(url.Values{"procedure": {p.Value}})
		out.Suggested = append(out.Suggested, page.Link{URL: at.url(c), Label: c.in(p.Name)})
	}
	if l.at.Has("from") {
		out.Pages = append(out.Pages, page.Link{URL: l.at.firstPage().url(c), Label: c.l.T("work.first_page")})
	}
	if l.Next != "" {
		out.More = l.at.with("from", string(l.Next)).url(c)
	}
	if l.Next != "" && len(l.Lines) < view.MaxPage {
		longer := l.at.with("rows", strconv.Itoa(view.MaxPage))
		out.Pages = append(out.Pages, page.Link{URL: longer.url(c), Label: c.l.N("work.longer", view.MaxPage)})
	}
}

func (l listing) addTools(c *call, out *page.List) {
	add := func(label, url string) { out.Tools = append(out.Tools, page.Link{URL: url, Label: c.l.T(label)}) }
	if out.Table.Ticks && out.Table.Ticked {
		add("work.tick_none", l.at.url(c))
	} else if out.Table.Ticks {
		add("work.tick_all", l.at.with("ticked", "all").url(c))
	}
	if len(l.Lines) > 0 {
		add("work.print", l.at.firstPage().with("print", "all").url(c))
		add("work.export", c.base()+"/desk/list/xlsx?"+l.at.firstPage().Encode())
	}
}

// export sends a whole list as a workbook. Where that cannot be done, the list's page says why.
func (h *listPages) export(c *call, a directory.Account) error {
	l, err := h.read(c, a, true)
	if err != nil {
		return err
	}
	if l.warning != "" || l.faults != nil {
		c.code = http.StatusUnprocessableEntity
		return h.show(c, a, l)
	}
	b, err := listWorkbook(c, l.Lines)
	if err != nil {
		return err
	}
	return h.made.send(c, string(c.here)+" "+l.title(c)+" "+string(c.date())+".xlsx", workbook, b)
}

// totalWords says how many dossiers a list has.
func totalWords(l text.Lang, p view.Page) string {
	if p.Over {
		return l.N("list.over", p.Total)
	}
	return l.N("list.total", p.Total)
}
