package sample

import (
	"motcua/directory"
	"motcua/node/page"
)

func sampleColleagues(s *sampler) {
	l, roles := s.l, []directory.Role{directory.DeskOfficer, directory.Specialist}
	fields, name := []page.Option{{Value: "civil_status", Label: s.t("Hộ tịch", "Civil status")}}, "Trần Thị Bích Ngọc"
	put := func(name string, p page.TillPage, faults ...page.Problem) {
		p.Form = page.Form{Once: "once", Problems: faults}
		s.put(name, sampleAdminFrame(s), p)
	}
	put("colleague", page.AddColleague(l, nil, roles, fields, 57))
	put("colleague-workbook-errors", page.AddColleagues(l, roles, fields, 57),
		page.Problem{Text: l.T("colleague.row", "4", l.T("colleague.bad_role", "Chủ tịch"))})
	row := []page.TillCell{{Text: name, Small: "ngocttb.22693"}, {Text: l.Role("desk")}, {Text: l.T("colleague.made")}}
	put("colleague-letters", page.AddedColleagues(l, [][]page.TillCell{row}, 1, 1))
	put("colleague-roles", page.NarrowRoles(l, []page.Field{
		{Name: "of-1", Label: name, Kind: page.CheckField, Value: "true"},
	}))
}
