// Package oversight is the pages of oversight: figures, the head's board, escalation, and ratings.
//
// To estimate what a faster stage would gain, the overview replays the period's decided dossiers, or 500 of them.
// None stays at that stage longer than the median of its procedure, and the other stages keep their times.
package oversight

import (
	"motcua/directory"
	"motcua/node/oversight/statistics"
	"motcua/node/web/pages/desk"
	"motcua/node/web/pages/national"
	"motcua/node/web/pages/portal"
	"motcua/node/web/site"
)

// Feature is what later features use of oversight.
type Feature struct {
	Raised  *EscalationPages
	Figures *site.Slot[FiguresSlot]
	Lead    *site.Slot[desk.StaffSlot[Lead]]
}

// FiguresSlot is the page of the office's figures, with what it was asked for.
type FiguresSlot struct {
	Page  *Figures
	Actor directory.Account
	Query statistics.Query
}

// Mount mounts the figures, the head's board, escalation and ratings.
func Mount(h *site.Host, atPortal *portal.Feature, atDesk *desk.Feature, nation *national.Feature) *Feature {
	o := h.Office
	raised := &EscalationPages{
		here: o.Env, made: h.Downloads, watch: &o.Watch, lists: &o.Lists, urges: o.Urges,
		dossiers: atDesk.Dossiers,
	}
	why := &whyPages{dossiers: atDesk.Dossiers, raised: raised, figures: &o.Figures}
	h.Desk("GET /desk/raised", raised.list)
	h.Desk("GET "+urgePath, raised.askUrge)
	h.Desk("POST "+urgePath, raised.sendUrge)
	h.Desk("GET /desk/work/{chain}/urge", raised.askUrge)
	h.Desk("POST /desk/work/{chain}/urge", raised.sendUrge)
	h.Desk("GET /desk/time/{chain}", why.show)
	h.Menu.Add(site.Entry{
		Group: site.MenuWork, Rank: 85, Label: "raised.title", Path: "/desk/raised", Icon: "clock",
		About: "about.raised", For: o.Figures.MaySee,
	})
	h.Menu.Attend(40, raised.counts)
	onLead := new(site.Slot[desk.StaffSlot[Lead]])
	mountLead(h, why, nation, onLead)
	onFigures := mountFigures(h, why, nation)
	mountRatings(h)

	atPortal.Slots.Dossier.Add(func(c *site.Request, s portal.DossierSlot) error {
		s.Page.Raised = raised.forApplicant(c, s.Page.Code, s.Dossier.Summary(), s.Dossier.Office, s.Dossier.Holder)
		return nil
	})
	atPortal.Slots.Tracked.Add(func(c *site.Request, s portal.TrackedSlot) error {
		s.Page.Raised = raised.forApplicant(c, s.Track.Code, s.Track.Summary(), s.Track.Office, s.Track.Holder)
		return nil
	})
	atDesk.Slots.Dossier.Add(func(c *site.Request, s desk.DossierSlot[desk.DeskDossier]) error {
		if s.Dossier.Code == "" { // its time has not begun
			return nil
		}
		s.Page.Raised = raised.words(c, o.Watch.Here(s.Dossier.Code))
		s.Page.Time = whyURL(c, s.Dossier.Chain)
		if s.Page.Bar.Late {
			s.Page.WhyLate = why.sentence(c, s.Dossier.Chain, s.Page.Left.Label)
		}
		return nil
	})
	atDesk.Slots.Dossier.Add(raised.urgesOnDossier)
	atDesk.Slots.Today.Add(raised.urgesToday)
	return &Feature{raised, onFigures, onLead}
}

func mountLead(h *site.Host, why *whyPages, nation *national.Feature, slot *site.Slot[desk.StaffSlot[Lead]]) {
	o := h.Office
	p := &leadPages{
		why: why, raised: why.raised, figures: &o.Figures, team: &o.Team, lists: &o.Lists,
		ratings: &o.Ratings, rights: &o.Rights, slot: slot, beneath: newOfficePages(h), systems: nation.Ministries,
	}
	h.Desk("GET /desk/lead", p.inPeriod(p.overview))
	h.Desk("GET /desk/lead/decide", p.inPeriod(p.decide))
	h.Desk("GET /desk/lead/below", p.inPeriod(p.beneath.dossiers))
	h.Desk("GET /desk/lead/late", p.inPeriod(p.late))
	h.Desk("GET /desk/lead/pace", p.inPeriod(p.pace))
	h.Desk("GET /desk/lead/stage", p.inPeriod(p.stage))
	h.Desk("GET /desk/lead/index", p.inPeriod(p.index))
	h.Menu.Add(site.Entry{
		Group: site.MenuLead, Rank: 10, Label: "lead.title", Path: "/desk/lead", Icon: "chart",
		About: "about.lead", For: p.raised.leads, Daily: site.Roles(directory.Signatory, directory.Specialist),
	})
	h.Menu.Attend(50, p.counts)
}

func mountReports(h *site.Host, numbers *figurePages) {
	o := h.Office
	p := &reportPages{
		numbers: numbers, ratings: &o.Ratings, complaints: &o.Complaints,
		reports: h.Services.Reports,
	}
	h.Desk("GET POST "+reportPath, p.write)
	h.Desk("GET "+reportPath+"/{id}", p.signed)
}

func mountFigures(h *site.Host, why *whyPages, nation *national.Feature) *site.Slot[FiguresSlot] {
	o := h.Office
	p := &figurePages{
		figures: &o.Figures, lists: &o.Lists, made: h.Downloads, ministries: nation.Ministries, why: why,
	}
	beneath := newOfficePages(h)
	h.Desk("GET /desk/figures", p.overview)
	h.Desk("GET /desk/figures/list", func(c *site.Request, a directory.Account) error {
		return p.counted(c, desk.InDivision(c, &o.Team, a))
	})
	h.Desk("GET /desk/figures/table", p.figuresTable)
	h.Desk("GET /desk/figures/offices", beneath.compare)
	h.Menu.Add(site.Entry{
		Group: site.MenuLead, Rank: 20, Label: "periodic.title", Path: "/desk/figures", Also: []string{reportPath},
		Icon: "file", About: "about.periodic", For: o.Figures.MaySee, Daily: site.Roles(directory.Signatory),
	})
	mountReports(h, p)
	return &p.slot
}

func mountRatings(h *site.Host) {
	p := &ratingPages{auth: h.Auth, portal: &h.Office.Portal, ratings: &h.Office.Ratings}
	h.Portal("GET /rate", p.findDossier)
	h.Portal("GET POST /dossiers/{code}/rate", h.Auth.Applicant(p.rate))
	h.Desk("GET /desk/opinions", p.opinions)
	h.Menu.Add(site.Entry{
		Group: site.MenuLead, Rank: 55, Label: "opinions.title", Path: "/desk/opinions", Icon: "star",
		About: "about.opinions", For: h.Office.Rights.Leads, Daily: site.Roles(directory.Signatory),
	})
}
