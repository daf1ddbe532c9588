package present

import (
	"cmp"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/casework/customer"
	"motcua/node/casework/query"
	"motcua/node/dossier"
	"motcua/node/store/env"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

func filerRows(l i18n.Lang, in *dossier.Intake) []ui.Row {
	who, right := in.Filer, in.Authority
	if who.Name == "" {
		return nil
	}
	ground := l.T("counter.ground." + NameIn(Grounds, right.Kind))
	if right.Mandate {
		ground = l.T("mandate.ground")
	}
	return append(PersonRows(l, who), FilledRows(l,
		"counter.ground", ground, "counter.ground_number", right.Number,
		"counter.ground_date", OptionalDay(l, right.Date), "counter.relation", right.Relation,
	)...)
}

// OriginWords names the dossier and office from which a reused paper or result comes.
func OriginWords(c *site.Request, r dossier.Reused) string {
	office := c.Lookup.OfficeName(c, directory.OfficeCode(r.Office))
	if r.Result {
		return c.Lang.T("reuse.result_of", r.Code, office)
	}
	return c.Lang.T("reuse.paper_of", r.Code, office)
}

// SubjectOf returns the name of the person for whom a draft is filed, or "" if that is its writer.
func SubjectOf(who env.Citizen, d query.Draft) string {
	if subject, filer := d.For.People(who); filer != nil {
		return subject.Name
	}
	return ""
}

// WithSubject adds to the name of a procedure what the dossier is about, but for the reader's own name.
func WithSubject(procedure, subject string, who env.Citizen) string {
	if name, object, _ := strings.Cut(subject, " · "); customer.SameName(name, who.Person().Name) {
		subject = object
	}
	if subject == "" {
		return procedure
	}
	return procedure + " – " + subject
}

// SubjectGroup shows the details of the person for whom a dossier is filed.
func SubjectGroup(c *site.Request, who dossier.Applicant) ui.Group {
	return ui.Group{Title: c.Lang.T("counter.subject"), Rows: PersonRows(c.Lang, who)}
}

// FilerGroup says who has filed online for another, and how much of that is proved.
func FilerGroup(c *site.Request, f *dossier.Filer) ui.Group {
	in := f.Or(nil)
	in.Authority.Relation = cmp.Or(c.In(f.As), in.Authority.Relation)
	rows := filerRows(c.Lang, in)
	proof := map[bool]string{true: c.Lang.T("whom.proved"), false: c.Lang.T("whom.unproved")}
	rows = append(rows, ui.Rows(c.Lang, "whom.filer_proof", proof[f.Proved])...)
	if f.Authority.Mandate {
		rows = append(rows, ui.Rows(c.Lang, "whom.giver_proof", proof[f.GiverProved])...)
	}
	return ui.Group{Title: c.Lang.T("counter.filer"), Rows: rows}
}

// whomGroups show who has filed a dossier online for whom, and which papers came from earlier dossiers. The desk
// shows the person concerned by itself.
func whomGroups(c *site.Request, v query.Dossier) (out []ui.Group) {
	if v.Filer != nil && c.Site == ui.Portal {
		out = append(out, SubjectGroup(c, v.Applicant))
	}
	if v.Filer != nil {
		filer, checked := *v.Filer, v.CheckedBy() != dossier.Nobody // perhaps only since it was filed
		filer.Proved = filer.Proved || checked && !filer.Authority.Mandate
		filer.GiverProved = filer.GiverProved || checked
		out = append(out, FilerGroup(c, &filer))
	}
	origins := ui.Group{Title: c.Lang.T("reuse.origins")}
	for _, f := range v.Papers {
		if i := slices.IndexFunc(v.Reused, func(r dossier.Reused) bool { return r.Blob == f.Blob }); i >= 0 {
			origins.Rows = append(origins.Rows, ui.Row{Label: f.Name, Value: OriginWords(c, v.Reused[i])})
		}
	}
	if len(origins.Rows) > 0 {
		out = append(out, origins)
	}
	return out
}

// CheckedRow says who has checked the applicant.
func CheckedRow(l i18n.Lang, by dossier.Checker) ui.Row {
	words := map[dossier.Checker]string{
		dossier.Nobody: "whom.unproved", dossier.Clerk: "checked.clerk", dossier.NationalSignIn: "checked.national",
	}
	return ui.Row{Label: l.T("checked.label"), Value: l.T(words[by])}
}
