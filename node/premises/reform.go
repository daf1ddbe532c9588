package premises

import (
	"bytes"

	"motcua/directory"
	"motcua/directory/reform"
	"motcua/node/dossier"
)

// readRules is the annex of reforms, read once for each body.
type readRules struct {
	body []byte
	reform.Rules
}

// Heirs tells who has the work of whom today.
func (r *Routes) Heirs() reform.Map {
	m := reform.Map{On: r.Today(), Find: r.Directory.Office}
	if a, published := r.Catalogue.Annex(reform.Annex, m.On); published {
		known := r.rules.Load()
		if known == nil || !bytes.Equal(known.body, a.Body) {
			known = &readRules{a.Body, reform.ReadRules(a)}
			r.rules.Store(known)
		}
		m.Rules = known.Rules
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
