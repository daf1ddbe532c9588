// Package desk is the pages of casework: the lists of work, a dossier's page, the forms of its acts, and the office's
// housekeeping. Later features fill its [Slots], and give their acts to [ActPages].
package desk

import (
	"motcua/directory"
	"motcua/node/account/session"
	"motcua/node/dossier/action"
	"motcua/node/web/pages/account"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// Feature is what later features use of the desk.
type Feature struct {
	Slots    *Slots
	Dossiers *DossierPages
	Acts     *ActPages
	Trails   *Trails
}

// Mount mounts the lists of work, the pages of a dossier with its acts, and the office's housekeeping.
func Mount(h *site.Host, accounts *account.Feature) *Feature {
	o, slots, team := h.Office, new(Slots), &teamPages{&h.Office.Team, &h.Office.Lists}
	trails := &Trails{
		lists: &o.Lists, presence: &o.Team.Presence,
		shown: map[directory.AccountID][]trail{}, left: map[directory.AccountID]ui.Link{},
	}
	dossiers := &DossierPages{
		branch: &o.Branch, desk: &o.Desk, lists: &o.Lists, slots: slots, team: team, trails: trails,
		asker: &o.Asker,
	}
	acts := NewActPages(&o.Acts, &o.Results, dossiers)
	f := &Feature{Slots: slots, Dossiers: dossiers, Trails: trails, Acts: acts}
	accounts.Slots.SignOut.Add(func(_ *site.Request, s session.Session) error {
		trails.presence.Leave(s.Account)
		return nil
	})
	f.mountLists(h, team)
	f.mountDossiers(h, accounts.Behalf)
	mountTeam(h, team, dossiers)
	mountHousekeeping(h)
	return f
}

func (f *Feature) mountLists(h *site.Host, team *teamPages) {
	o := h.Office
	many := &manyPages{
		acts: &o.Acts, team: &o.Team, lists: &o.Lists, choices: site.NewRepeats(), outcomes: site.NewRepeats(),
		desk: &o.Desk, roles: o.Roles, slots: f.Slots,
	}
	lists := &listPages{
		branch: &o.Branch, giver: &o.Giver, lists: &o.Lists, taker: &o.Taker, made: h.Downloads,
		many: many, inbox: &o.CentreInbox, menu: h.Menu, searches: site.NewRepeats(), slots: f.Slots, team: team,
		trails: f.Trails, roles: o.Roles, scans: site.NewRepeats(),
	}
	h.Desk("GET /desk/find", lists.findCode)
	h.Desk("POST /desk/find", lists.find)
	h.Desk("POST /desk/find/suggest", lists.suggest)
	mountSubjects(h, f.Slots)
	h.Desk("GET /desk", lists.today)
	h.Desk("GET /desk/list", lists.list)
	h.Desk("POST /desk/list", lists.lookFor)
	h.Desk("GET /desk/list/xlsx", lists.export)
	h.Desk("POST /desk/list/many", many.choose)
	h.Desk("GET /desk/list/many/{id}", many.chosen(many.form))
	h.Desk("POST /desk/list/many/{id}", many.chosen(many.do))
	h.Desk("GET /desk/next/{chain}", f.Trails.next)
	lists.mountMenu(h.Menu)
}

func (f *Feature) mountDossiers(h *site.Host, behalf *account.BehalfPages) {
	o := h.Office
	intake := &intakePages{DossierPages: f.Dossiers, acts: &o.Acts, behalf: behalf}
	centre := &inboxPages{inbox: &o.CentreInbox, sheets: o.Desk.Sheets, dossiers: f.Dossiers}
	f.Slots.List.Add(centre.onList)
	h.Desk("GET /desk/submissions/{code}", centre.orAtCentre(intake.undecided(f.Dossiers.show), centre.show))
	h.Desk("GET /desk/submissions/{code}/files/{blob}", centre.file)
	h.Desk("GET /desk/submissions/{code}/refuse", intake.undecided(intake.askRefusal))
	for k, do := range intakeHandlers {
		own := func(c *site.Request, a directory.Account) error { return do(intake, c, a) }
		if k == action.Accepted {
			own = centre.orAtCentre(own, centre.accept)
		}
		h.Desk("POST /desk/submissions/{code}/"+action.Of(k).Name, own)
	}
	h.Desk("GET /desk/dossiers/{chain}", f.Dossiers.deskDossier)
	h.Desk("GET "+proceedPath+"{chain}", f.Dossiers.proceed)
	h.Desk("GET /desk/dossiers/{chain}/{act}", f.Acts.act)
	h.Desk("POST /desk/dossiers/{chain}/{act}", f.Acts.actDo)
	h.Desk("GET /desk/files/{chain}/{blob}", f.Dossiers.officeFile)
}

func mountTeam(h *site.Host, p *teamPages, dossiers *DossierPages) {
	h.Desk("GET "+teamPath, p.overview)
	h.Desk("POST "+teamPath, p.away)
	h.Desk("GET "+teamPath+"/{id}/back", p.back)
	h.Desk("POST "+teamPath+"/{id}/back", p.backDo)
	h.Desk("GET "+headsPath, p.heads)
	h.Desk("POST "+headsPath, p.setHead)
	h.Desk("GET /desk/work/{chain}", p.about(dossiers, teamRequest.open))
	h.Desk("POST /desk/work/{chain}/claim", p.about(dossiers, teamRequest.claim))
	h.Desk("GET /desk/work/{chain}/assign", p.about(dossiers, teamRequest.askAssign))
	h.Desk("POST /desk/work/{chain}/assign", p.about(dossiers, teamRequest.assign))
	h.Desk("GET /desk/work/{chain}/note", p.about(dossiers, teamRequest.askNote))
	h.Desk("POST /desk/work/{chain}/note", p.about(dossiers, teamRequest.note))
	h.Menu.Add(site.Entry{
		Group: site.MenuLead, Rank: 40, Label: "work.team", Path: teamPath, Icon: "people",
		About: "about.work_team", Daily: site.Roles(directory.Signatory),
	})
	h.Menu.Add(site.Entry{
		Group: site.MenuOffice, Rank: 29, Label: "heads.title", Path: headsPath, Icon: "people",
		About: "about.heads", For: p.team.Rights.Leads,
	})
	h.Menu.Attend(10, p.toAssign)
}

// mountHousekeeping mounts the parcels that wait, the state of stored data, and the closing of the office.
func mountHousekeeping(h *site.Host) {
	o := h.Office
	outbox := &outboxPages{
		line: h.Line, lists: &o.Lists, post: &o.Post, sendings: &o.Sendings, sticks: h.Sticks,
	}
	h.Desk("GET /desk/outbox", outbox.outbox)
	h.Desk("POST /desk/outbox/retry", outbox.retry)
	h.Desk("GET /desk/outbox/stick", outbox.stick)
	h.Desk("POST /desk/outbox/stick", outbox.takeStick)
	h.Desk("POST /desk/outbox/{parcel}/keep", outbox.keepSending)
	h.Menu.Add(site.Entry{
		Group: site.MenuSystem, Rank: 10, Label: "outbox.title", Path: "/desk/outbox", Icon: "send",
		About: "about.outbox",
	})

	data := &dataPages{rights: &o.Rights, store: o.Store, ledger: &o.Ledger}
	h.Desk("GET /desk/data", data.showStoredData)
	h.Desk("GET /desk/data/{kind}", site.Reauthenticated(data.settleForm))
	h.Desk("POST /desk/data/{kind}", site.Reauthenticated(data.settleDamage))
	h.Menu.Add(site.Entry{
		Group: site.MenuSystem, Rank: 30, Label: "data.title", Path: "/desk/data", Icon: "disk",
		About: "about.data",
	})

	closing := &handOverPages{giver: &o.Giver, rights: &o.Rights}
	h.Desk("GET /desk/hand-over", closing.handOver)
	h.Desk("GET /desk/hand-over/order", site.Reauthenticated(closing.orderHandOver))
	h.Desk("POST /desk/hand-over/order", site.Reauthenticated(closing.orderHandOverDo))
}
