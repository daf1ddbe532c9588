// Package builtin publishes the built-in catalogue: it makes publications of the tables in package khanhhoa. The
// command "catalogue publish" and the demo both use it.
//
// A province that has published an earlier State of 2025 takes its corrections by an [Update]. That is a three-way
// merge of what an earlier program carried, what this one carries, and what the province has made of it.
//
// Configuration tables are merged entry by entry. An entry that the province has added, changed or removed stays so.
// Its search words are joined with the built-in ones. Publishing twice changes nothing.
package builtin

import (
	"cmp"
	"errors"
	"slices"

	"motcua/directory"
	"motcua/directory/catalogue"
	"motcua/directory/catalogue/khanhhoa"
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
	annexes := s.Annexes()
	return server.Publication{
		Levels: s.Levels(), Offices: s.Offices(), Fields: s.Fields(), Calendar: new(khanhhoa.Calendar()),
		Procedures: s.Procedures(), Annexes: append(annexes, record(annexes, nil, nil)),
	}
}

// ToPublish is what of a State goes into a directory that holds some tables already. It refuses to lay one State
// over the other, for offices would change their names without a decree. For the State of 2025 see [UpdateOf].
func ToPublish(s khanhhoa.State, have catalogue.Tables, from directory.Date) (server.Publication, error) {
	if s == khanhhoa.TwoTiers {
		u, err := UpdateOf(have, from)
		return u.Publication, err
	}
	out := Tables()
	foundedIn2025 := func(o directory.Office) bool {
		return o.Valid.From == khanhhoa.ReformDay &&
			slices.ContainsFunc(out.Offices, func(old directory.Office) bool { return old.Code == o.Code })
	}
	if slices.ContainsFunc(have.Offices, foundedIn2025) || !khanhhoa.ProvinceOf(have.Offices).HasProjectCodes() {
		return out, errors.New("publish: this province has the two tiers of 2025; give --state 2025")
	}
	if have.Calendar != nil {
		out.Calendar = nil
	}
	keepContacts(out.Offices, have.Offices)
	out.Procedures = catalogue.Renew(out.Procedures, have, from)
	return out, nil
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
