package khanhhoa

import (
	"slices"

	"motcua/directory"
	"motcua/directory/reform"
)

// districtDecree is the amendment of the Constitution that ended the districts.
const districtDecree = "Nghị quyết 203/2025/QH15"

// Reform is the reform of communes and districts of [ReformDay], as a plan for a day and for the offices that a
// province has. It names the level of districts and none of them: the reading of its workbook finds their successors.
// The departments were merged by other decisions, and stay as they are.
func Reform(offices []directory.Office, on directory.Date) reform.Plan {
	p := reform.Plan{
		On: on, Levels: []reform.LevelChange{{ID: "district", Decision: districtDecree, Closes: true, To: "commune"}},
	}
	became, parts := Became(), map[directory.OfficeCode][]directory.OfficeCode{}
	needed := map[directory.OfficeCode]bool{}
	for _, o := range offices {
		if o.Level != "commune" || len(became[o.Code]) == 0 {
			continue
		}
		for _, code := range became[o.Code] {
			if needed[code] = true; code != o.Code {
				parts[o.Code] = append(parts[o.Code], code)
			}
		}
		if !slices.Contains(became[o.Code], o.Code) {
			p.Offices = append(p.Offices,
				reform.Change{Office: o.Code, Decision: CommuneDecree, Closes: true, To: parts[o.Code]})
		}
	}
	for _, u := range Offices2025() {
		c := reform.Change{
			Office: u.Code, Decision: CommuneDecree, To: parts[u.Code], Name: u.Names[0].Text, Place: u.Place,
			Parent: u.Parent,
		}
		if !slices.ContainsFunc(offices, func(o directory.Office) bool { return o.Code == u.Code }) {
			c.Opens, c.Level, c.Unit = true, u.Level, u.Unit
		}
		if needed[u.Code] {
			p.Offices = append(p.Offices, c)
		}
	}
	return p
}
