package account

import (
	"motcua/directory"
	"motcua/directory/catalogue"
	"motcua/node/account/staff"
	"motcua/node/web/sampler"
	"motcua/node/web/ui"
)

func sampleColleagues(s *sampler.Sampler) {
	l, roles := s.Lang, []directory.Role{directory.DeskOfficer, directory.Specialist}
	fields, name := []ui.Option{{Value: "civil_status", Label: s.Say("Hộ tịch", "Civil status")}}, "Trần Thị Bích Ngọc"
	put := func(name string, p ui.TillPage, faults ...ui.Problem) {
		p.Form = ui.Form{Once: "once", Problems: faults}
		s.Put(name, sampleAdminFrame(s), p)
	}
	put("colleague", AddColleague(l, nil, roles, fields, 57))
	put("colleague-workbook-errors", AddColleagues(l, roles, fields, 57),
		ui.Problem{Text: l.T("colleague.row", "4", l.T("colleague.bad_role", "Chủ tịch"))})
	row := []ui.Cell{{Text: name, Small: "ngocttb.22693"}, {Text: l.Role("desk")}, {Text: l.T("colleague.made")}}
	left := catalogue.Omissions{{Sheet: "Trang 2", Rows: []int{0, 1}, Why: catalogue.NoHeadings}}
	put("colleague-preview", previewColleagues(l, staff.List{LeftOut: left}, [][]ui.Cell{row}))
	put("colleague-letters", AddedColleagues(l, [][]ui.Cell{row}, 1, 1))
	put("colleague-roles", NarrowRoles(l, []ui.Field{
		{Name: "of-1", Label: name, Kind: ui.CheckField, Value: "true"},
	}))
}
