package about

import (
	"cmp"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/directory/normalize"
	"motcua/node/base/codelist"
	"motcua/node/base/i18n"
	"motcua/node/base/sorting"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// Offices lists the open offices, or those that match a query.
type Offices struct {
	ui.Form
	Query  string
	Levels []Level // the nearest to the citizen first
	Total  int
}

// Level is a level of administration with its offices.
type Level struct {
	Name    string
	Offices []Office
}

// Office is where to go and whom to call.
type Office struct {
	ui.Office
	Formerly string // the places that it has taken over
	Portal   string
}

func (Offices) PageFile() string             { return "about-offices" }
func (Offices) PageTitle(l i18n.Lang) string { return l.T("about.offices") }

// Open tells whether so few were found that they need not be folded.
func (p Offices) Open() bool { return p.Total <= 5 }

func (p *pages) offices(c *site.Request) ui.Page {
	tables, out := p.host.Offices, Offices{Query: site.Typed(c.R.URL.Query(), "q")}
	out.Problems = site.SearchFaults(c.Lang, out.Query)
	former := formerNames(c, out.Query)
	found, hours := p.findOffices(out.Query, c.Date(), former), ""
	if days, ok := p.host.Edition.Calendar(); ok {
		hours = c.Lang.Hours(days.Sessions)
	}
	levels := slices.Clone(tables.Levels(c.Date()))
	sorting.SortStableFunc(levels, func(a, b directory.Level) int { return cmp.Compare(a.Rank, b.Rank) })
	for _, l := range levels {
		level := Level{Name: c.In(l.Name)}
		for _, o := range found {
			if o.Level == l.ID {
				level.Offices = append(level.Offices, p.office(c, o, hours, former[o.Unit]))
			}
		}
		if len(level.Offices) > 0 {
			out.Levels, out.Total = append(out.Levels, level), out.Total+len(level.Offices)
		}
	}
	return out
}

// findOffices looks for the query as a phrase, and then for its words. People know many places by their former names,
// which the shared list of communes has.
func (p *pages) findOffices(query string, on directory.Date, former map[string]string) []directory.Office {
	var byPhrase, byWords []directory.Office
	words := normalize.AlikeWords(query)
	for _, o := range p.host.Offices.Offices(on) {
		names := []string{string(o.Code), o.Address.VI, former[o.Unit]}
		for _, x := range append(p.host.Offices.Formerly(o.Code), o) {
			for _, n := range x.Names {
				names = append(names, n.Text.VI, n.Text.EN, strings.Replace(n.Text.VI, "Ủy ban nhân dân", "UBND", 1))
			}
		}
		known := " " + normalize.Alike(strings.Join(names, " ")) + " "
		lacks := func(w string) bool { return !strings.Contains(known, " "+w) }
		if !lacks(strings.Join(words, " ") + " ") {
			byPhrase = append(byPhrase, o)
		} else if !slices.ContainsFunc(words, lacks) {
			byWords = append(byWords, o)
		}
	}
	if byPhrase == nil {
		byPhrase = byWords
	}
	normalize.Sort(byPhrase, func(o directory.Office) string { return placeOf(o, on).VI })
	return byPhrase
}

// formerNames says by the codes of today's communes which former name a query may mean.
func formerNames(c *site.Request, query string) map[string]string {
	const most = 20
	out := map[string]string{}
	if communes, ok := c.Lists().Named(codelist.Communes); ok {
		for _, m := range communes.Search(query, most) {
			out[m.Code] = m.Former
		}
	}
	return out
}

func placeOf(o directory.Office, on directory.Date) directory.Text {
	return cmp.Or(o.PlaceOn(on), o.NameOn(on))
}

func (p *pages) office(c *site.Request, o directory.Office, hours, foundAs string) Office {
	o = c.Lookup.Contact(c, o.Code)
	out := Office{
		Name: c.NameOf(o), Place: i18n.Upper(c.In(placeOf(o, c.Date()))), Phone: o.Phone,
		Address: c.In(o.Address), Hours: hours}
	var former []string
	for _, x := range p.host.Offices.Formerly(o.Code) {
		former = append(former, c.In(placeOf(x, x.Valid.To)))
	}
	out.Formerly = cmp.Or(i18n.Address(former...), foundAs)
	if n, ok := p.host.Offices.Node(o.Code); ok && n.Revoked == 0 && n.Portal != "" && o.Code != c.Here {
		out.Portal = strings.TrimSuffix(n.Portal, "/") + c.Base() + "/"
	}
	return out
}
