package premises

import (
	"motcua/directory"
	"motcua/directory/reform"
	"motcua/node/dossier"
)

// Heirs tells who has the work of whom today.
func (r *Routes) Heirs() reform.Map {
	m := reform.Map{On: r.Today(), Find: r.Directory.Office}
	if a, published := r.Catalogue.Annex(reform.Annex, m.On); published {
		m.Rules = parsed(&r.rules, a.Body, func() reform.Rules { return reform.ReadRules(a) })
	}
	return m
}

// HeirFor is who has today what an office had of a dossier, for which the root office answers.
func (r *Routes) HeirFor(office string, s dossier.Submission, root string) string {
	p, _ := r.Catalogue.Procedure(s.Procedure, s.ProcVersion)
	return string(r.Heirs().Heir(directory.OfficeCode(office), matterOf(p, s, root)))
}

func matterOf(p directory.Procedure, s dossier.Submission, root string) reform.Matter {
	return reform.Matter{
		Procedure: p.Code, Field: p.Field, Address: s.Applicant.Address,
		Root: directory.OfficeCode(root), Portal: directory.OfficeCode(s.Portal),
	}
}
