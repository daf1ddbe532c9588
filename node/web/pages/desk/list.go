package desk

import (
	"errors"
	"net/http"
	"net/url"
	"slices"
	"strconv"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/casework/inbox"
	"motcua/node/casework/query"
	"motcua/node/integration/national/bridge"
	"motcua/node/records/handover"
	"motcua/node/store"
	"motcua/node/store/ledger"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// listPages show the desk its work of today and its lists of dossiers, and answer its search box.
type listPages struct {
	branch *bridge.Branch
	slots  *Slots

	giver    *handover.Giver
	inbox    *inbox.Service
	lists    *query.Lists
	taker    *handover.Taker
	made     *site.Downloads
	many     *manyPages
	menu     *site.Menu
	roles    func(directory.Account) []directory.Role
	scans    *site.Repeats // the cards that searches were made with
	searches *site.Repeats
	team     *teamPages
	trails   *Trails
}

// lookFor remembers what an officer looks for under the form's token, and goes to the list that shows it. Names and
// numbers of people belong in no address, history or log.
func (h *listPages) lookFor(c *site.Request, a directory.Account) error {
	v, err := c.Post()
	if err != nil {
		return err
	}
	at := listAddressOf(url.Values{"view": v["view"]})
	words, faults := h.sought(c, v.Get("q"))
	if faults != nil {
		form := site.NewForm(faults...)
		return c.Show(List{Form: form, Heading: c.Lang.T("work.found"), View: at.Get("view"), Query: words})
	}
	if words != "" {
		h.searches.Put(string(a.ID)+"/"+c.PostID(), words)
		at = at.with("find", c.PostID())
	}
	return c.Redirect(at.path())
}

// listing is the answer to the address of a list.
type listing struct {
	query.Page
	at      listAddress
	filter  query.Filter
	faults  []ui.Problem
	warning string // why it is empty, or not whole
}

// searchKey is the key under which the reader's search is remembered.
func (l listing) searchKey(a directory.Account) string { return string(a.ID) + "/" + l.at.Get("find") }

func (l listing) title(c *site.Request) string {
	if l.at.Has("find") {
		return c.Lang.T("work.found")
	}
	return l.at.queue().title(c)
}

// isOwn tells whether the list has only the reader's own work. What has ended is nobody's.
func (l listing) isOwn() bool {
	withEnded := l.at.Has("find") || l.filter.Taken || l.at.Get("view") == "all"
	return !withEnded && !l.filter.All && l.filter.Holder == ""
}

// heading says whose dossiers the list has.
func (l listing) heading(c *site.Request) string {
	switch {
	case l.at.Has("find"):
		return l.title(c)
	case l.filter.Unclaimed:
		return c.Lang.T("work.nobody")
	case l.filter.Bucket == ledger.BucketNew:
		return c.Lang.T("list.online")
	case l.isOwn():
		return c.Lang.T("list.mine")
	case l.at.Has(Division):
		return c.Lang.T("list.division")
	}
	return c.Lang.T("list.office")
}

func (h *listPages) read(c *site.Request, a directory.Account, whole bool) (l listing, err error) {
	l.at = listAddressOf(c.R.URL.Query())
	l.filter, l.faults = l.at.filter(c)
	l.filter.Search, _ = h.searches.Get(l.searchKey(a))
	c.Sought = l.filter.Search
	if l.filter.Whole = whole; l.at.Has("find") && l.filter.Search == "" {
		l.warning = c.Lang.T("work.search_gone")
		return l, nil
	}
	l.Page, err = h.lists.List(c.R.Context(), InDivision(c, h.team.team, a), l.filter)
	switch {
	case errors.Is(err, store.ErrNotFound) && l.filter.From != "":
		err = site.ErrNotFound
	case errors.Is(err, store.ErrTooMany), whole && l.Next != "":
		l.warning, err = c.Lang.N("work.too_many", query.MaxWhole), nil
	}
	if l.warning != "" || l.faults != nil {
		l.Page = query.Page{Choices: l.Choices}
	}
	if err == nil && whole { // it is printed or exported
		err = site.RecordList(c, h.made, l.Lines, func(x query.Line) digest.Digest { return x.Chain })
	}
	return l, err
}

func (h *listPages) list(c *site.Request, a directory.Account) error {
	l, err := h.read(c, a, c.HasParam("print"))
	if err != nil {
		return err
	}
	return h.show(c, a, l)
}

func (h *listPages) show(c *site.Request, a directory.Account, l listing) error {
	out := List{
		Form: site.NewForm(l.faults...), Heading: l.heading(c), View: l.at.Get("view"),
		Query: l.filter.Search, Warning: l.warning, Total: totalWords(c.Lang, l.Page), Self: l.at.Encode(),
		Filters: ui.Beside(filterFields(c, l.at, l.Choices), l.faults), Table: l.table(c),
		Whole: l.filter.Whole && len(l.Lines) > 0, Screen: l.at.url(c),
	}
	if l.warning != "" || l.faults != nil {
		out.Total = c.Lang.T("nav.list")
	} else if l.title(c) != out.Heading {
		out.Total = l.title(c) + ": " + out.Total
	}
	if err := h.addCounted(c, InDivision(c, h.team.team, a), l, &out); err != nil {
		return err
	}
	if !out.Whole {
		out.Many, out.Scanned = h.many.offers(c, a, l.Lines), h.scanned(a, l)
		out.Table.Ticks, out.Table.Ticked = out.Many != nil, c.HasParam("ticked")
		if err := h.slots.List.Fill(c, StaffSlot[List]{a, &out}); err != nil {
			return err
		}
		if err := h.addInPapers(c, a, l, &out); err != nil {
			return err
		}
		l.addLinks(c, &out)
		l.addTools(c, &out)
		h.trails.remember(a, l)
	}
	return c.Show(out)
}

// table has heads that sort the list, and reverse it at the second click.
func (l listing) table(c *site.Request) WorkTable {
	t := NewWorkTable(c.Lang, caseRows(c, l.Lines))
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
		t.Rows[i].Who = ApartWords(c, l.Lines[i].Row.Born, l.Lines[i].Row.Place)
	}
	return t
}

