package reuse

import (
	"cmp"
	"slices"
	"strings"

	"motcua/node/casework/reuse"
	"motcua/node/dossier"
	"motcua/node/dossier/form"
	"motcua/node/dossier/overview"
	"motcua/node/store/env"
	"motcua/node/web/pages/portal"
	"motcua/node/web/present"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// fillForm fills a form with what the account knows, and with what its earlier dossiers say of the same people.
// Nothing is saved until the citizen sends the page.
func (h *WhomPages) fillForm(c *site.Request, s portal.DraftSlot[portal.BlankForm]) error {
	w, found := &s.Page.Widget, h.found(c, s.Who, s.Draft.ID)
	s.Page.Filled = h.fillIn(s.Who, s.Draft, w.Form, w.Values)
	items := h.drafts.Recall(s.Who, s.Draft, found)
	taken := h.drafts.Finder.Take(c.R.Context(), reuse.ClaimOf(s.Who), items)
	w.Recalled = reuse.Overlay(w.Form, w.Values, taken.Values)

	var origins []string
	for _, it := range items {
		used := slices.ContainsFunc(it.Fields, func(q form.Field) bool { return slices.Contains(w.Recalled, q.ID) })
		if name := h.procedureName(c, it.From) + " (" + it.From.Code + ")"; used && !slices.Contains(origins, name) {
			origins = append(origins, name)
		}
	}
	if len(origins) > 0 {
		s.Page.Filled, s.Page.Origin = true, c.Lang.T("reuse.recalled", strings.Join(origins, "; "))
	}
	s.Page.Head.Offer = slices.ContainsFunc(h.drafts.Offer(s.Who, s.Draft, found), func(it reuse.Item) bool {
		return slices.ContainsFunc(it.Fields, func(q form.Field) bool { return w.Values[q.ID] == "" })
	})
	return nil
}

// maxBeside bounds the papers that are offered in the place of one. The page of the offer has more.
const maxBeside = 2

// offerPapers shows in each empty place of a draft the papers that the offices hold for it.
func (h *WhomPages) offerPapers(c *site.Request, s portal.DraftSlot[portal.Papers]) error {
	s.Page.Held = map[string][]portal.Held{}
	for _, it := range h.drafts.Offer(s.Who, s.Draft, h.found(c, s.Who, s.Draft.ID)) {
		if len(it.Fields) > 0 {
			continue
		}
		if s.Page.Draft.Offer = true; len(s.Page.Held[it.For.ID]) < maxBeside {
			s.Page.Held[it.For.ID] = append(s.Page.Held[it.For.ID], heldPaper(c, it))
		}
	}
	return nil
}

func heldPaper(c *site.Request, it reuse.Item) portal.Held {
	origin := dossier.Reused{Code: it.From.Code, Office: string(it.From.Office), Result: it.Paper.Result}
	out := portal.Held{
		ID: it.ID, Title: c.In(it.Paper.Title) + ", " + c.Lang.Date(env.Millis(cmp.Or(it.Paper.At, it.From.At))),
		Origin: present.OriginWords(c, origin) + " (" + it.From.Subject.Name + ")",
	}
	if it.From.Subject.Account != "" && !it.Paper.Certified() {
		out.File = ui.Download{URL: c.Base() + "/dossiers/" + it.From.Code + "/files/" + it.Paper.Files[0].Blob.String()}
	}
	return out
}

// usePaper puts the paper into the draft whose button the citizen has pressed.
func (h *WhomPages) usePaper(c *site.Request, s *portal.UseSlot) error {
	picked := slices.DeleteFunc(h.drafts.Offer(s.Who, s.Draft, h.findNow(c, s.Who)), func(it reuse.Item) bool {
		return it.ID != s.Item
	})
	place := strings.TrimPrefix(s.Item[:max(0, strings.LastIndexByte(s.Item, '-'))], reuse.PaperItem)
	if slices.ContainsFunc(s.Draft.Papers, func(f overview.File) bool { return f.Requirement == place }) {
		return nil // the form came twice, or with a file for the same place
	}
	failed, err := h.drafts.Use(c.R.Context(), s.Who, s.Draft, picked)
	s.Faults = site.FaultIf(len(picked) == 0 || len(failed) > 0, place, c.Lang.T("reuse.not_taken"))
	return err
}
