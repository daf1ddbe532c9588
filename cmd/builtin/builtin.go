// Package builtin publishes the built-in catalogue: it makes publications of the tables in package khanhhoa. The
// command "catalogue publish" and the demo both use it.
package builtin

import (
	"cmp"
	"errors"
	"slices"

	"motcua/directory"
	"motcua/directory/catalogue"
	"motcua/directory/khanhhoa"
	"motcua/directory/server"
)

// Tables are the embedded public tables of 2019.
func Tables() server.Publication {
	calendar := khanhhoa.Calendar()
	return server.Publication{
		Levels: khanhhoa.Levels(), Offices: khanhhoa.Offices(), Fields: khanhhoa.Fields(), Calendar: &calendar,
		Procedures: khanhhoa.Procedures(),
	}
}

// TablesOf are the embedded tables of a State.
func TablesOf(s khanhhoa.State) server.Publication {
	if s != khanhhoa.TwoTiers {
		return Tables()
	}
	return server.Publication{
		Levels: s.Levels(), Offices: s.Offices(), Fields: s.Fields(), Calendar: new(khanhhoa.Calendar()),
		Procedures: s.Procedures(), Annexes: s.Annexes(),
	}
}

// ToPublish is what of a State goes into a directory that holds some tables already. It refuses to lay one State
// over the other, for offices would change their names without a decree.
func ToPublish(s khanhhoa.State, have catalogue.Tables, from directory.Date) (server.Publication, error) {
	out := TablesOf(s)
	district := func(o directory.Office) bool { return o.Level == "district" && o.Valid.Contains(from) }
	foundedIn2025 := func(o directory.Office) bool {
		return o.Valid.From == khanhhoa.ReformDay &&
			slices.ContainsFunc(out.Offices, func(old directory.Office) bool { return old.Code == o.Code })
	}
	switch {
	case s == khanhhoa.TwoTiers && slices.ContainsFunc(have.Offices, district):
		return out, errors.New("publish: this province has districts; carry out their reform first " +
			"(motcua reform --help), then publish --state 2025")
	case s == khanhhoa.TwoTiers:
		return missing(out, have, from), nil
	case slices.ContainsFunc(have.Offices, foundedIn2025):
		return out, errors.New("publish: this province has the two tiers of 2025; give --state 2025")
	}
	keepContacts(out.Offices, have.Offices)
	out.Procedures = catalogue.Renew(out.Procedures, have, from)
	return out, nil
}

// missing leaves alone what the province has changed. What is still as a release carried it is renewed.
func missing(p server.Publication, have catalogue.Tables, from directory.Date) server.Publication {
	p.Levels = without(p.Levels, have.Levels, func(l directory.Level) string { return string(l.ID) })
	p.Offices = without(p.Offices, have.Offices, func(o directory.Office) string { return string(o.Code) })
	p.Fields = without(p.Fields, have.Fields, func(f directory.Field) string { return f.ID })
	p.Annexes = dueAnnexes(p.Annexes, have.Annexes, from)
	newest, outdated, of2019 := have.Newest(), map[string]bool{}, map[string]bool{}
	for _, old := range have.Procedures {
		of2019[old.Code] = of2019[old.Code] || old.Valid.From < khanhhoa.ReformDay
	}
	for _, old := range have.Current(from) {
		outdated[old.Code] = newest[old.Code].Version == 1 && old.Valid.From < khanhhoa.ReformDay
	}
	var carried []directory.Procedure
	for _, v := range p.Procedures {
		old := newest[v.Code]
		if outdated[v.Code] {
			v.Version, v.Valid.From = 2, from
		} else if of2019[v.Code] && old.Version == 2 && old.Decision == v.Decision { // as the case above once put it
			v.Version, v.Valid.From = 2, old.Valid.From
		}
		if old.Version < v.Version || old.Valid == v.Valid && old.Decision == v.Decision {
			carried = append(carried, v)
		}
	}
	p.Procedures = catalogue.Renew(carried, have, from)
	p.Annexes = withMarks(p, have, from)
	return p
}

func without[T any](all, have []T, id func(T) string) []T {
	return slices.DeleteFunc(all, func(x T) bool {
		return slices.ContainsFunc(have, func(y T) bool { return id(x) == id(y) })
	})
}

// keepContacts gives offices the telephone numbers and addresses that the province has entered.
func keepContacts(offices, have []directory.Office) {
	for _, old := range have {
		if i := slices.IndexFunc(offices, func(o directory.Office) bool { return o.Code == old.Code }); i >= 0 {
			o := &offices[i]
			o.Phone, o.Address = cmp.Or(old.Phone, o.Phone), cmp.Or(old.Address, o.Address)
		}
	}
}