// addLinks adds the ways to other parts of the list.
func (l listing) addLinks(c *site.Request, out *List) {
	for _, name := range listParameters {
		if l.at.Has(name) {
			out.Kept = append(out.Kept, ui.Row{Label: name, Value: l.at.Get(name)})
		}
	}
	if slices.ContainsFunc(filterParameters, l.at.Has) {
		out.Clear = l.at.unfiltered().url(c)
	}
	for _, p := range l.Suggested {
		at := listAddressOf(url.Values{"procedure": {p.Value}})
		out.Suggested = append(out.Suggested, ui.Link{URL: at.url(c), Label: c.In(p.Name)})
	}
	if l.at.Has("from") {
		out.Pages = append(out.Pages, ui.Link{URL: l.at.firstPage().url(c), Label: c.Lang.T("work.first_page")})
	}
	if l.Next != "" {
		out.More = l.at.with("from", string(l.Next)).url(c)
	}
	if l.Next != "" && len(l.Lines) < query.MaxPage {
		longer := l.at.with("rows", strconv.Itoa(query.MaxPage))
		out.Pages = append(out.Pages, ui.Link{URL: longer.url(c), Label: c.Lang.N("work.longer", query.MaxPage)})
	}
}

func (l listing) addTools(c *site.Request, out *List) {
	add := func(label, url string) { out.Tools = append(out.Tools, ui.Link{URL: url, Label: c.Lang.T(label)}) }
	if out.Table.Toggle = l.at.url(c); !out.Table.Ticked {
		out.Table.Toggle = l.at.with("ticked", "all").url(c)
	}
	if len(l.Lines) > 0 {
		add("work.print", l.at.firstPage().with("print", "all").url(c))
		add("work.export", c.Base()+"/desk/list/xlsx?"+l.at.firstPage().Encode())
	}
}

// export sends a whole list as a workbook. Where that cannot be done, the list's page says why.
func (h *listPages) export(c *site.Request, a directory.Account) error {
	l, err := h.read(c, a, true)
	if err != nil {
		return err
	}
	if l.warning != "" || l.faults != nil {
		c.Status = http.StatusUnprocessableEntity
		return h.show(c, a, l)
	}
	b, err := listWorkbook(c, l.Lines)
	if err != nil {
		return err
	}
	return h.made.Send(c, string(c.Here)+" "+l.title(c)+" "+string(c.Date())+".xlsx", site.WorkbookType, b)
}

// totalWords says how many dossiers a list has.
func totalWords(l i18n.Lang, p query.Page) string {
	if p.Over {
		return l.N("list.over", p.Total)
	}
	return l.N("list.total", p.Total)
}
