package env

import (
	"cmp"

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
	if a, published := r.Catalogue.Annex(reform.DepartmentsAnnex, m.On); published {
		m.Departments = parsed(&r.departments, a.Body, func() reform.Departments { return reform.ReadDepartments(a) })
	}
	return m
}

// HeirFor is who has today what an office had of a dossier, for which the root office answers.
func (r *Routes) HeirFor(office string, s dossier.Submission, root string) string {
	p, _ := r.Catalogue.Procedure(s.Procedure, s.ProcVersion)
	return string(r.Heirs().Heir(directory.OfficeCode(office), matterOf(p, s, root)))
}

// AddresseeOf is [Routes.Addressee] for a chain of a dossier. After a split it is the successor that the plan gives
// this chain.
func (r *Routes) AddresseeOf(chain, root dossier.State) string {
	office := chain.Answers()
	switch {
	case chain.IsChild:
		return r.AddresseeOfPart(office, root)
	case r.IsGone(office):
		return r.HeirFor(office, root.Submission, "")
	}
	return office
}

// AddresseeOfPart is [Routes.AddresseeOf] for the part of a dossier that an office was asked for.
func (r *Routes) AddresseeOfPart(office string, root dossier.State) string {
	if !r.IsGone(office) {
		return office
	}
	return r.HeirFor(office, root.Submission, cmp.Or(root.Submission.ForAnother(), root.Answers()))
}

func matterOf(p directory.Procedure, s dossier.Submission, root string) reform.Matter {
	return reform.Matter{
		Procedure: p.Code, Field: p.Field, Address: s.Applicant.Address,
		Root: directory.OfficeCode(root), Portal: directory.OfficeCode(s.Portal),
	}
}
