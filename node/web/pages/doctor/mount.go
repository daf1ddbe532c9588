// Package doctor shows an office's admin and head what the doctor finds wrong with their server.
package doctor

import (
	"slices"
	"strings"

	"motcua/directory"
	"motcua/directory/health"
	"motcua/node/account"
	"motcua/node/base/i18n"
	"motcua/node/web/pages/desk"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

const path = "/desk/server"

// judged is what a [site.Line] may also report.
type judged interface {
	Findings() ([]health.Finding, bool)
}

type pages struct {
	line   site.Line
	rights *account.Rights
}

// Mount mounts the page, and its lines on the first page.
func Mount(h *site.Host, atDesk *desk.Feature) {
	p := &pages{line: h.Line, rights: &h.Office.Rights}
	h.Desk("GET "+path, p.show)
	h.Menu.Add(site.Entry{
		Group: site.MenuSystem, Rank: 25, Label: "machine.title", Path: path, Icon: "disk",
		About: "machine.about", For: p.rights.Leads,
	})
	atDesk.Slots.Today.Add(p.addLines)
}

// cards has one card for each finding of a grade, except those with some English names. Known is false before the
// server was judged.
func (p *pages) cards(c *site.Request, grade health.Grade, except ...string) (cards []ui.Card, known bool) {
	var all []health.Finding
	if node, ok := p.line.(judged); ok {
		all, known = node.Findings()
	}

	lang := string(c.Lang)
	for _, f := range all {
		if f.Grade != grade || slices.Contains(except, f.Name.EN) {
			continue
		}
		card := ui.Card{Title: i18n.Upper(f.Name.In(lang)), Lines: []string{i18n.Upper(f.Words.In(lang))}}
		if remedy := f.Do.In(lang); remedy != "" {
			card.Advice = c.Lang.T("machine.remedy", remedy)
		}
		cards = append(cards, card)
	}
	return cards, known
}

// addLines names the errors in one line, and the warnings in another, so that the work stays on the screen. The
// warnings are technical, and only for admins.
func (p *pages) addLines(c *site.Request, s desk.StaffSlot[desk.Today]) error {
	if !p.rights.Leads(s.Actor) {
		return nil
	}

	add := func(lines *[]ui.Link, grade health.Grade, key string) {
		cards, _ := p.cards(c, grade, "connection") // every page says that it is offline
		var names []string
		for _, card := range cards {
			names = append(names, card.Title)
		}
		if grade == health.Wrong && len(cards) == 1 { // there is room to say what it is
			names[0] += ". " + cards[0].Lines[0]
		}
		if len(names) > 0 {
			label := c.Lang.T(key, strings.Join(slices.Compact(names), "; "))
			*lines = append(*lines, ui.Link{Label: label, URL: c.Base() + path})
		}
	}
	add(&s.Page.Failures, health.Wrong, "machine.has_errors")
	if slices.Contains(p.rights.Roles(s.Actor), directory.Admin) {
		add(&s.Page.Troubles, health.Doubt, "machine.has_warnings")
	}
	return nil
}

func (p *pages) show(c *site.Request, a directory.Account) error {
	if !p.rights.Leads(a) {
		return directory.Errorf("server status", directory.Denied, "it is for the office's signatories and admins")
	}

	wrong, known := p.cards(c, health.Wrong)
	warnings, _ := p.cards(c, health.Doubt)
	accepted, _ := p.cards(c, health.Fine)
	page := ui.Cards{Heading: c.Lang.T("machine.title"), Sections: []ui.CardSection{
		{Title: c.Lang.T("machine.errors"), Cards: wrong},
		{Title: c.Lang.T("machine.warnings"), Cards: warnings},
		{Title: c.Lang.T("machine.accepted"), Cards: accepted},
	}}

	switch {
	case !known:
		page.Lead = c.Lang.T("machine.unknown")
	case len(wrong)+len(warnings) == 0:
		page.Lead = c.Lang.T("machine.well")
	default:
		page.Lead = c.Lang.T("machine.tell")
	}
	return c.Show(page)
}
