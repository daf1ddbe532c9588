// Package plots is the pages about land: the lookup of a plot, stop notices, and the warning that later features show
// beside a transaction.
package plots

import (
	"motcua/node/result/certification/plots"
	"motcua/node/web/site"
)

// The paths of the pages.
const (
	lookupPath = "/desk/plots"
	stopsPath  = "/desk/plots/stops"
	looksPath  = "/desk/plots/looks"
)

// Feature is what later features use: they show [Feature.Warn].
type Feature struct {
	Register *plots.Register
}

// Mount mounts the pages, and the exchange of pointers with other offices.
func Mount(h *site.Host) *Feature {
	f := &Feature{h.Office.Plots}
	h.Desk("GET POST "+lookupPath, f.lookup)
	h.Desk("GET "+looksPath, f.looks)
	h.Desk("GET "+stopsPath, f.stops)
	h.Desk("GET POST "+stopsPath+"/new", f.enter)
	h.Desk("GET POST "+stopsPath+"/{office}/{id}", f.stop)
	h.Menu.Add(site.Entry{
		Group: site.MenuBooks, Rank: 70, Label: "plots.lookup", Path: lookupPath, Icon: "map",
		About: "about.plots_lookup", For: f.Register.MayLook,
	})
	h.Menu.Add(site.Entry{
		Group: site.MenuBooks, Rank: 71, Label: "plots.stops", Path: stopsPath, Icon: "alert",
		About: "about.plots_stops", For: f.Register.MayLook,
	})
	return f
}
