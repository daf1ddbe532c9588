package desk

import (
	"cmp"
	"fmt"
	"slices"
	"sync"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/base/sorting"
	"motcua/node/casework/query"
	"motcua/node/casework/team"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// Trails remember the lists that each officer was last shown, so that a dossier knows its list and the next one of it.
// They are kept in memory: after a restart, a dossier has no next one until a list is shown again.
type Trails struct {
	lists    *query.Lists
	presence *team.Presence

	mu    sync.Mutex
	shown map[directory.AccountID][]trail // the newest first
	left  map[directory.AccountID]ui.Link // the dossier that an act has just led away from
}

// trail is a page of a list as it was shown.
type trail struct {
	listing // without its lines
	chains  []digest.Digest
}

// maxTrails covers the lists of the first page and a few tabs.
const maxTrails = 10

func lineIndex(lines []query.Line, chain digest.Digest) int {
	return slices.IndexFunc(lines, func(l query.Line) bool { return l.Chain == chain })
}

// remember notes that an officer looks at a list, and so at no dossier.
func (ts *Trails) remember(a directory.Account, l listing) {
	ts.presence.Leave(a.ID)
	t := trail{Next: l.Next, at: l.at, filter: l.filter}
	for _, line := range l.Lines {
		t.chains = append(t.chains, line.Chain)
	}
	ts.mu.Lock()
	defer ts.mu.Unlock()
	older := ts.shown[a.ID]
	ts.shown[a.ID] = append([]trail{t}, older[:min(len(older), maxTrails-1)]...)
}

// find returns the last list that has shown a chain, and the chain's place in it: -1 if none has.
func (ts *Trails) find(a directory.Account, chain digest.Digest) (trail, int) {
	ts.mu.Lock()
	defer ts.mu.Unlock()
	for _, t := range ts.shown[a.ID] {
		if i := slices.Index(t.chains, chain); i >= 0 {
			return t, i
		}
	}
	return trail{}, -1
}

func (ts *Trails) swapLeft(a directory.Account, with ui.Link) (was ui.Link) {
	ts.mu.Lock()
	defer ts.mu.Unlock()
	was, ts.left[a.ID] = ts.left[a.ID], with
	return was
}

// enter notes that an officer has a dossier open, and fills in what stands above its pages.
func (ts *Trails) enter(c *site.Request, a directory.Account, chain digest.Digest) {
	ts.presence.Enter(a, chain, c.Now())
	c.Around = ui.Around{Left: ts.swapLeft(a, ui.Link{})}
	for _, v := range ts.presence.Others(a.ID, chain, c.Now()) {
		c.Around.Viewers = append(c.Around.Viewers, c.Lang.T("work.also_open", v.Name, c.Lang.Clock(v.At)))
	}
	if t, i := ts.find(a, chain); i >= 0 {
		c.Around.List = ui.Link{URL: t.at.url(c), Label: t.title(c)}
		c.Around.Place = fmt.Sprintf("%d/%d", i+1, len(t.chains))
		if t.Next != "" {
			c.Around.Place += "+"
		}
		if i > 0 {
			c.Around.Previous = c.Base() + "/desk/dossiers/" + t.chains[i-1].String()
		}
		if i+1 < len(t.chains) || t.Next != "" {
			c.Around.Next = c.Base() + "/desk/next/" + chain.String()
		}
	}
}

// after is the path of the dossier that follows a chain in its list, or at the end that of the list. It reads the list
// again, so that it passes over what colleagues have done or taken meanwhile.
func (ts *Trails) after(c *site.Request, a directory.Account, chain digest.Digest) (path string, found bool) {
	t, at := ts.find(a, chain)
	if at < 0 {
		return "/desk", false
	}
	l := t.listing
	l.filter.N = query.MaxPage
	for range 2 { // the same page, then the following one
		var err error
		if l.Page, err = ts.lists.List(c.R.Context(), a, l.filter); err != nil {
			break // the list's own page says why
		}
		if l.Lines = t.remaining(l.Lines, at); len(l.Lines) > 0 {
			ts.advance(a, t, at, l)
			return rowPath(l.Lines[0].Row), true
		}
		if l.filter.From = l.Next; l.Next == "" {
			break
		}
	}
	return t.at.firstPage().path(), false
}

// remaining drops the lines up to a place of the trail. Those that were shown keep their order, before all others.
func (t trail) remaining(lines []query.Line, at int) []query.Line {
	lines = slices.DeleteFunc(lines, func(l query.Line) bool { return slices.Contains(t.chains[:at+1], l.Chain) })
	place := func(l query.Line) int { return cmp.Or(slices.Index(t.chains, l.Chain)+1, len(t.chains)+1) }
	sorting.SortStableFunc(lines, func(a, b query.Line) int { return place(a) - place(b) })
	return lines
}

// advance remembers what remains of a list behind what was passed, so that nothing comes twice.
func (ts *Trails) advance(a directory.Account, t trail, at int, rest listing) {
	var passed []query.Line
	for _, chain := range t.chains[max(0, at-2*query.MaxPage) : at+1] {
		passed = append(passed, query.Line{Chain: chain})
	}
	rest.Lines = append(passed, rest.Lines...)
	ts.remember(a, rest)
}

func (ts *Trails) next(c *site.Request, a directory.Account) error {
	chain, err := c.PathDigest("chain")
	if err != nil {
		return err
	}
	path, _ := ts.after(c, a, chain)
	return c.Redirect(path)
}

// SeeDone leads from an act to its dossier, or to the next of its list where that is asked for.
func (ts *Trails) SeeDone(c *site.Request, a directory.Account, v query.Dossier, done string) error {
	if !goesOnward(c) {
		return c.RedirectDone(DossierPath(v), done)
	}
	path, found := ts.after(c, a, v.Chain)
	if found {
		ts.swapLeft(a, ui.Link{URL: c.DeskURL(v.Chain), Label: cmp.Or(v.Code, v.Alias)})
	}
	return c.RedirectDone(path, done)
}

// goesOnward tells whether a form was sent by its button for the next dossier.
func goesOnward(c *site.Request) bool { return c.HasParam("onward") }
