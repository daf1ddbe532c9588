package demo

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/directory/catalogue/khanhhoa"
	"motcua/directory/normalize"
)

// Plan is who takes part in a province and on which ports. It is kept in the demo's folder, so that a demo resumes
// with the addresses its directory knows.
type Plan struct {
	Version int            `json:"version"`
	Founded directory.Date `json:"founded"`
	Servers []ServerPlan   `json:"servers"`
	Offices []OfficePlan   `json:"offices"`
	State   khanhhoa.State `json:"state,omitempty"`
	// Entrance is the URL of the province's one address, where the sites have host names.
	Entrance string `json:"entrance,omitempty"`
}

// planVersion is the format of a Plan this program writes and reads.
const planVersion = 1

// ServerPlan is one directory server.
type ServerPlan struct {
	Name string `json:"name"`
	Addr string `json:"addr"`
}

// OfficePlan is one office's node.
type OfficePlan struct {
	Code directory.OfficeCode `json:"code"`
	Slug string               `json:"slug"` // what a person types: "dien-an"
	Name string               `json:"name"`
	Addr string               `json:"addr"` // UDP; the portal listens on the same number in TCP
	// Host is the portal's name and port, where it has a name.
	Host string `json:"host,omitempty"`
}

// Portal is the base URL of the office's pages.
func (o OfficePlan) Portal() string { return "http://" + cmp.Or(o.Host, o.Addr) }

type demoOffice struct {
	code directory.OfficeCode
	slug string
}

// demoOffices are those of three tiers: the provincial centre, three departments, three districts and six communes,
// one of them 500 km out at sea.
var demoOffices = []demoOffice{
	{"H32.01", "trung-tam"},
	{"H32.02", "so-tu-phap"},
	{"H32.03", "so-ldtbxh"},
	{"H32.05", "so-tnmt"},
	{"H32.574", "dien-khanh"},
	{"H32.568", "nha-trang"},
	{"H32.576", "huyen-truong-sa"},
	{"H32.22693", "dien-an"},
	{"H32.22672", "dien-tho"},
	{"H32.22702", "suoi-hiep"},
	{"H32.22363", "loc-tho"},
	{"H32.22384", "vinh-luong"},
	{"H32.22736", "truong-sa"},
}

// serverCount is how many directory servers the demo runs: the fewest that survive the loss of one.
const serverCount = 3

// NewPlan lays out the demo on the ports from base up, on the loopback address.
func NewPlan(state khanhhoa.State, base int, today directory.Date) (Plan, error) {
	names := map[directory.OfficeCode]string{}
	for _, o := range state.Offices() {
		names[o.Code] = o.NameOn(today).VI
	}
	p := Plan{Version: planVersion, Founded: today, State: state}
	offices := demoOffices
	if state == khanhhoa.TwoTiers {
		offices = demoOffices2025
	}
	for i := range serverCount {
		p.Servers = append(p.Servers, ServerPlan{fmt.Sprintf("dir-%d", i+1), address(base + i)})
	}
	for i, o := range offices {
		if names[o.code] == "" {
			return Plan{}, fmt.Errorf("plan the demo: no office %s in the province's tables", o.code)
		}
		p.Offices = append(p.Offices, OfficePlan{
			Code: o.code, Slug: o.slug, Name: names[o.code], Addr: address(base + 10 + i),
		})
	}
	return p, nil
}

// keepOffices leaves only the offices with these short names, in that order from port base+10. All are at
// "localhost", which every browser finds; Safari finds no name below it. Cookies ignore ports, so the portals share
// the citizen's session. Each desk names its cookie after its office.
func (p *Plan) keepOffices(slugs []string, base int) {
	p.Offices = slices.DeleteFunc(p.Offices, func(o OfficePlan) bool { return !slices.Contains(slugs, o.Slug) })
	slices.SortFunc(p.Offices, func(a, b OfficePlan) int {
		return slices.Index(slugs, a.Slug) - slices.Index(slugs, b.Slug)
	})
	for i := range p.Offices {
		o := &p.Offices[i]
		o.Addr, o.Host = address(base+10+i), fmt.Sprintf("localhost:%d", base+10+i)
	}
	p.Entrance = fmt.Sprintf("http://localhost:%d", base+8)
}

func address(port int) string { return fmt.Sprintf("127.0.0.1:%d", port) }

// planName is what one office or server answers to.
type planName struct{ name, slug, long string }

func (p Plan) names() []planName {
	var out []planName
	for _, s := range p.Servers {
		out = append(out, planName{s.Name, s.Name, s.Name})
	}
	for _, o := range p.Offices {
		out = append(out, planName{string(o.Code), o.Slug, o.Name})
	}
	return out
}

// title is how a person is told of an office or server.
func (p Plan) title(name string) string {
	for _, n := range p.names() {
		if n.name == name {
			return n.long
		}
	}
	return name
}

// Find resolves what a person typed — a slug, a code, a server's name, or a part of an office's name with or without
// accents — to the one name it means.
func (p Plan) Find(typed string) (string, error) { return find(p.names(), typed) }

func find(all []planName, typed string) (string, error) {
	want := normalize.Fold(strings.ReplaceAll(typed, "-", " "))
	var partial, choices []string
	for _, n := range all {
		if strings.EqualFold(typed, n.name) || want == normalize.Fold(strings.ReplaceAll(n.slug, "-", " ")) {
			return n.name, nil
		}
		if strings.Contains(normalize.Fold(n.long), want) {
			partial = append(partial, n.name)
		}
		choices = append(choices, n.slug)
	}
	if len(partial) == 1 {
		return partial[0], nil
	}
	return "", fmt.Errorf("no one office or server is called %q; it is one of: %s", typed, strings.Join(choices, ", "))
}
