package console

import (
	"fmt"
	"strings"

	"motcua/directory"
	"motcua/directory/catalogue"
	"motcua/node/dossier/status"
	"motcua/node/dossier/terms/branch"
)

// lintBranches checks the body of the annex [directory.BranchesAnnex].
func lintBranches(body []byte, t catalogue.Tables) (found []catalogue.Finding) {
	m := branch.Map{On: t.On, Find: branch.Among(t.Offices)}
	refuse := func(path, format string, args ...any) {
		found = append(found, badAnnex(path, fmt.Sprintf(format, args...)))
	}
	if err := catalogue.DecodeStrictly(body, &m.Book); err != nil {
		refuse("", "%v", err)
		return found
	}

	servedBy := map[directory.OfficeCode]directory.OfficeCode{}
	for i, b := range m.Branches {
		path := fmt.Sprintf("branches[%d]", i)
		if !m.IsBelow(b.Office, m.Parent(b.Office)) {
			refuse(path, "%s không trực thuộc sở nào (no office below a department)", b.Office)
		}

		for _, code := range b.Communes {
			commune, _ := m.Find(code)
			if commune.Unit == "" || commune.Parent == "" {
				refuse(path, "%s không phải xã, phường (no commune)", code)
			} else if other := servedBy[code]; other != "" {
				refuse(path, "%s đã thuộc chi nhánh %s (served twice)", catalogue.OfficeCell(commune, t.On), other)
			}
			servedBy[code] = b.Office
		}
	}

	procedures := t.Newest()
	for _, kept := range m.Kept {
		code, step, _ := strings.Cut(kept, "/")
		if status.StepIndex(procedures[code].Route, step) < 0 {
			refuse("kept", "không có bước %s (no such PROCEDURE/STEP)", kept)
		}
	}

	for _, code := range m.Procedures {
		if _, known := procedures[code]; !known && len(m.Branches) > 0 {
			found = append(found, catalogue.Finding{Code: catalogue.NotInCatalogue, Path: "procedures", Args: []string{code}})
		}
	}
	return found
}
