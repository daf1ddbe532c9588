// Package national is the pages of the national systems: the national portal, and dossiers that ministries keep.
package national

import (
	"motcua/directory"
	"motcua/node/integration/national/bridge"
	"motcua/node/web/pages/catalogue"
	"motcua/node/web/pages/desk"
	"motcua/node/web/pages/portal"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// Feature is what later features use of the national systems.
type Feature struct {
	Ministries *MinistryPages
}

// Mount mounts the work with the national portal and with the systems of ministries.
func Mount(h *site.Host, inSearch *catalogue.Feature, atPortal *portal.Feature, atDesk *desk.Feature) *Feature {
	o := h.Office
	f := &Feature{&MinistryPages{mirrors: &o.Mirrors}}
	facts := &nationFacts{&o.Branch, site.NewAnnex(h.Edition, bridge.Annex, readElsewhere)}
	differences, strays := &differencePages{branch: &o.Branch, bridge: &o.Bridge}, &strayPages{bridge: &o.Bridge}
	h.Portal("GET /national/results/{code}/{token}", differences.result)
	h.Desk("GET /desk/national", differences.show)
	h.Desk("POST /desk/national", differences.mend)
	h.Desk("GET /desk/national/names", site.Reauthenticated(strays.names))
	h.Desk("POST /desk/national/names", site.Reauthenticated(strays.rename))
	h.Desk("GET /desk/national/strays/{id}", strays.show)
	h.Desk("POST /desk/national/strays/{id}/assign", strays.assign)
	h.Desk("POST /desk/national/strays/{id}/settle", strays.settle)
	h.Desk("GET "+ministriesPath, f.Ministries.list)
	h.Desk("POST "+ministriesPath, f.Ministries.search)
	h.Desk("GET "+ministriesPath+"/{code}", f.Ministries.one)
	h.Desk("POST "+ministriesPath+"/{code}", f.Ministries.hand)
	h.Menu.Add(site.Entry{
		Group: site.MenuBooks, Rank: 60, Label: "ministry.title", Path: ministriesPath, Icon: "globe",
		About: "about.ministry",
		Used: func(directory.Account) bool {
			systems, _ := bridge.Lists{Env: o.Env}.Systems() // without them the page is only folded away
			return len(systems) > 0 || o.Branch.Joined()
		},
	})
	h.Menu.Add(site.Entry{
		Group: site.MenuSystem, Rank: 50, Label: "national.title", Path: "/desk/national", Icon: "globe",
		About: "about.national",
	})
	h.Menu.Attend(60, f.Ministries.waiting)
	h.Menu.Attend(80, strays.waiting)

	mountPushes(h, atPortal, atDesk)
	mountLists(h)
	mountEntered(h, atDesk)

	h.FrameSlot.Add(func(c *site.Request, frame *ui.Frame) error {
		frame.Down = facts.lines(c)
		return nil
	})
	inSearch.Slots.Elsewhere = facts.elsewhere
	atDesk.Slots.List.Add(func(c *site.Request, s desk.StaffSlot[desk.List]) error {
		s.Page.Ministries = f.Ministries.found(c, s.Actor, s.Page.Query)
		return nil
	})
	return f
}

// mountPushes mounts the routes to which the nation posts, and shows the land tax that comes by them.
func mountPushes(h *site.Host, atPortal *portal.Feature, atDesk *desk.Feature) {
	for _, pattern := range bridge.PushPatterns() {
		h.ProgramRoutes().HandleFunc(pattern, h.Office.Bridge.ServePush)
	}
	taxes := &taxPages{branch: &h.Office.Branch, sees: h.Office.Rights.Sees}
	h.Desk("GET "+taxesPath, taxes.list)
	h.Menu.Attend(65, taxes.waiting)
	atDesk.Slots.Dossier.Add(taxes.onDesk)
	atPortal.Slots.Dossier.Add(taxes.onPortal)
}
