package khanhhoa

import (
	"slices"

	"motcua/directory"
)

// ReformDay is the day of the reform that ended the districts and joined Ninh Thuận to Khánh Hòa.
const ReformDay directory.Date = "2025-07-01"

// The decrees of that reform.
const (
	CommuneDecree = "Nghị quyết 1667/NQ-UBTVQH15"
)

// The People's Committee of the province, and its one-stop centre.
const (
	province directory.OfficeCode = "H32"
	centre   directory.OfficeCode = "H32.01"
)

// unit is an administrative unit, by the codes of the General Statistics Office.
type unit struct {
	Code     string         `json:"code"`
	Place    directory.Text `json:"place"`
	District string         `json:"district"`
	Became   []string       `json:"became"`
	Absorbed []string       `json:"absorbed"` // between 2019 and the reform
}

// department is a department of today, with those of 2019 that it took over.
type department struct {
	Code     directory.OfficeCode   `json:"code"`
	Name     directory.Text         `json:"name"`
	Absorbed []directory.OfficeCode `json:"absorbed"`
}

func (d department) office(parent directory.OfficeCode) directory.Office {
	valid := directory.Period{From: ReformDay}
	return directory.Office{
		Code: d.Code, Level: "department", Parent: parent, Valid: valid,
		Names: []directory.Named{{Text: d.Name, Valid: valid}},
	}
}

func officeOf(unit string) directory.OfficeCode { return province + "." + directory.OfficeCode(unit) }

// committee is the People's Committee of the unit.
func (u unit) committee(
	level directory.LevelID, parent directory.OfficeCode, valid directory.Period,
) directory.Office {
	name := directory.Text{VI: "Ủy ban nhân dân " + u.Place.VI, EN: "People’s Committee of " + u.Place.EN}
	return directory.Office{
		Code: officeOf(u.Code), Unit: u.Code, Level: level, Parent: parent, Place: u.Place, Valid: valid,
		Names: []directory.Named{{Text: name, Valid: valid}},
	}
}

// Offices2025 are the offices since [ReformDay], parents before children: the province, its one-stop centre, 14
// departments, and 65 communes, wards and the special zone. Each has the code of one office that went into it.
func Offices2025() []directory.Office {
	out := slices.DeleteFunc(Offices(), func(o directory.Office) bool { return o.Level != "province" })
	out[0].Address = directory.Text{
		VI: "Số 01 đường Trần Phú, phường Nha Trang", EN: "01 Trần Phú Street, Nha Trang Ward",
	}
	valid := directory.Period{From: ReformDay}
	for _, d := range read[[]department]("2025/departments.json") {
		out = append(out, d.office(province))
	}
	for _, u := range read[[]unit]("2025/units.json") {
		out = append(out, u.committee("commune", province, valid))
	}
	return out
}

// OfficesBeforeReform are the 16 districts and 194 communes that Khánh Hòa and Ninh Thuận had on the eve of
// [ReformDay], all under one province, after the offices of the province and the departments of [Offices].
// None of them has a last day, so that the reform can be replayed on them.
func OfficesBeforeReform() []directory.Office {
	out := slices.DeleteFunc(Offices(), func(o directory.Office) bool { return o.Unit != "" && o.Code != province })
	valid := out[0].Valid
	for _, u := range read[[]unit]("2025/districts.json") {
		out = append(out, u.committee("district", province, valid))
	}
	for _, u := range read[[]unit]("2025/former.json") {
		out = append(out, u.committee("commune", officeOf(u.District), valid))
	}
	return out
}

// Became leads each commune and department of [Offices] and [OfficesBeforeReform] to the offices of [Offices2025]
// that it went into. Eight communes were divided between several. An office whose code lives on is among its own
// successors. Districts are not listed: the decrees end them without one successor.
func Became() map[directory.OfficeCode][]directory.OfficeCode {
	out := map[directory.OfficeCode][]directory.OfficeCode{}
	for _, u := range read[[]unit]("2025/former.json") {
		for _, old := range append(u.Absorbed, u.Code) {
			for _, successor := range u.Became {
				out[officeOf(old)] = append(out[officeOf(old)], officeOf(successor))
			}
		}
	}
	for _, d := range read[[]department]("2025/departments.json") {
		for _, old := range append(d.Absorbed, d.Code) {
			out[old] = []directory.OfficeCode{d.Code}
		}
	}
	return out
}
