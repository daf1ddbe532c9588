// Package console is the pages of the province's console: the catalogue's editor, reforms of offices, and the health
// of all nodes.
package console

import (
	"slices"

	"motcua/directory"
	"motcua/node/catalogue/entered"
	"motcua/node/office/console"
	"motcua/node/web/pages/catalogue"
	"motcua/node/web/site"
)

// Mount mounts the console, where the province's stewards edit the catalogue and watch the machines.
func Mount(h *site.Host, inSearch *catalogue.Feature) {
	p := &consolePages{
		centre: &h.Office.Centre, offices: h.Offices, made: h.Downloads, outreach: &h.Office.Outreach,
		statistics: h.Services.Below, finder: h.Finder, share: inSearch.Pages.Share,
		memory:    &entered.Memory{Env: h.Office.Env, Asker: &h.Office.Asker},
		importers: newImporters(), refreshed: new(refreshCache),
		records: func() console.Inheritance { return console.InheritanceOf(h.Office.LifeCycles.All()) },
	}
	route := func(methods, path string, serve func(stewardRequest) error) {
		h.Desk(methods+" "+site.ProvincePath+path, p.admit(serve))
	}
	reauthenticated := func(methods, path string, serve func(stewardRequest) error) {
		h.Desk(methods+" "+site.ProvincePath+path, site.Reauthenticated(p.admit(serve)))
	}
	draft := func(methods, path string, serve func(draftRequest) error) {
		route(methods, "/drafts/{id}"+path, withDraft(serve))
	}
	mountRail(h)
	route("GET", "", provinceHome)
	route("GET", "/health", provinceHealth)
	route("GET", "/history", provinceHistory)
	route("GET", "/forms", formsInDoubt)
	route("GET POST", "/confirm", withItems(confirmList))
	route("GET POST", "/fees", withItems(councilFees))
	route("GET POST", "/entered", showEntered)
	route("GET", "/reforms", provinceReforms)
	route("GET", "/reforms/export", exportReform)
	route("GET", "/law", showLaw)
	route("GET", "/law/act", showAct)
	route("POST", "/law/begin", beginAct)
	route("GET", "/attached/{file}", sendAttached)
	route("GET", "/export", exportInForce)
	reauthenticated("GET POST", "/machines", ownMachines)
	reauthenticated("GET POST", "/machines/{key}", revokeMachine)
	route("GET POST", refreshPath, showRefresh)
	route("GET POST", refreshPath+"/{kind}", uploadForRefresh)
	route("POST", "/corrections", beginCorrections)
	route("POST", "/begin/{role}", beginChange)
	route("GET", "/proposals/{id}", func(s stewardRequest) error { return showProposed(s, nil, nil) })
	reauthenticated("POST", "/proposals/{id}/{how}", decideProposed)
	route("GET", "/proposals/{id}/procedures/{procedure}", withProposed(showProcedure))
	route("GET POST", "/proposals/{id}/try/{procedure}", withProposed(tryForm))
	route("GET", "/proposals/{id}/result/{procedure}", printProposedResult)
	draft("GET POST", "", showChange)
	draft("GET POST", "/check", checkChange)
	draft("GET POST", trialPath, tryRules)
	draft("GET POST", "/drop", dropChange)
	draft("GET POST", "/add/{act}", addToChange)
	draft("GET POST", "/branches/{office}", editBranch)
	draft("GET POST", "/file", fileForChange)
	draft("GET POST", "/law", pasteAct)
	draft("GET POST", "/law/act", enterAct)
	draft("GET POST", "/reform", fileForReform)
	draft("GET POST", "/reform/{act}", reviseReform)
	draft("GET", "/attached/{procedure}", withAttached(listAttached))
	draft("GET POST", "/attached/{procedure}/{requirement}", withAttached(attachFile))
	draft("GET POST", "/attached/{procedure}/{requirement}/remove", withAttached(detachFile))
	draft("GET POST", "/remove/{item}", removeFromChange)
	draft("GET POST", "/try/{procedure}", withEntry(tryForm))
	draft("GET POST", "/procedures/{procedure}", withEntry(showProcedure))
	draft("GET POST", "/procedures/{procedure}/decline", withEntry(declineProcedure))
	draft("GET POST", "/procedures/{procedure}/card", withEntry(editCard))
	draft("GET POST", "/procedures/{procedure}/schema", withEntry(editSchema))
	draft("GET POST", "/procedures/{procedure}/question/{question}", withForm(editQuestion))
	draft("GET POST", "/procedures/{procedure}/form", withForm(buildForm))
	draft("GET POST", "/procedures/{procedure}/about", withForm(editFormSettings))
	draft("GET", "/procedures/{procedure}/blank", withForm(printBlank))
	draft("GET POST", "/procedures/{procedure}/take", withEntry(takeForm))
	draft("GET POST", "/procedures/{procedure}/merge", withEntry(mergeEntry))
	draft("GET POST", "/procedures/{procedure}/{sheet}/{row}", withEntry(editRow))
	for _, purpose := range wordPurposes {
		path := "/procedures/{procedure}" + wordPath(purpose)
		draft("GET POST", path, withWord(purpose, chooseWord))
		draft("GET POST", path+"/check", withWord(purpose, checkWord))
		draft("GET POST", path+"/confirm", withWord(purpose, confirmWord))
	}
}

// mountRail gives each steward the pages of their roles.
func mountRail(h *site.Host) {
	rank := 0
	page := func(label, path, icon string, roles ...directory.Role) {
		rank++
		has := func(a directory.Account) bool {
			own := a.StewardRoles(h.Office.Code, directory.DateOf(h.Office.Now()))
			return slices.ContainsFunc(own, func(r directory.Role) bool { return slices.Contains(roles, r) })
		}
		h.Menu.Add(site.Entry{
			Group: site.MenuProvince, Rank: rank, Label: label, Path: site.ProvincePath + path, Icon: icon, For: has,
			Daily: roles,
		})
	}
	editor, registrar, operator := directory.Editor, directory.Registrar, directory.Operator
	authors := slices.DeleteFunc(directory.ProvinceRoles(), func(r directory.Role) bool { return r == operator })
	page("centre.work", "", "pen", authors...)
	page("centre.health", "/health", "chart", operator)
	page("editor.title", "/confirm", "check", editor)
	page("refresh.title", refreshPath, "in", editor)
	page("editor.fees", "/fees", "money", editor)
	page("builder.doubts_tab", "/forms", "file", editor)
	page("adoption.title", "/entered", "in", editor)
	page("law.title", "/law", "book", editor)
	page("reform.title", "/reforms", "map", registrar, operator)
	page("centre.history", "/history", "clock", directory.ProvinceRoles()...)
	page("centre.machines", "/machines", "disk", directory.ProvinceRoles()...)
}
