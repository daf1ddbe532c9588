package console

import (
	"fmt"
	"slices"

	"motcua/directory"
	"motcua/directory/catalogue"
	"motcua/directory/reform"
	"motcua/node/dossier/terms/branch"
)

// noDepartments is the body of [reform.DepartmentsAnnex] while none is published.
func noDepartments() []byte { return []byte(`{"level": "department", "offices": []}`) }

// lintDepartments checks the body that an editor has written. A closed office may stay while it has a successor.
func lintDepartments(body []byte, t catalogue.Tables) (found []catalogue.Finding) {
	const lastDay = "9999-12-31" // the table has no dates
	refuse := func(path, why string) {
		found = append(found, badAnnex(path, why))
	}
	var table reform.Departments
	if err := catalogue.DecodeStrictly(body, &table); err != nil {
		refuse("", err.Error())
		return found
	}

	if !slices.ContainsFunc(t.Levels, func(l directory.Level) bool { return l.ID == table.Level }) {
		refuse("level", fmt.Sprintf("không có cấp %q (no such level)", table.Level))
	}

	find, seen := branch.Among(t.Offices), map[string]bool{}
	for _, line := range table.Offices {
		if len(directory.Standing(line.Office, lastDay, find)) == 0 {
			refuse(string(line.Office), "không có cơ quan này, hoặc không ai tiếp quản (no such office, or no successor)")
		}
		for _, id := range line.Fields {
			if !slices.ContainsFunc(t.Fields, func(f directory.Field) bool { return f.ID == id }) {
				refuse(id, "không có lĩnh vực này (no such field)")
			}
		}
		for _, id := range slices.Concat(line.Fields, line.Procedures) {
			if seen[id] {
				refuse(id, "được ghi hai lần (named twice)")
			}
			seen[id] = true
		}
	}
	return found
}
