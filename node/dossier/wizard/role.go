package wizard

import (
	"slices"

	"motcua/node/dossier/form"
)

// The roles. One of them in a line of [Event.Same] says whose name the fields of that line hold.
const (
	roleAccount = "@account" // the owner of the account
	roleAnother = "@another" // somebody who need not be that owner
)

// hasRole tells whether the line of a fact names a role.
func (j *JointForm) hasRole(key fact, role string) bool {
	return key.line >= 0 && slices.Contains(j.same[key.line], role)
}

// namesSubject tells whether a question asks for the name of the person concerned.
func namesSubject(q form.Field) bool { return q.Known == "subject.name" || q.ID == "person_name" }

// castRoles notes which names of a part are the account's, and whether its person concerned is somebody else. That is
// also so where the name comes from somebody whom no account fills in, such as a newborn or the deceased.
func (j *JointForm) castRoles(part *Part) {
	for _, q := range part.form.Fields() {
		key, _ := j.factOf(part.Procedure, q)
		from, shared := part.shared[q.ID]
		ofStranger := shared && from.field.Known == "" && !namesSubject(from.field)
		switch {
		case j.hasRole(key, roleAccount) && key.rest == "" && q.Kind == form.Text:
			part.ownNames = append(part.ownNames, q.ID)
		case namesSubject(q) && (j.hasRole(key, roleAnother) || ofStranger):
			part.anotherName = q.ID
		}
	}
}

// OwnNames are the ids of the questions that the event answers with the name of the account, such as the seller's.
func (p Part) OwnNames() []string { return p.ownNames }

// ForAnother tells that the person concerned need not be the owner of the account, who only files.
func (p Part) ForAnother() bool { return p.anotherName != "" }

// Unnamed tells that the part is for another person, whom its answers do not name.
func (p Part) Unnamed(answers []byte) bool {
	return p.ForAnother() && form.At(answers, p.anotherName) == ""
}
