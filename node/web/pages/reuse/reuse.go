package reuse

import (
	"cmp"
	"context"
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"sync"
	"time"

	"motcua/node/casework/customer"
	"motcua/node/casework/reuse"
	"motcua/node/dossier"
	"motcua/node/store/env"
	"motcua/node/web/present"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// recentFinds spare the pages of a draft from asking other offices each time. What is used is asked for anew.
type recentFinds struct {
	mu  sync.Mutex
	all []recentFind
}

type recentFind struct {
	key   string
	at    time.Time
	found reuse.Found
}

const (
	maxRecentFinds = 100
	findLife       = 5 * time.Minute
)

func (r *recentFinds) Get(key string, now time.Time, find func() reuse.Found) reuse.Found {
	r.mu.Lock()
	all := r.all
	r.mu.Unlock()
	for _, f := range all {
		if f.key == key && now.Sub(f.at) < findLife {
			return f.found
		}
	}
	found := find()
	r.mu.Lock()
	defer r.mu.Unlock()
	r.all = append(r.all[max(0, len(r.all)-maxRecentFinds):], recentFind{key, now, found})
	return found
}

// found is what the offices held a moment ago of who writes a draft.
func (h *WhomPages) found(c *site.Request, who env.Citizen, draft string) reuse.Found {
	key := fmt.Sprint(draft, reuse.ClaimOf(who))
	if who.ID.IsGuest() {
		return reuse.Found{}
	}
	ctx, now := c.R.Context(), c.Now()
	if c.R.Method == http.MethodPost { // the page is shown again; no act goes by this offer
		ctx = env.WithPatience(ctx, env.PortalGlance)
	}
	ask := func(ctx context.Context) (reuse.Found, error) {
		return h.Recent.Get(key, now, func() reuse.Found { return h.find(ctx, reuse.ClaimOf(who)) }), nil
	}
	found, _, err := env.Glance(ctx, h.reach, "reuse "+key, ask)
	found.Partial = found.Partial || err != nil
	return found
}

// findNow asks the offices. Somebody without an account is offered nothing.
func (h *WhomPages) findNow(c *site.Request, who env.Citizen) reuse.Found {
	if who.ID.IsGuest() {
		return reuse.Found{}
	}
	return h.find(env.WithPatience(c.R.Context(), 0), reuse.ClaimOf(who))
}

// reuse lists what is on offer for a draft, and takes what the citizen agrees to.
func (h *WhomPages) reuse(c *site.Request, who env.Citizen) error {
	v, err := site.PostedForm(c)
	if err != nil {
		return err
	}
	d, _, err := h.open(c, who)
	if err != nil {
		return err
	}
	found := h.findNow(c, who)
	if v == nil {
		return h.showOffer(c, who, found, nil)
	}
	picked, gone := PickedOf(h.drafts.Offer(who, d, found), v)
	failed, err := h.drafts.Use(c.R.Context(), who, d, picked)
	switch {
	case err != nil:
		return err
	case len(failed) > 0 || gone && found.Partial:
		return h.showOffer(c, who, found, ui.FaultAt(c.Lang, "", "reuse.failed"))
	case len(picked) == 0:
		return c.Redirect("/drafts/" + d.ID)
	}
	return c.RedirectDone("/drafts/"+d.ID, "reused")
}

// PickedOf returns the items that are ticked. Gone tells that another tick is of nothing on offer.
func PickedOf(offer reuse.Offer, v url.Values) (picked reuse.Offer, gone bool) {
	picked = slices.DeleteFunc(slices.Clone(offer), func(it reuse.Item) bool { return v.Get(it.ID) == "" })
	ticks := 0
	for name := range v {
		ticks += present.OneIf(reuse.IsItem(name) && v.Get(name) != "")
	}
	return picked, ticks > len(picked)
}

func (h *WhomPages) showOffer(c *site.Request, who env.Citizen, found reuse.Found, faults []ui.Problem) error {
	d, head, err := h.open(c, who)
	if err != nil {
		return err
	}
	out := ui.Ask{
		Heading: c.Lang.T("reuse.title"), Text: c.Lang.T("reuse.lead", head.Office), Button: c.Lang.T("reuse.agree"),
		Back: c.Base() + "/drafts/" + d.ID, Help: c.Lang.T("reuse.help"),
	}
	section := ""
	for _, it := range h.drafts.Offer(who, d, found) {
		f := h.ItemField(c, it)
		if it.Proposed && faults == nil {
			f.Value = "true"
		}
		if title := cmp.Or(c.In(it.For.Name), c.Lang.T("reuse.answers")); title != section {
			f.Section, section = title, title
		}
		out.Fields = append(out.Fields, f)
	}
	if len(out.Fields) == 0 {
		out.Text, out.Button, out.Help = c.Lang.T("reuse.none"), c.Lang.T("continue"), ""
	}
	if found.Partial {
		out.Warning = c.Lang.T("reuse.partial")
	}
	if who.Agent == nil && !who.Proved() {
		out.Help += " " + c.Lang.T("reuse.unproved")
	}
	return c.AskForm(out, faults)
}

// ItemField is the tick of something on offer.
func (h *WhomPages) ItemField(c *site.Request, it reuse.Item) ui.Field {
	var parts []string
	for _, q := range it.Fields {
		if label := c.In(cmp.Or(q.Within, q.Label)); !slices.Contains(parts, label) {
			parts = append(parts, label)
		}
	}
	for _, f := range it.Paper.Files {
		parts = append(parts, f.Name)
	}
	label := cmp.Or(c.In(it.Paper.Title), c.In(it.Topic), c.Lang.T("reuse.whole_form"))
	origin := dossier.Reused{Code: it.From.Code, Office: string(it.From.Office), Result: it.Paper.Result}
	return ui.Field{
		Name: it.ID, Kind: ui.CheckField,
		Label: label + ", " + c.Lang.Date(env.Millis(cmp.Or(it.Paper.At, it.From.At))),
		Hint: " " + strings.Join(parts, "; ") + ". " + present.OriginWords(c, origin) +
			" (" + h.procedureName(c, it.From) + "; " + it.From.Subject.Name + ")",
	}
}

func (h *WhomPages) procedureName(c *site.Request, d reuse.Past) string {
	p, _ := h.procedure(d.Procedure, d.ProcVersion)
	return cmp.Or(c.Short(p), d.Procedure)
}

// held lists what the offices hold of a citizen, and of those for whom the citizen has filed.
func (h *WhomPages) held(c *site.Request, who env.Citizen) error {
	found := h.findNow(c, who)
	out := ui.Cards{Heading: c.Lang.T("reuse.mine"), Lead: c.Lang.T("reuse.mine_lead"), Back: c.Base() + "/dossiers"}
	if found.Partial {
		out.Warnings = append(out.Warnings, c.Lang.T("reuse.partial"))
	}
	if !who.Proved() {
		out.Warnings = append(out.Warnings, c.Lang.T("reuse.unproved"))
		out.Buttons = []ui.Link{c.Link("/account/identity", "reuse.prove")}
	}
	out.Sections = []ui.CardSection{{Title: who.Name, Empty: c.Lang.T("reuse.mine_none")}}
	found.Dossiers, out.Pages = site.Paged(c, "/papers", "page", found.Dossiers)
	for _, d := range found.Dossiers {
		i := slices.IndexFunc(out.Sections, func(s ui.CardSection) bool {
			return customer.SameName(s.Title, d.Subject.Name)
		})
		if i < 0 {
			i, out.Sections = len(out.Sections), append(out.Sections, ui.CardSection{Title: d.Subject.Name})
		}
		out.Sections[i].Cards = append(out.Sections[i].Cards, h.heldCard(c, d))
	}
	return c.Show(out)
}

func (h *WhomPages) heldCard(c *site.Request, d reuse.Past) ui.Card {
	card := ui.Card{
		Title: h.procedureName(c, d), Code: d.Code, Links: copyLinks(c, d),
		Advice: c.Lookup.OfficeName(c, d.Office) + ", " + c.Lang.Date(env.Millis(d.At)),
	}
	if d.Subject.Account != "" {
		card.URL = c.Base() + "/dossiers/" + d.Code
	}
	if d.Filer != "" {
		card.Advice += ". " + c.Lang.T("counter.filer") + ": " + d.Filer
	}
	for _, p := range d.Papers {
		card.Lines = append(card.Lines, c.In(p.Title))
	}
	return card
}
