package terms

import (
	"slices"

	"motcua/directory"
	"motcua/node/base/sorting"
	"motcua/node/document/idcard"
	"motcua/node/dossier"
	"motcua/node/dossier/form"
	"motcua/node/dossier/form/meaning"
)

// Party is somebody whom a dossier is about, and who need not be its applicant.
type Party struct {
	Role meaning.Role
	// Questions say who it is. The first asks for the name.
	Questions []form.Field
}

// Parties lists the persons concerned.
func (t Terms) Parties() []Party {
	f, _ := form.Compile(t.Procedure.Form) // one that cannot be read names nobody
	return partiesOf(f)
}

// Identifying are the few questions that say whom and what a dossier is about, and the place on which limit or office
// depend. A counter asks them even where the form is on paper.
func (d Definition) Identifying() (all []form.Field) {
	f := d.form()
	if f == nil {
		return nil
	}

	for _, p := range partiesOf(f) {
		all = append(all, p.Questions...)
	}

	for _, q := range f.Fields() {
		switch m, _ := meaning.Of(q.ID); m.ID {
		case meaning.PlotNumber, meaning.PlotSheet, meaning.Serial, meaning.Business:
			all = append(all, q)
		case meaning.PlotArea: // a public notice must say it
			if slices.ContainsFunc(d.Procedure.Route, Posts) {
				all = append(all, q)
			}
		}
	}

	if plots, asked := f.Field(meaning.OldPlots); asked {
		for _, q := range plots.Columns() {
			if q.ID == "number" || q.ID == "sheet" {
				q.ID = plots.ID + ".1." + q.ID
				all = append(all, q)
			}
		}
	}

	places := []string{d.PlotField}
	for _, l := range d.Rules.Longer {
		places = append(places, l.Field)
	}
	sorting.Sort(places)
	for _, id := range slices.Compact(places) {
		if q, asked := f.Field(id); asked && id != "" {
			all = append(all, q)
		}
	}
	return all
}

// Posts tells whether a step posts a public notice.
func Posts(step directory.Step) bool {
	_, ok := dossier.Posting(step)
	return ok
}

func partiesOf(f *form.Form) (all []Party) {
	if f == nil {
		return nil
	}

	asked := map[string][]form.Field{}
	for _, q := range f.Fields() {
		if m, ok := meaning.Of(q.ID); ok {
			asked[m.ID] = append(asked[m.ID], q)
		}
	}

	for _, role := range meaning.Roles() {
		names := asked[role.ID(meaning.Name)]
		if !role.Concerned() || len(names) == 0 {
			continue
		}

		alwaysApplies := role.Applies() && names[0].Known != "" && asked[meaning.Relation] == nil
		if alwaysApplies {
			continue
		}

		p := Party{Role: role}
		for _, id := range identifiers(role) {
			if len(asked[id]) > 0 {
				p.Questions = append(p.Questions, asked[id][0])
			}
		}
		all = append(all, p)
	}
	return all
}

// identifiers are the meanings that tell a person from others.
func identifiers(role meaning.Role) []string {
	ids := []string{role.ID(meaning.Name), role.ID(meaning.Identity)}
	switch role {
	case meaning.Deceased:
		return append(ids, meaning.DayOfDeath)
	case meaning.Child: // it has no number yet
		return append(ids, role.ID(meaning.Born))
	}
	return ids
}

// Unnamed lists the persons concerned whom a submission names neither in its answers nor as its applicant.
func (t Terms) Unnamed(s dossier.Submission) (roles []meaning.Role) {
	for _, p := range t.Parties() {
		name := p.Questions[0]
		alwaysAsked := name.Required && (len(name.Shown) == 0 || name.Copies())
		if alwaysAsked && form.At(s.Answers, name.ID) == "" && !p.isApplicantOf(s) {
			roles = append(roles, p.Role)
		}
	}
	return roles
}

func (p Party) isApplicantOf(s dossier.Submission) bool {
	switch p.Role {
	case meaning.Wife:
		return idcard.SexOf(s.Applicant.Identity) == idcard.Female
	case meaning.Husband:
		return idcard.SexOf(s.Applicant.Identity) == idcard.Male
	case meaning.Child:
		in := s.Handing()
		isNewborn := s.Applicant.Identity == "" && in != nil && in.Authority.Kind == dossier.Related
		return isNewborn || p.Questions[0].Known != ""
	}
	return p.Role.Applies()
}
