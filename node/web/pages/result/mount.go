// Package result is the pages of results: draft, review, signature and outgoing number, or the entry in a ministry's
// register.
package result

import (
	"slices"

	"motcua/directory"
	"motcua/node/dossier/action"
	"motcua/node/web/pages/catalogue"
	"motcua/node/web/pages/desk"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// Mount mounts the making of a result: its draft, review, signature and number, or its entry in a register.
func Mount(h *site.Host, inSearch *catalogue.Feature, atDesk *desk.Feature) *Pen {
	o, q := h.Office, &h.Office.Proposals
	entries := &entryPages{registry: &o.Registry, drafts: q.Drafts, outages: &o.Outages}
	proposals := &proposalPages{
		drafts: q.Drafts, queue: q, made: h.Downloads, dossierPages: atDesk.Dossiers, trails: atDesk.Trails,
		files: &o.Desk,
	}
	h.Desk("GET "+EntriesPath, entries.list)
	h.Menu.Add(site.Entry{
		Group: site.MenuWork, Rank: 70, Label: "entry.list", Path: EntriesPath, Icon: "globe",
		About: "about.entry_list",
	})
	h.Menu.Attend(30, entries.counts)
	mountResultActs(atDesk, &resultActs{results: &o.Results, queue: q}, entries)
	proposals.mount(h)
	mountSigning(h)
	atDesk.Slots.Search.Add(findOutgoing(o.Results.Outgoing))
	mountOutdated(h, atDesk)

	inSearch.Slots.Procedure.Add(func(c *site.Request, s catalogue.ProcedureSlot) error {
		s.Page.Origin = ResultKindWords(c, o.Routes.ResultKinds(c.Date()), s.Procedure)
		return nil
	})
	atDesk.Slots.Dossier.Add(func(c *site.Request, s desk.DossierSlot[desk.DeskDossier]) error {
		s.Page.Delivery = append(entryGroups(c, s.Dossier), s.Page.Delivery...)
		s.Page.Acts = proposals.withButton(c, s.Actor, s.Dossier, s.Page.Acts)
		return nil
	})
	return mountByHand(h, atDesk)
}

func mountResultActs(atDesk *desk.Feature, h *resultActs, entries *entryPages) {
	atDesk.Acts.Handle(action.Decided, h.withResult(h.decideResult))
	atDesk.Acts.Handle(action.Corrected, h.withResult(h.correctResult))
	atDesk.Acts.Handle(action.Recalled, desk.ActHandler{Do: h.recallResult})
	atDesk.Acts.Handle(action.Registered, desk.ActHandler{Do: entries.recordEntry, Show: entries.showEntry})
	atDesk.Acts.Field(action.Result, desk.ActField{Show: h.resultFields, Read: h.readResult, Files: true})
	atDesk.Acts.Field(action.ResultGiven, desk.ActField{Show: givenFields, Read: readGiven})
	atDesk.Acts.Field(action.RegisterEntry, desk.ActField{Show: entries.entryFields, Read: readEntry, Files: true})
	atDesk.Slots.Act.Add(func(_ *site.Request, s desk.ActSlot) error {
		s.Page.Preview = ui.IndexOf(s.Page.Fields, site.PINControl) >= 0
		return nil
	})
}

func (p *proposalPages) mount(h *site.Host) {
	const at = "/desk/dossiers/{chain}"
	h.Desk("GET "+at+"/draft", p.about((*proposalRequest).draft))
	h.Desk("POST "+at+"/draft", p.about((*proposalRequest).save))
	h.Desk("GET "+at+"/draft/pdf", p.about((*proposalRequest).pdf))
	h.Desk("GET "+at+"/draft/source", p.about((*proposalRequest).source))
	h.Desk("GET "+at+"/draft/enclosed/{blob}", p.about((*proposalRequest).enclosed))
	h.Desk("GET "+at+"/draft/entry", p.about((*proposalRequest).entryFile))
	h.Desk("GET "+at+"/review", p.about((*proposalRequest).review))
	h.Desk("POST "+at+"/review/tick", p.about((*proposalRequest).tick))
	h.Desk("POST "+at+"/review/back", p.about((*proposalRequest).sendBack))
}

// mountSigning mounts the signatory's queue and the office's templates.
func mountSigning(h *site.Host) {
	o, q := h.Office, &h.Office.Proposals
	beyondDesk := func(a directory.Account) bool {
		return slices.ContainsFunc(o.Roles(a), func(r directory.Role) bool { return r != directory.DeskOfficer })
	}
	signing := &signingPages{
		queue: q, made: h.Downloads, team: &o.Team, batches: new(lastBatches),
		book:   &outgoingPages{register: q.Drafts.Outgoing, made: h.Downloads},
		toSign: &signable{queue: q},
	}
	h.Desk("GET "+SigningPath, signing.list)
	h.Desk("POST "+SigningPath, signing.sign)
	h.Menu.Add(site.Entry{
		Group: site.MenuWork, Rank: 50, Label: "proposal.queue", Path: SigningPath, Icon: "pen",
		About: "about.proposal_queue", For: beyondDesk,
	})
	h.Menu.Attend(10, signing.counts)
	h.Menu.Attend(10, signing.countReviews)
	mountOutgoing(h, signing)

	templates := &templatePages{templates: q.Drafts.Templates, made: h.Downloads}
	h.Desk("GET "+TemplatesPath, templates.list)
	h.Desk("POST "+TemplatesPath, templates.put)
	h.Desk("GET "+TemplatesPath+"/file", templates.file)
	h.Menu.Add(site.Entry{
		Group: site.MenuOffice, Rank: 30, Label: "template.title", Path: TemplatesPath, Icon: "file",
		About: "about.template", For: beyondDesk,
	})
}

// mountOutgoing mounts the book of outgoing numbers, and the work of the records clerk.
func mountOutgoing(h *site.Host, signing *signingPages) {
	book, clerk := signing.book, clerkPages{signing}
	h.Desk("GET "+OutgoingPath, book.list)
	h.Desk("GET "+OutgoingPath+"/pdf", book.pdf)
	h.Desk("GET "+otherPath, book.other)
	h.Desk("POST "+otherPath, book.otherDo)
	h.Desk("GET POST "+strikePath, book.strike)
	h.Desk("GET POST "+OutgoingPath+"/settings", book.settings)
	h.Menu.Add(site.Entry{
		Group: site.MenuOffice, Rank: 31, Label: "outgoing.settings", Path: OutgoingPath + "/settings", Icon: "book",
		About: "about.outgoing_settings", For: book.register.Leads,
	})
	h.Desk("GET "+IssuePath, clerk.list)
	h.Desk("POST "+IssuePath, clerk.issue)
	h.Desk("GET "+IssuePath+"/{chain}", clerk.one)
	h.Desk("GET "+IssuePath+"/{chain}/pdf", clerk.pdf)
	h.Desk("POST "+IssuePath+"/{chain}/back", clerk.sendBack)
	h.Menu.Add(site.Entry{
		Group: site.MenuWork, Rank: 60, Label: "clerk.title", Path: IssuePath, Icon: "stamp",
		About: "about.clerk", For: book.register.IsClerk, Count: h.Menu.Attend(20, clerk.counts),
	})
	h.Menu.Add(site.Entry{
		Group: site.MenuBooks, Rank: 40, Label: "outgoing.title", Path: OutgoingPath, Icon: "book",
		About: "about.outgoing", Daily: site.Roles(directory.Specialist), TabOf: "/desk/cash",
	})
}
