package province

import (
	"errors"
	"slices"

	"motcua/directory"
	"motcua/directory/catalogue"
	"motcua/directory/khanhhoa"
	"motcua/directory/server"
)

// TablesOf are the embedded tables of a State. Those of two tiers have no made-up telephone numbers.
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
	out.Procedures = catalogue.Renew(out.Procedures, have, from)
	return out, nil
}

// missing leaves alone what the province has. Only a procedure that is still that of 2019 gets its next version.
func missing(p server.Publication, have catalogue.Tables, from directory.Date) server.Publication {
	p.Levels = without(p.Levels, have.Levels, func(l directory.Level) string { return string(l.ID) })
	p.Offices = without(p.Offices, have.Offices, func(o directory.Office) string { return string(o.Code) })
	p.Fields = without(p.Fields, have.Fields, func(f directory.Field) string { return f.ID })
	p.Annexes = without(p.Annexes, have.Annexes, func(a directory.Annex) string { return a.Name })
	newest, outdated := have.Newest(), map[string]bool{}
	for _, old := range have.Current(from) {
		outdated[old.Code] = newest[old.Code].Version == 1 && old.Valid.From < khanhhoa.ReformDay
	}
	var carried []directory.Procedure
	for _, v := range p.Procedures {
		if outdated[v.Code] {
			v.Version, v.Valid.From = 2, from
		}
		if old := newest[v.Code]; old.Version < v.Version || old.Valid == v.Valid && old.Decision == v.Decision {
			carried = append(carried, v)
		}
	}
	p.Procedures = catalogue.Renew(carried, have, from)
	return p
}

func without[T any](all, have []T, id func(T) string) []T {
	return slices.DeleteFunc(all, func(x T) bool {
		return slices.ContainsFunc(have, func(y T) bool { return id(x) == id(y) })
	})
}

// demoOffices2025 are every office above the communes that has a step of some procedure, and five of the communes.
var demoOffices2025 = []demoOffice{
	{"H32.01", "trung-tam"},
	{"H32", "ubnd-tinh"},
	{"H32.02", "so-tu-phap"},
	{"H32.04", "so-noi-vu"},
	{"H32.06", "so-xay-dung"},
	{"H32.08", "so-tai-chinh"},
	{"H32.10", "so-nnmt"},
	{"H32.13", "so-y-te"},
	{"H32.14", "so-vhttdl"},
	{"H32.21", "khu-kinh-te"},
	{"H32.22651", "dien-khanh"},
	{"H32.22366", "nha-trang"},
	{"H32.22333", "bac-nha-trang"},
	{"H32.22759", "phan-rang"},
	{"H32.22736", "truong-sa"},
}

// Home is the commune of the demo's citizen.
func (p Plan) Home() (code directory.OfficeCode, slug, place string) {
	if p.State == khanhhoa.TwoTiers {
		return "H32.22651", "dien-khanh", "xã Diên Khánh"
	}
	return "H32.22693", "dien-an", "xã Diên An"
}
