package web

import (
	"maps"

	"motcua/directory"
	"motcua/node/act"
	"motcua/node/page"
	"motcua/node/session"
)

// deskFeature is what later features use of the desk.
type deskFeature struct {
	slots    *deskSlots
	dossiers *dossierPages
	acts     *actPages
	trails   *trails
}

// mountDesk mounts the lists of work, the pages of a dossier with its acts, and the office's housekeeping.
func mountDesk(h *host, accounts *accountFeature) *deskFeature {
	o, slots, team := h.office, new(deskSlots), &teamPages{&h.office.Team}
	trails := &trails{
		lists: &o.Lists, presence: &o.Team.Presence,
		shown: map[directory.AccountID][]trail{}, left: map[directory.AccountID]page.Link{},
	}
	dossiers := &dossierPages{
		branch: &o.Branch, desk: &o.Desk, lookup: h.lookup, slots: slots, team: team, trails: trails,
	}
	f := &deskFeature{slots: slots, dossiers: dossiers, trails: trails, acts: &actPages{
		acts: &o.Acts, results: &o.Results, dossiers: dossiers, slots: slots, trails: trails,
		handlers: maps.Clone(actHandlers), fields: maps.Clone(actFields),
	}}
	accounts.slots.signOut.add(func(_ *call, s session.Session) error {
		trails.presence.Leave(s.Account)
		return nil
	})
	f.mountLists(h, team)
	f.mountDossiers(h, team)
	mountTeam(h, team)
	mountHousekeeping(h)
	return f
}

func (f *deskFeature) mountLists(h *host, team *teamPages) {
	o := h.office
	many := &manyPages{acts: &o.Acts, team: &o.Team, lists: &o.Lists, choices: newRepeats(), outcomes: newRepeats()}
	lists := &listPages{
		branch: &o.Branch, giver: &o.Giver, lists: &o.Lists, taker: &o.Taker, lookup: h.lookup, made: h.made,
		many: many, menu: h.menu, searches: newRepeats(), slots: f.slots, team: team, trails: f.trails,
	}
	h.desk("GET /desk", lists.today)
	h.desk("GET /desk/menu", h.menu.show)
	h.desk("GET /desk/list", lists.list)
	h.desk("POST /desk/list", lists.lookFor)
	h.desk("GET /desk/list/xlsx", lists.export)
	h.desk("POST /desk/list/many", many.choose)
	h.desk("GET /desk/list/many/{id}", many.chosen(many.form))
	h.desk("POST /desk/list/many/{id}", many.chosen(many.do))
	h.desk("GET /desk/next/{chain}", f.trails.next)
}

func (f *deskFeature) mountDossiers(h *host, team *teamPages) {
	o := h.office
	intake := &intakePages{
		acts: &o.Acts, desk: &o.Desk, dossierPages: f.dossiers, lists: &o.Lists, slots: f.slots, team: team,
		trails: f.trails,
	}
	h.desk("GET /desk/submissions/{code}", intake.submission)
	for k, do := range intakeHandlers {
		h.desk("POST /desk/submissions/{code}/"+act.Of(k).Name,
			func(c *call, a directory.Account) error { return do(intake, c, a) })
	}
	h.desk("GET /desk/dossiers/{chain}", f.dossiers.deskDossier)
	h.desk("GET /desk/dossiers/{chain}/{act}", f.acts.act)
	h.desk("POST /desk/dossiers/{chain}/{act}", f.acts.actDo)
	h.desk("GET /desk/files/{chain}/{blob}", f.dossiers.officeFile)
}

func mountTeam(h *host, p *teamPages) {
	h.desk("GET "+teamPath, p.overview)
	h.desk("POST "+teamPath, p.away)
	h.desk("GET "+teamPath+"/{id}/back", p.back)
	h.desk("POST "+teamPath+"/{id}/back", p.backDo)
	h.desk("GET /desk/work/{chain}", p.about(func(x teamCall) error { return x.see(rowPath(x.row)) }))
	h.desk("POST /desk/work/{chain}/claim", p.about(teamCall.claim))
	h.desk("GET /desk/work/{chain}/assign", p.about(teamCall.askAssign))
	h.desk("POST /desk/work/{chain}/assign", p.about(teamCall.assign))
	h.desk("GET /desk/work/{chain}/note", p.about(teamCall.askNote))
	h.desk("POST /desk/work/{chain}/note", p.about(teamCall.note))
	h.menu.link(menuWork, 50, "work.team", teamPath, nil)
}

// mountHousekeeping mounts the parcels that wait, the state of stored data, and the closing of the office.
func mountHousekeeping(h *host) {
	o := h.office
	outbox := &outboxPages{
		edition: h.Edition, line: h.Line, lists: &o.Lists, post: &o.Post, sendings: &o.Sendings, sticks: h.Sticks,
	}
	h.desk("GET /desk/outbox", outbox.outbox)
	h.desk("POST /desk/outbox/retry", outbox.retry)
	h.desk("GET /desk/outbox/stick", outbox.stick)
	h.desk("POST /desk/outbox/stick", outbox.takeStick)
	h.desk("POST /desk/outbox/{parcel}/keep", outbox.keepSending)
	h.menu.link(menuOffice, 10, "outbox.title", "/desk/outbox", nil)

	data := &dataPages{rights: &o.Rights, store: o.Store}
	h.desk("GET /desk/data", data.showStoredData)
	h.desk("GET /desk/data/{kind}", fresh(data.settleForm))
	h.desk("POST /desk/data/{kind}", fresh(data.settleDamage))
	h.menu.link(menuOffice, 30, "data.title", "/desk/data", nil)

	closing := &handOverPages{giver: &o.Giver, rights: &o.Rights}
	h.desk("GET /desk/hand-over", closing.handOver)
	h.desk("GET /desk/hand-over/order", fresh(closing.orderHandOver))
	h.desk("POST /desk/hand-over/order", fresh(closing.orderHandOverDo))
}
