package web

import "motcua/node/page"

// nationalFeature is what later features use of the national systems.
type nationalFeature struct {
	facts      *nationFacts
	ministries *ministryPages
}

// mountNational mounts the work with the national portal and with the systems of ministries.
func mountNational(h *host, inSearch *searchFeature, atDesk *deskFeature) *nationalFeature {
	o := h.office
	f := &nationalFeature{&nationFacts{&o.Branch}, &ministryPages{mirrors: &o.Mirrors}}
	differences, strays := &differencePages{branch: &o.Branch, bridge: &o.Bridge}, &strayPages{bridge: &o.Bridge}
	h.job(o.Bridge.Jobs()...)
	h.job(o.Branch.Jobs()...)
	h.portal("GET /national/results/{code}/{token}", differences.result)
	h.desk("GET /desk/national", differences.show)
	h.desk("POST /desk/national", differences.mend)
	h.desk("GET /desk/national/names", fresh(strays.names))
	h.desk("POST /desk/national/names", fresh(strays.rename))
	h.desk("GET /desk/national/strays/{id}", strays.show)
	h.desk("POST /desk/national/strays/{id}/assign", strays.assign)
	h.desk("POST /desk/national/strays/{id}/settle", strays.settle)
	h.desk("GET "+ministriesPath, f.ministries.list)
	h.desk("POST "+ministriesPath, f.ministries.search)
	h.desk("GET "+ministriesPath+"/{code}", f.ministries.one)
	h.desk("POST "+ministriesPath+"/{code}", f.ministries.hand)
	h.menu.link(menuWork, 110, "ministry.title", ministriesPath, nil)
	h.menu.link(menuOffice, 70, "national.title", "/desk/national", nil)
	h.menu.attend(60, f.ministries.waiting)
	h.menu.attend(80, strays.waiting)

	h.frameSlot.add(func(c *call, frame *page.Frame) error {
		frame.Down = f.facts.lines(c)
		return nil
	})
	inSearch.slots.procedure.add(func(c *call, s procedureSlot) error {
		s.page.Elsewhere = f.facts.elsewhere(c, s.procedure.Code)
		return nil
	})
	atDesk.slots.list.add(func(c *call, s staffSlot[page.List]) error {
		s.page.Ministries = f.ministries.found(c, s.actor, s.page.Query)
		return nil
	})
	return f
}
