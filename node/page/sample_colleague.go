package page

import "motcua/directory"

func sampleColleagues(s *sampler) {
	l, roles := s.l, []directory.Role{directory.DeskOfficer, directory.Specialist}
	fields, name := []Option{{Value: "civil_status", Label: s.t("Hộ tịch", "Civil status")}}, "Trần Thị Bích Ngọc"
	put := func(name string, p TillPage, faults ...Problem) {
		p.Form = Form{"once", faults}
		s.put(name, s.adminFrame(), p)
	}
	put("colleague", AddColleague(l, nil, roles, fields, 57))
	put("colleague-workbook-errors", AddColleagues(l, roles, fields, 57),
		Problem{Text: l.T("colleague.row", "4", l.T("colleague.bad_role", "Chủ tịch"))})
	row := []TillCell{{Text: name, Small: "ngocttb.22693"}, {Text: l.Role("desk")}, {Text: l.T("colleague.made")}}
	put("colleague-letters", AddedColleagues(l, [][]TillCell{row}, 1, 1))
	put("colleague-roles", NarrowRoles(l, []Field{{Name: "of-1", Label: name, Kind: CheckField, Value: "true"}}))
}
