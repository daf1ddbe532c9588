package reuse

import (
	"cmp"
	"slices"
	"strings"

	"motcua/node/casework/customer"
	"motcua/node/document/idcard"
	"motcua/node/dossier"
	"motcua/node/dossier/documentkind"
	"motcua/node/dossier/form"
)

// self is the group under which a dossier also offers what its form says of the person concerned. A form may have that
// person as the requester, the mother or the owner.
const self = "_self"

// A dossier offers what its form says of who filed it for another, and of the spouse in a marriage, in the same way.
const (
	filer  = "_filer"
	spouse = "_spouse"
)

// groupsAbout returns the groups of a form whose name and number are a person's. Roles are those that the person has:
// "subject", "filer", "woman", "man". A group that is marked for one of them needs no number, and no name as long as
// it has none.
func groupsAbout(f *form.Form, values map[string]string, who dossier.Applicant, roles ...string) (out []string) {
	for _, g := range f.Parts() {
		q, ok := f.Field(g.ID + ".name")
		if g.Kind != form.Group || !ok {
			continue
		}
		name, number := values[q.ID], cmp.Or(values[g.ID+".paper.number"], values[g.ID+".identity"])
		marked := slices.Contains(roles, strings.TrimSuffix(q.Known, ".name"))
		numbered := number != "" && who.Identity != ""
		named := customer.SameName(who.Name, name)
		if numbered && number == who.Identity && named || !numbered && marked && (named || name == "") {
			out = append(out, g.ID)
		}
	}
	return out
}

// addPeople adds the answers about the people of a submission under self, filer and spouse.
func addPeople(values map[string]string, f *form.Form, s dossier.Submission) {
	own := groupsAbout(f, values, s.Applicant, "subject", "filer")
	addGroups(values, f, self, own...)
	if s.Filer != nil {
		addGroups(values, f, filer, groupsAbout(f, values, s.Filer.Person, "filer")...)
	}
	for one, other := range map[string]string{"wife": "husband", "husband": "wife"} {
		if slices.Contains(own, one) {
			addGroups(values, f, spouse, other)
		}
	}
}

// addGroups copies the answers of some groups. A place or paper comes whole from the first group that has it.
func addGroups(values map[string]string, f *form.Form, to string, groups ...string) {
	for _, id := range groups {
		g, _ := f.Field(id)
		for _, part := range g.Parts {
			if values[id+".name"] == "" || len(answersUnder(values, to+part.ID[len(id):])) > 0 {
				continue
			}
			for _, answer := range answersUnder(values, part.ID) {
				values[to+answer[len(id):]] = values[answer]
			}
		}
	}
}

// answersUnder lists the ids that are answered at or below an id.
func answersUnder(values map[string]string, id string) (out []string) {
	for other := range values {
		if other == id || strings.HasPrefix(other, id+".") {
			out = append(out, other)
		}
	}
	return out
}

// Ask notes which questions of a form are open. Subject and Filer must be set. A table, place or paper that is begun
// takes nothing more, so that two are never mixed.
func (n *Need) Ask(f *form.Form, answers []byte) {
	values := f.Values(answers)
	n.Fields = slices.DeleteFunc(slices.Clone(f.Fields()), func(q form.Field) bool {
		return len(answersUnder(values, wholeOf(f.Parts(), q))) > 0
	})
	n.wholes = map[string]string{}
	for _, q := range n.Fields {
		n.wholes[q.ID] = wholeOf(f.Parts(), q)
	}
	child, ok := f.Field("child.name")
	n.newborn = ok && child.Known == ""
	inMarriage := map[string]string{idcard.Female: "woman", idcard.Male: "man"}[idcard.SexOf(n.Subject.Identity)]
	roles := []string{"subject", cmp.Or(inMarriage, "subject")}
	if same(n.Subject, n.Filer.Name, n.Filer.Identity) {
		n.subjects = groupsAbout(f, values, n.Subject, append(roles, "filer")...)
		return
	}
	n.subjects, n.filers = groupsAbout(f, values, n.Subject, roles...), groupsAbout(f, values, n.Filer, "filer")
}

// wholeOf is the id of the place or paper that a question is part of, or else its own.
func wholeOf(parts []form.Field, q form.Field) string {
	for _, p := range parts {
		if q.Under(p.ID) && p.Kind == form.Group && !p.OneLine() {
			return wholeOf(p.Parts, q)
		}
		if q.Under(p.ID) {
			return p.ID
		}
	}
	return q.ID
}

// ofFiler is the need for what the form asks about the person who files for another.
func (n Need) ofFiler() Need {
	about := func(q form.Field) bool { return !slices.ContainsFunc(n.filers, q.Under) }
	return Need{
		Procedure: n.Procedure, Subject: n.Filer, subjects: n.filers, wholes: n.wholes,
		Fields: slices.DeleteFunc(slices.Clone(n.Fields), about),
	}
}

// isDeclaration tells whether a question is a box that is ticked anew each time. One that opens a part of its group,
// such as "abroad", belongs to the answers there.
func (n Need) isDeclaration(q form.Field) bool {
	opens := strings.Contains(q.ID, ".") && slices.ContainsFunc(n.Fields, func(other form.Field) bool {
		return other.DependsOn(q.ID)
	})
	return q.Kind == form.Boolean && !opens
}

// sources are the answers of an earlier dossier for a question, by the ids that they get. A table has many.
func (n Need) sources(q form.Field, t documentkind.Topic, d Past) map[string]string {
	out := map[string]string{}
	if t.ID == "" {
		for _, id := range d.Answered {
			if id == q.ID || strings.HasPrefix(id, q.ID+".") {
				out[id] = id
			}
		}
		return out
	}
	source := t.Source(n.Procedure, q.ID, d.Procedure, d.Answered)
	if i := slices.IndexFunc(n.subjects, q.Under); source == "" && i >= 0 && t.Own {
		source = t.Source(n.Procedure, self+q.ID[len(n.subjects[i]):], d.Procedure, d.Answered)
	}
	if source != "" {
		out[q.ID] = source
	}
	return out
}
