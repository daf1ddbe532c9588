package oversight

import (
	"cmp"
	"slices"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/casework/attribution"
	"motcua/node/casework/query"
	"motcua/node/casework/team"
	"motcua/node/dossier/action"
	"motcua/node/dossier/indicator"
	"motcua/node/dossier/overview"
	"motcua/node/dossier/status"
	"motcua/node/oversight/escalation"
	"motcua/node/oversight/escalation/stall"
	"motcua/node/oversight/statistics"
	"motcua/node/result/outgoing"
	"motcua/node/store"
	"motcua/node/store/ledger"
	"motcua/node/web/pages/desk"
	"motcua/node/web/present"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// matter needs the head: it is overdue, or was raised, or both.
type matter struct {
	query.Line
	raised *escalation.Raised
}

// matters returns all that is overdue, the longest first, and behind it what else was raised to the head.
func (h *leadPages) matters(c *site.Request, a directory.Account) (out []matter, late int, err error) {
	whole := overdue
	whole.Whole = true
	page, err := h.lists.List(c.R.Context(), a, whole)
	raised, errRaised := h.raised.watch.To(a)
	listed := map[digest.Digest]bool{}
	for _, l := range page.Lines {
		out, listed[l.Chain] = append(out, matter{Line: l}), true
	}

	for _, x := range raised {
		if !listed[x.Row.Chain] {
			out, listed[x.Row.Chain] = append(out, matter{h.lists.Line(*x.Row), &x}), true
		}
	}
	return out, page.Total, cmp.Or(err, errRaised)
}

// firstMatters is how many the head's page shows: with them, the charts begin on an office's screen.
const firstMatters = 3

// addMatters adds the first figure, and what needs a decision.
func (h *leadPages) addMatters(c *site.Request, a directory.Account, out *Lead) error {
	all, late, err := h.matters(c, a)
	below, errBelow := h.raised.watch.FromBelow(a)
	if err = cmp.Or(err, errBelow); err != nil {
		return err
	}
	g := ui.Gauge{
		Label: c.Lang.T("lead.overdue_today"), Figure: number(c.Lang, late), URL: officeListURL(c, "overdue"),
		Against: c.Lang.T("lead.overdue_goal"), Alarm: late > 0,
	}
	if late > 0 {
		g.Note = c.Lang.T("lead.longest", i18n.Lower(present.TimeLeft(c, all[0].Summary).Label))
	}

	others, err := h.overdueForOthers(all)
	if err != nil {
		return err
	}
	if others > 0 {
		g.Note, g.Alarm = c.Lang.N("lead.for_others", others), late > others
	}

	out.Gauges = append(out.Gauges, g)
	if len(all) > firstMatters {
		out.More = append(out.More, ui.Link{URL: c.Base() + "/desk/lead/decide", Label: c.Lang.N("lead.all", len(all))})
	}
	if len(below) > 0 {
		out.More = append(out.More, ui.Link{URL: c.Base() + "/desk/raised#below", Label: c.Lang.N("lead.below", len(below))})
	}
	out.Matters, err = h.inWords(c, a, all[:min(len(all), firstMatters)])
	h.addApology(c, a, all, out)
	return err
}

// addApology leads to the apology for the first of the shown matters that needs one, and has another remedy.
func (h *leadPages) addApology(c *site.Request, a directory.Account, all []matter, out *Lead) {
	for i, shown := range out.Matters {
		m := all[i]
		at := c.DeskURL(m.Chain) + "/" + action.Of(action.Extended).Name
		if !m.Overdue || !ledger.Bucket(m.Row.Bucket).HasDue() || shown.Act.URL == at {
			continue
		}

		p, _ := h.figures.Catalogue.Procedure(m.Row.Procedure, m.Row.ProcVersion)
		if h.figures.IsHead(a.In(p.Field)) && desk.Apologises(h.figures.Ledger, m.Chain) {
			out.More = append(out.More, ui.Link{URL: at, Label: c.Lang.T("lead.apologise_to", shown.Who.Label)})
			return
		}
	}
}

// overdueForOthers counts the overdue dossiers that another office answers for.
func (h *leadPages) overdueForOthers(all []matter) (n int, err error) {
	err = h.figures.Ledger.Store.View(func(t *store.Tx) error {
		for _, m := range all {
			e, err := attribution.Of(t, m.Chain)
			if err != nil {
				return err
			}
			if m.Overdue && e.Office != "" && e.Office != h.figures.Ledger.Code {
				n++
			}
		}
		return nil
	})
	return n, err
}

// decide lists all that needs a decision.
func (h *leadPages) decide(c *site.Request, a directory.Account, _ statistics.Query) error {
	all, _, err := h.matters(c, a)
	if err != nil {
		return err
	}
	var out Matters
	all, out.Pages = site.Paged(c, "/desk/lead/decide", "page", all)
	if out.Rows, err = h.inWords(c, a, all); err != nil {
		return err
	}
	return c.Show(out)
}

func (h *leadPages) inWords(c *site.Request, a directory.Account, all []matter) (out []Matter, err error) {
	roster, err := h.team.Roster()
	if err != nil {
		return nil, err
	}
	for _, m := range all {
		out = append(out, h.matterOf(c, a, roster, m))
	}
	return out, nil
}

func (h *leadPages) matterOf(c *site.Request, a directory.Account, roster *team.Roster, m matter) Matter {
	out := Matter{
		Who: ui.Link{URL: c.DeskURL(m.Chain), Label: cmp.Or(m.Applicant, m.Code)}, Procedure: c.In(m.Procedure),
		Left: present.TimeLeft(c, m.Summary),
	}
	if r := m.raised; r != nil && r.Stall.Kind == stall.Unheeded {
		at := raisedURL(c, *r)
		return Matter{
			Who: ui.Link{URL: at, Label: raisedName(c, r.Case)}, Cause: ui.Link{Label: h.raised.what(c, r.Case)},
			Act: link(c.Lang, "lead.act_answer", at),
		}
	} else if r != nil && r.Stall.Kind == stall.Unaccepted {
		out.Who.URL, out.Act = raisedURL(c, *r), assignLink(c, roster, &m.Row)
		out.Cause.Label = c.Lang.T("lead.unaccepted", c.Lang.Time(time.UnixMilli(r.Stall.Since)), holding(c, roster, &m.Row))
		return out
	}
	out.Act = link(c.Lang, "why.open", out.Who.URL) // unless a remedy is known
	x, err := h.figures.CourseOf(m.Chain)
	if err != nil || len(x.Legs) == 0 {
		c.Log.Error("where a dossier stands is not known", "chain", m.Chain.Short(), "err", err)
		out.Cause.Label = c.Lang.T("lead.unread")
		return out
	}
	if m.Summary.Turn == status.Signatory {
		out.Cause = ui.Link{URL: whyURL(c, m.Chain), Label: c.Lang.T("lead.by_signing") + "."}
		return out
	}

	out.Cause, out.Act = ui.Link{URL: whyURL(c, m.Chain), Label: h.standing(c, roster, x)}, h.remedy(c, a, roster, x)
	if r := m.raised; r != nil && r.Stall.Kind != stall.Unfinished && r.Stall.Kind != stall.Unsent &&
		r.Stall.Kind != stall.Unreceived { // it was raised for whom it waits for, whatever the office does meanwhile
		out.Cause.Label = h.raised.what(c, r.Case)
		out.Act = link(c.Lang, "lead.act_look", out.Cause.URL)
	}
	return out
}

// standing says where a chain in progress is and for how long. If it has lost most time elsewhere, it says that too.
func (h *leadPages) standing(c *site.Request, roster *team.Roster, x statistics.Course) string {
	now := x.Legs[len(x.Legs)-1]
	for _, l := range x.Legs[:len(x.Legs)-1] { // a pause or an outage may have come between
		if l.Keeper == now.Keeper && l.Step == now.Step && l.Counts == now.Counts {
			now.Time += l.Time
		}
	}
	words := h.place(c, x, now)
	if now.Time >= time.Minute {
		words += " " + c.Lang.T("lead.for", roughly(c.Lang, now.Time))
	}
	if now.Allowed > 0 && now.Time > now.Allowed {
		words += " " + c.Lang.T("lead.allowed", roughly(c.Lang, now.Allowed))
	}
	if now.Party == indicator.Here {
		words += "; " + holding(c, roster, &x.Row)
	}
	if l, known := indicator.Cause(x.Legs); known && x.Late && (l.Keeper != now.Keeper || l.Step != now.Step) {
		return words + ". " + c.Lang.T("lead.before", i18n.Lower(h.place(c, x, l)), roughly(c.Lang, l.Time))
	}
	return words + "."
}

// place says where a chain is in a leg.
func (h *leadPages) place(c *site.Request, x statistics.Course, l indicator.Leg) string {
	switch {
	case l.Party == indicator.Earlier:
		return c.Lang.T("lead.at_earlier")
	case l.Party == indicator.Another, l.Party == indicator.Outside:
		return c.Lang.T("lead.at_other", h.why.keeper(c, l.Keeper))
	case l.Party == indicator.Applicant:
		return c.Lang.T("why.stage.applicant")
	case l.Party != indicator.Here:
		return h.why.keeper(c, l.Keeper)
	case l.Step != "":
		return c.Lang.T("lead.at_step", c.In(overview.StepName(x.Procedure, l.Step)))
	case x.Row.Bucket == string(ledger.BucketArrived):
		return c.Lang.T("lead.at_door")
	case x.Item.Asked:
		return c.Lang.T("lead.at_request")
	}
	return c.Lang.T("lead.at_between")
}

// holding says who has to act on a row.
func holding(c *site.Request, roster *team.Roster, r *store.Row) string {
	holder, assigned := roster.Holder(r), roster.Member(r.Handling.Officer)
	absence, planned := roster.AbsenceOf(r.Handling.Officer)
	away := assigned != nil && planned && absence.Days.Contains(c.Date())
	switch {
	case outgoing.Waits(*r):
		return c.Lang.T("lead.held_signing")
	case away && holder == nil:
		return c.Lang.T("lead.held_away", assigned.Name)
	case away:
		return c.Lang.T("lead.held_deputy", holder.Name, assigned.Name)
	case holder == nil:
		return c.Lang.T("lead.held_nobody")
	}
	return c.Lang.T("lead.held", holder.Name)
}

// remedy is what the head can do about a chain in progress.
func (h *leadPages) remedy(c *site.Request, a directory.Account, roster *team.Roster, x statistics.Course) ui.Link {
	now, at := x.Legs[len(x.Legs)-1], c.DeskURL(x.Row.Chain)
	decides := h.rights.WorksOn(a, x.Row) && slices.ContainsFunc(x.Procedure.Route, func(s directory.Step) bool {
		return s.ID == now.Step && s.Kind == directory.StepDecide
	})
	mayExtend := x.Late && now.Counts && h.figures.IsHead(a.In(x.Procedure.Field)) &&
		desk.Apologises(h.figures.Ledger, x.Row.Chain)
	switch here := now.Party == indicator.Here; {
	case here && decides && outgoing.Waits(x.Row):
		return link(c.Lang, "lead.act_sign", at+"/review")
	case here && roster.Reviews(a.ID, &x.Row):
		return link(c.Lang, "proposal.head_review", at+"/review")
	case here && decides && (roster.Holder(&x.Row) == nil || roster.Holds(a.ID, &x.Row)):
		return link(c.Lang, "lead.act_decide", at)
	case here:
		return assignLink(c, roster, &x.Row)
	case mayExtend:
		return link(c.Lang, "lead.act_extend", at+"/"+action.Of(action.Extended).Name)
	case now.Party == indicator.Another:
		return link(c.Lang, "urge.do", urgeURL(c, ledger.LineCode(x.Row), ""))
	}
	return link(c.Lang, "lead.act_look", whyURL(c, x.Row.Chain))
}

func assignLink(c *site.Request, roster *team.Roster, r *store.Row) ui.Link {
	out := c.Link("/desk/work/"+r.Chain.String()+"/assign", "lead.act_assign")
	if roster.Holder(r) != nil {
		out.Label = c.Lang.T("lead.act_reassign")
	}
	return out
}
