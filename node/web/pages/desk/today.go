package desk

import (
	"slices"

	"motcua/directory"
	"motcua/node/base/sorting"
	"motcua/node/casework/query"
	"motcua/node/store/ledger"
	"motcua/node/web/present"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// shownNews bounds the news of the first page, so that they do not push the work off the screen.
const shownNews = 4

func (h *listPages) today(c *site.Request, a directory.Account) error {
	v, err := h.lists.Today(c.R.Context(), a)
	if err != nil {
		return err
	}
	out := Today{Lists: h.worklists(c, a, v)}
	if n := v.Parcels + len(v.Untold); n > 0 {
		out.Attention = append(out.Attention, ui.Count{
			Label: c.Lang.T("today.sync"), URL: c.Base() + "/desk/outbox", N: n, Alarm: len(v.Untold) > 0 || v.Alarming,
		})
	}
	if out.Absences, err = h.team.standing(c, a); err != nil {
		return err
	}
	if err := h.slots.Today.Fill(c, StaffSlot[Today]{a, &out}); err != nil {
		return err
	}
	if err := h.closing(c, &out); err != nil {
		return err
	}
	return c.Show(out)
}

// worklists are the first lines of each queue that has any of the reader's, what cannot wait first. No dossier is
// shown twice.
func (h *listPages) worklists(c *site.Request, a directory.Account, v query.Today) (out []Worklist) {
	h.trails.presence.Leave(a.ID)
	groups := append([]query.Group{{Count: v.Tally.News, Lines: v.News[:min(shownNews, len(v.News))]}}, v.Groups...)
	rank := func(g query.Group) int {
		urgent := len(g.Lines) > 0 && pressing(present.TimeLeft(c, g.Lines[0].Summary))
		work := g.Bucket.AsksForWork()
		return slices.Index([]bool{work && urgent, work || g.Bucket == "", g.Bucket == ledger.BucketReturn, true}, true)
	}
	sorting.SortStableFunc(groups, func(a, b query.Group) int { return rank(a) - rank(b) })
	shown := slices.Clone(v.InTurn.Lines)
	if len(shown) > 0 {
		out = append(out, Worklist{
			Title: c.Lang.T("work.in_turn"), Table: NewWorkTable(c.Lang, rowsToProceed(c, shown)),
			More: ui.Link{URL: ownList("todo").url(c), Label: c.Lang.T("list.mine")},
		})
	}
	for _, g := range groups {
		lines := slices.DeleteFunc(g.Lines, func(l query.Line) bool { return lineIndex(shown, l.Chain) >= 0 })
		if shown = append(shown, lines...); len(lines) == 0 {
			continue
		}
		q := queueOf(g.Bucket)
		at := ownList(q.name)
		h.trails.remember(a, listing{Lines: lines, at: at, filter: q.Filter})
		out = append(out, Worklist{
			Title: c.Lang.T(q.label), Table: NewWorkTable(c.Lang, rowsToProceed(c, lines)),
			More: ui.Link{URL: at.url(c), Label: c.Lang.N("today.all", g.Count)},
		})
	}
	return out
}

// closing says on the desk's first page that the office closes.
func (h *listPages) closing(c *site.Request, out *Today) error {
	v, closes, err := h.giver.Closure()
	if err != nil || !closes {
		return err
	}
	out.Closing = c.Lang.T("handover.notice", c.Lang.Day(v.Closed), c.Lang.Number(int64(v.Left)))
	out.HandOver = c.Base() + "/desk/hand-over"
	return nil
}
