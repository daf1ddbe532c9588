package web

import "motcua/directory"

// mountConsole mounts the pages of the province's own people.
func mountConsole(h *host) {
	p := &centrePages{centre: &h.office.Centre, offices: h.Offices, made: h.made}
	route := func(methods, path string, serve func(*call, directory.Account) error) {
		h.desk(methods+" "+provincePath+path, serve)
	}
	draft := func(methods, path string, serve func(draftCall) error) {
		route(methods, "/drafts/{id}"+path, p.admit(withDraft(serve)))
	}
	route("GET", "", p.admit(provinceHome))
	route("GET", "/health", p.admit(provinceHealth))
	route("GET", "/history", p.admit(provinceHistory))
	route("GET", "/forms", p.admit(formsInDoubt))
	route("GET", "/reforms", p.admit(provinceReforms))
	route("GET", "/reforms/export", p.admit(exportReform))
	route("GET", "/export", p.admit(exportInForce))
	route("GET POST", "/machines", fresh(p.admit(ownMachines)))
	route("GET POST", "/machines/{key}", fresh(p.admit(revokeMachine)))
	route("POST", "/begin/{role}", p.admit(beginChange))
	route("GET", "/proposals/{id}", p.admit(func(s stewardCall) error { return showProposed(s, nil, nil) }))
	route("POST", "/proposals/{id}/{how}", fresh(p.admit(decideProposed)))
	route("GET POST", "/proposals/{id}/try/{procedure}", p.admit(tryProposed))
	draft("GET POST", "", showChange)
	draft("GET POST", "/check", checkChange)
	draft("GET POST", "/drop", dropChange)
	draft("GET POST", "/add/{act}", addToChange)
	draft("GET POST", "/file", fileForChange)
	draft("GET POST", "/reform", fileForReform)
	draft("GET POST", "/reform/{act}", reviseReform)
	draft("GET POST", "/remove/{item}", removeFromChange)
	draft("GET POST", "/try/{procedure}", withEntry(tryEntry))
	draft("GET", "/procedures/{procedure}", withEntry(entryParts))
	draft("GET POST", "/procedures/{procedure}/schema", withEntry(editSchema))
	draft("GET POST", "/procedures/{procedure}/question/{question}", withForm(editQuestion))
	draft("GET POST", "/procedures/{procedure}/form", withForm(buildForm))
	draft("GET POST", "/procedures/{procedure}/about", withForm(editFormSettings))
	draft("GET", "/procedures/{procedure}/blank", withForm(printBlank))
	draft("GET POST", "/procedures/{procedure}/take", withEntry(takeForm))
	draft("GET POST", "/procedures/{procedure}/merge", withEntry(mergeEntry))
	draft("GET POST", "/procedures/{procedure}/{sheet}/{row}", withEntry(editRow))
}
