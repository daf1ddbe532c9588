package web

import (
	"slices"

	"motcua/directory"
	"motcua/node/act"
	"motcua/node/page"
)

// mountResult mounts the way of a result: its draft, review, signature and number, or its entry in a register.
func mountResult(h *host, inSearch *searchFeature, atDesk *deskFeature) {
	o, q := h.office, &h.office.Proposals
	entries := &entryPages{registry: &o.Registry, drafts: q.Drafts, outages: &o.Outages}
	proposals := &proposalPages{
		drafts: q.Drafts, queue: q, made: h.made, dossierPages: atDesk.dossiers, trails: atDesk.trails,
	}
	h.job(o.Recalls.Jobs()...)
	h.desk("GET "+entriesPath, entries.list)
	h.menu.link(menuWork, 90, "entry.list", entriesPath, nil)
	h.menu.attend(30, entries.counts)
	mountResultActs(atDesk, &resultActs{results: &o.Results, queue: q, entries: entries})
	proposals.mount(h)
	mountSigning(h)

	inSearch.slots.procedure.add(func(c *call, s procedureSlot) error {
		s.page.Origin = resultKindWords(c, o.Routes.ResultKinds(c.date()), s.procedure)
		return nil
	})
	atDesk.slots.dossier.add(func(c *call, s dossierSlot[page.DeskDossier]) error {
		s.page.Delivery = append(entryGroups(c, s.dossier), s.page.Delivery...)
		s.page.News = append(s.page.News, entryWarnings(c.l, s.dossier)...)
		s.page.Acts = proposals.withButton(c, s.actor, s.dossier, s.page.Acts)
		return nil
	})
}

func mountResultActs(atDesk *deskFeature, h *resultActs) {
	atDesk.acts.handle(act.Decided, h.withResult(h.decideResult))
	atDesk.acts.handle(act.Corrected, h.withResult(h.correctResult))
	atDesk.acts.handle(act.Recalled, actHandler{do: h.recallResult})
	atDesk.acts.handle(act.Registered, actHandler{do: h.entries.recordEntry, show: h.entries.showEntry})
	atDesk.acts.field(act.Result, actField{show: h.resultFields, read: readResult, files: true})
	atDesk.acts.field(act.ResultGiven, actField{show: givenFields, read: readGiven})
	atDesk.acts.field(act.RegisterEntry, actField{show: h.entries.entryFields, read: readEntry, files: true})
	atDesk.slots.act.add(func(_ *call, s actSlot) error {
		s.page.Preview = slices.ContainsFunc(s.page.Fields, func(f page.Field) bool { return f.Name == pinControl })
		return nil
	})
}

func (p *proposalPages) mount(h *host) {
	const at = "/desk/dossiers/{chain}"
	h.desk("GET "+at+"/draft", p.about((*proposalCall).draft))
	h.desk("POST "+at+"/draft", p.about((*proposalCall).save))
	h.desk("GET "+at+"/draft/pdf", p.about((*proposalCall).pdf))
	h.desk("GET "+at+"/draft/source", p.about((*proposalCall).source))
	h.desk("GET "+at+"/draft/entry", p.about((*proposalCall).entryFile))
	h.desk("GET "+at+"/review", p.about((*proposalCall).review))
	h.desk("POST "+at+"/review/tick", p.about((*proposalCall).tick))
	h.desk("POST "+at+"/review/back", p.about((*proposalCall).sendBack))
}

// mountSigning mounts the signatory's queue and the office's templates.
func mountSigning(h *host) {
	o, q := h.office, &h.office.Proposals
	beyondDesk := func(a directory.Account) bool {
		return slices.ContainsFunc(o.Roles(a), func(r directory.Role) bool { return r != directory.DeskOfficer })
	}
	signing := &signingPages{
		queue: q, made: h.made, team: &o.Team, batches: newRepeats(),
		book: &outgoingPages{register: q.Drafts.Outgoing, made: h.made},
	}
	h.desk("GET "+signingPath, signing.list)
	h.desk("POST "+signingPath, signing.sign)
	h.menu.link(menuWork, 60, "proposal.queue", signingPath, beyondDesk)
	h.menu.attend(10, signing.counts)
	mountOutgoing(h, signing)

	templates := &templatePages{templates: q.Drafts.Templates, made: h.made, procedures: h.Procedures}
	h.desk("GET "+templatesPath, templates.list)
	h.desk("POST "+templatesPath, templates.put)
	h.desk("GET "+templatesPath+"/file", templates.file)
	h.menu.link(menuOffice, 50, "template.title", templatesPath, beyondDesk)
}

// mountOutgoing mounts the book of outgoing numbers, and the work of the records clerk.
func mountOutgoing(h *host, signing *signingPages) {
	book, clerk := signing.book, clerkPages{signing}
	h.desk("GET "+outgoingPath, book.list)
	h.desk("GET "+outgoingPath+"/pdf", book.pdf)
	h.desk("GET "+outgoingPath+"/last", book.last)
	h.desk("POST "+outgoingPath+"/last", book.lastDo)
	h.desk("GET "+outgoingPath+"/settings", book.settings)
	h.desk("POST "+outgoingPath+"/settings", book.settingsDo)
	h.desk("GET "+issuePath, clerk.list)
	h.desk("POST "+issuePath, clerk.issue)
	h.desk("GET "+issuePath+"/{chain}", clerk.one)
	h.desk("GET "+issuePath+"/{chain}/pdf", clerk.pdf)
	h.desk("POST "+issuePath+"/{chain}/back", clerk.sendBack)
	h.menu.link(menuWork, 70, "clerk.title", issuePath, book.register.IsClerk)
	h.menu.link(menuWork, 80, "outgoing.title", outgoingPath, nil)
	h.menu.attend(20, clerk.counts)
}
