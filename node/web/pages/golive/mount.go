// Package golive is the admin's list of what is left before an office goes live, with the pages of the office's
// details and last numbers. Nothing on the list is ticked by hand: each line is computed from what the office has.
//
// It also asks any officer about the last numbers, when the node cannot know whether its data are current.
package golive

import (
	"time"

	"motcua/directory"
	"motcua/node/web/pages/payment"
	"motcua/node/web/pages/result"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

const path = "/desk/go-live"

// remindFor is for how long after the node's enrolment the admin's first page counts what is left.
const remindFor = 30 * 24 * time.Hour

// Mount mounts the page, and its line on the first page.
func Mount(h *site.Host, fees *payment.Feature) {
	o := h.Office
	p := &checklistPages{
		details: mountDetails(h, fees), edition: h.Edition,
		offices: h.Offices, rights: &o.Rights, staff: &o.Staff, books: o.Certification, outgoing: o.Results.Outgoing,
		keys: &o.Signing, store: o.Store, openFees: fees.OpenFees, inCharge: o.Drafts.InCharge, finder: h.Finder,
		auditor: &o.Auditor, reporter: &o.Reporter, press: &o.Press, till: &o.Till,
	}
	h.Desk("GET "+path, p.show)
	h.Menu.Add(site.Entry{
		Group: site.MenuOffice, Rank: 5, Label: "golive.title", Path: path, Icon: "check",
		About: "golive.about", For: o.Rights.IsAdmin,
	})
	h.Menu.Attend(90, p.remind)

	h.Desk("GET POST "+numbersPath, p.numbers)
	h.Desk("GET POST "+result.OutgoingPath+"/last", p.numbers)
	h.Menu.Add(site.Entry{
		Group: site.MenuOffice, Rank: 32, Label: "golive.last_numbers", Path: numbersPath, Icon: "book",
		About: "golive.numbers_about", For: p.outgoing.MaySetLast,
	})

	h.Desk("GET POST "+questionPath, p.question)
	h.DetourSlot.Add(p.leadToQuestion)
	h.FrameSlot.Add(p.remindOfQuestion)
	h.Menu.Add(site.Entry{
		Group: site.MenuOffice, Rank: 33, Label: "numbers.title", Path: questionPath, Icon: "check",
		About: "numbers.about",
	})
}

func (p *checklistPages) show(c *site.Request, a directory.Account) error {
	if err := p.rights.RequireAdmin("go-live checklist", a); err != nil {
		return err
	}
	left, optional, done, err := p.check(c)
	if err != nil {
		return err
	}
	return c.Show(ui.Cards{
		Heading: c.Lang.T("golive.title"), Lead: c.Lang.T("golive.lead"),
		Sections: []ui.CardSection{
			{Title: c.Lang.T("golive.left"), Empty: c.Lang.T("golive.none_left"), Cards: left},
			{Title: c.Lang.T("golive.optional"), Cards: optional},
			{Title: c.Lang.T("golive.done"), Cards: done},
		},
	})
}

func (p *checklistPages) remind(c *site.Request, a directory.Account) ([]ui.Count, error) {
	node, _ := p.offices.Node(c.Here)
	if !p.rights.IsAdmin(a) || c.Now().Sub(time.Unix(node.Enrolled, 0)) > remindFor {
		return nil, nil
	}
	left, _, _, err := p.check(c)
	return []ui.Count{c.Counted(path, "golive.title", len(left))}, err
}
