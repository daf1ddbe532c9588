package dashboard

import (
	"context"
	"slices"
	"strings"

	"motcua/cmd/internal/demo"
	"motcua/cmd/internal/demo/tour"
)

// machine is a node or a directory server, as the page shows it.
type machine struct {
	Name, Portal string // the name is as commands take it
	Up, Answers  bool
	// These are known of a machine that answers.
	Line    bool
	Leads   bool // the directory
	Waiting int  // parcels
	place
}

// place is where the map draws a machine.
type place struct {
	name string
	X, Y int
	// Path leads from the machine to the province's network. Its cut is drawn at CutX, CutY.
	Path       string
	CutX, CutY int
	// LabelX, LabelY is where its name stands, and Anchor which end of the name is there.
	LabelX, LabelY int
	Anchor         string
}

// State is "up", "cut", "silent" or "off".
func (m machine) State() string {
	switch {
	case !m.Up:
		return "off"
	case !m.Answers:
		return "silent"
	case !m.Line:
		return "cut"
	}
	return "up"
}

// places has every machine of the tour, in the order of the page.
var places = []place{
	{tour.Home, 112, 214, "M112 214l50 50H270", 212, 264, 112, 192, "middle"},
	{tour.Ward, 184, 190, "M184 190H270", 234, 190, 176, 166, "middle"},
	{tour.Island, 376, 408, "M376 408H306q-36 0-36-36V290", 270, 344, 376, 442, "middle"},
	{tour.Committee, 326, 60, "M326 60H290q-20 0-20 22", 294, 60, 344, 65, "start"},
	{tour.Centre, 326, 92, "M326 92H270", 294, 92, 344, 97, "start"},
	{tour.Finance, 326, 124, "M326 124H270", 294, 124, 344, 129, "start"},
	{tour.Land, 326, 156, "M326 156H270", 294, 156, 344, 161, "start"},
	{"dir-1", 326, 246, "M326 246V290H270", 326, 274, 326, 226, "middle"},
	{"dir-2", 376, 246, "M376 246V290H270", 376, 274, 376, 226, "middle"},
	{"dir-3", 426, 246, "M426 246V290H270", 426, 274, 426, 226, "middle"},
}

func machinesOf(s demo.Status, runs func(name string) bool) (offices, servers []machine) {
	for _, p := range places {
		for _, o := range s.Offices {
			if o.Slug == p.name {
				offices = append(offices, machine{
					Name: o.Slug, Portal: o.Portal, Up: runs(p.name), Answers: o.Up, Line: o.Line, Waiting: o.Waiting,
					place: p,
				})
			}
		}
		for _, v := range s.Servers {
			if v.Name == p.name {
				servers = append(servers, machine{
					Name: v.Name, Up: runs(p.name), Answers: v.Up, Line: v.Line, Leads: v.Line && v.Leader == v.Name,
					place: p,
				})
			}
		}
	}
	return offices, servers
}

// flip cuts or mends a line, or kills or starts a machine. The page may be out of date, or the order may come twice.
func (d *Dashboard) flip(r request) error {
	d.switching.Lock()
	defer d.switching.Unlock()
	verb, name, _ := strings.Cut(r.PostFormValue("order"), " ")
	if !slices.ContainsFunc(places, func(p place) bool { return p.name == name }) {
		return refuse("refused.machine")
	}
	switch runs := d.tour.Runs(name); {
	case verb == "start" && runs, verb == "stop" && !runs:
		return r.goHome()
	case verb != "start" && !runs:
		return refuse("refused.off", d.words.T(r.lang, "machine."+name))
	}
	if _, err := d.tour.Order(context.WithoutCancel(r.Context()), verb, name); err != nil {
		return err
	}
	return r.goHome()
}
