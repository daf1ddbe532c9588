package web

import (
	"cmp"
	"fmt"
	"net/url"
	"slices"
	"strings"
	"sync"
	"time"

	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/page"
	"motcua/node/persons"
	"motcua/node/premises"
	"motcua/node/reuse"
	"motcua/node/view"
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

func (r *recentFinds) get(key string, now time.Time, find func() reuse.Found) reuse.Found {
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
func (h *whomPages) found(c *call, who premises.Citizen, draft string) reuse.Found {
	key := fmt.Sprint(draft, reuse.ClaimOf(who))
	return h.recent.get(key, c.now(), func() reuse.Found { return h.findNow(c, who) })
}

// findNow asks the offices. Somebody without an account is offered nothing.
func (h *whomPages) findNow(c *call, who premises.Citizen) reuse.Found {
	if who.ID.IsGuest() {
		return reuse.Found{}
	}
	return h.find(c.r.Context(), reuse.ClaimOf(who))
}

// offered tells whether the offices hold papers, and answers, that a draft lacks.
func (h *whomPages) offered(c *call, who premises.Citizen, d view.Draft) (papers, answers bool) {
	for _, it := range h.drafts.Offer(who, d, h.found(c, who, d.ID)) {
		papers, answers = papers || len(it.Fields) == 0, answers || len(it.Fields) > 0
	}
	return papers, answers
}

// reuse lists what is on offer for a draft, and takes what the citizen agrees to.
func (h *whomPages) reuse(c *call, who premises.Citizen) error {
	v, err := postedForm(c)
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
	picked, gone := pickedOf(h.drafts.Offer(who, d, found), v)
	failed, err := h.drafts.Use(c.r.Context(), who, d, picked)
	switch {
	case err != nil:
		return err
	case len(failed) > 0 || gone && found.Partial:
		return h.showOffer(c, who, found, []page.Problem{{Text: c.l.T("reuse.failed")}})
	case len(picked) == 0:
		return c.see("/drafts/" + d.ID)
	}
	return c.seeDone("/drafts/"+d.ID, "reused")
}

// pickedOf returns the items that are ticked. Gone tells that another tick is of nothing on offer.
func pickedOf(offer reuse.Offer, v url.Values) (picked reuse.Offer, gone bool) {
	picked = slices.DeleteFunc(slices.Clone(offer), func(it reuse.Item) bool { return v.Get(it.ID) == "" })
	ticks := 0
	for name := range v {
		ticks += rank(reuse.IsItem(name) && v.Get(name) != "")
	}
	return picked, ticks > len(picked)
}

func (h *whomPages) showOffer(c *call, who premises.Citizen, found reuse.Found, faults []page.Problem) error {
	d, head, err := h.open(c, who)
	if err != nil {
		return err
	}
	out := page.Ask{
		Heading: c.l.T("reuse.title"), Text: c.l.T("reuse.lead", head.Office), Button: c.l.T("reuse.agree"),
		Back: c.base() + "/drafts/" + d.ID, Help: c.l.T("reuse.help"),
	}
	section := ""
	for _, it := range h.drafts.Offer(who, d, found) {
		f := h.itemField(c, it)
		if it.Proposed && faults == nil {
			f.Value = "true"
		}
		if title := cmp.Or(c.in(it.For.Name), c.l.T("reuse.answers")); title != section {
			f.Section, section = title, title
		}
		out.Fields = append(out.Fields, f)
	}
	if len(out.Fields) == 0 {
		out.Text, out.Button, out.Help = c.l.T("reuse.none"), c.l.T("continue"), ""
	}
	if found.Partial {
		out.Warning = c.l.T("reuse.partial")
	}
	if who.Agent == nil && !who.Proved() {
		out.Help += " " + c.l.T("reuse.unproved")
	}
	return c.askForm(out, faults)
}

// itemField is the tick of something on offer.
func (h *whomPages) itemField(c *call, it reuse.Item) page.Field {
	var parts []string
	for _, q := range it.Fields {
		if label := c.in(cmp.Or(q.Within, q.Label)); !slices.Contains(parts, label) {
			parts = append(parts, label)
		}
	}
	for _, f := range it.Paper.Files {
		parts = append(parts, f.Name)
	}
	label := cmp.Or(c.in(it.Paper.Title), c.in(it.Topic), c.l.T("reuse.whole_form"))
	origin := dossier.Reused{Code: it.From.Code, Office: string(it.From.Office), Result: it.Paper.Result}
	return page.Field{
		Name: it.ID, Kind: page.CheckField,
		Label: label + ", " + c.l.Date(premises.Millis(cmp.Or(it.Paper.At, it.From.At))),
		Hint: " " + strings.Join(parts, "; ") + ". " + originWords(c, origin) +
			" (" + h.procedureName(c, it.From) + "; " + it.From.Subject.Name + ")",
	}
}

func (h *whomPages) procedureName(c *call, d reuse.Past) string {
	p, _ := h.procedure(d.Procedure, d.ProcVersion)
	return cmp.Or(c.in(p.Name), d.Procedure)
}

func originWords(c *call, r dossier.Reused) string {
	office := c.lookup.officeName(c, directory.OfficeCode(r.Office))
	if r.Result {
		return c.l.T("reuse.result_of", r.Code, office)
	}
	return c.l.T("reuse.paper_of", r.Code, office)
}

// held lists what the offices hold of a citizen, and of those for whom the citizen has filed.
func (h *whomPages) held(c *call, who premises.Citizen) error {
	found := h.findNow(c, who)
	out := page.Cards{Heading: c.l.T("reuse.mine"), Lead: c.l.T("reuse.mine_lead"), Back: c.base() + "/dossiers"}
	if found.Partial {
		out.Warnings = append(out.Warnings, c.l.T("reuse.partial"))
	}
	if !who.Proved() {
		out.Warnings = append(out.Warnings, c.l.T("reuse.unproved"))
		out.Buttons = []page.Link{{URL: c.base() + "/account/identity", Label: c.l.T("reuse.prove")}}
	}
	out.Sections = []page.CardSection{{Title: who.Name, Empty: c.l.T("reuse.mine_none")}}
	found.Dossiers, out.Pages = paged(c, "/papers", "page", found.Dossiers)
	for _, d := range found.Dossiers {
		i := slices.IndexFunc(out.Sections, func(s page.CardSection) bool {
			return persons.SameName(s.Title, d.Subject.Name)
		})
		if i < 0 {
			i, out.Sections = len(out.Sections), append(out.Sections, page.CardSection{Title: d.Subject.Name})
		}
		out.Sections[i].Cards = append(out.Sections[i].Cards, h.heldCard(c, d))
	}
	return c.show(out)
}

func (h *whomPages) heldCard(c *call, d reuse.Past) page.Card {
	card := page.Card{
		Title: h.procedureName(c, d), Code: d.Code,
		Advice: h.lookup.officeName(c, d.Office) + ", " + c.l.Date(premises.Millis(d.At)),
	}
	if d.Subject.Account != "" {
		card.URL = c.base() + "/dossiers/" + d.Code
	}
	if d.Filer != "" {
		card.Advice += ". " + c.l.T("counter.filer") + ": " + d.Filer
	}
	for _, p := range d.Papers {
		card.Lines = append(card.Lines, c.in(p.Title))
	}
	return card
}
