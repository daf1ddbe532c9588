package centre

import (
	"fmt"
	"slices"

	"motcua/directory"
	"motcua/directory/catalogue"
	"motcua/directory/reform"
	"motcua/node/internal/catalogue/branch"
)

// noDepartments is the body of [reform.DepartmentsAnnex] while none is published.
func noDepartments() []byte { return []byte(`{"level": "department", "fields": [], "procedures": []}`) }

// lintDepartments checks the body that an editor has written. A closed office may stay while it has a successor.
func lintDepartments(body []byte, t catalogue.Tables) (found []catalogue.Finding) {
	refuse := func(path, why string) {
		found = append(found, catalogue.Finding{Code: catalogue.BadAnnex, Path: path, Args: []string{why}})
	}
	var table reform.Departments
	if err := catalogue.DecodeStrictly(body, &table); err != nil {
		refuse("", err.Error())
		return found
	}

	if !slices.ContainsFunc(t.Levels, func(l directory.Level) bool { return l.ID == table.Level }) {
		refuse("level", fmt.Sprintf("không có cấp %q (no such level)", table.Level))
	}
	for _, line := range table.Fields {
		if !slices.ContainsFunc(t.Fields, func(f directory.Field) bool { return f.ID == line.ID }) {
			refuse(line.ID, "không có lĩnh vực này (no such field)")
		}
	}

	find, seen := branch.Among(t.Offices), map[string]bool{}
	for _, line := range slices.Concat(table.Fields, table.Procedures) {
		if len(directory.Standing(line.Office, t.On, find)) == 0 {
			refuse(line.ID, fmt.Sprintf("cơ quan %q không hoạt động (no open office, and no successor)", line.Office))
		}
		if seen[line.ID] {
			refuse(line.ID, "được ghi hai lần (named twice)")
		}
		seen[line.ID] = true
	}
	return found
}
