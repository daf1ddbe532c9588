package ledger

import (
	"slices"

	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/dossier/terms"
	"motcua/node/store/env"
)

// Whom is the person or organisation for which a draft is written without a mandate.
type Whom struct {
	Subject dossier.Applicant `cbor:"1,keyasint"` // has no Name until the filer has said who it is
	Filer   dossier.Filer     `cbor:"2,keyasint"` // without its Person
}

// Open tells that the draft is for somebody else who is not named yet.
func (w *Whom) Open() bool { return w != nil && w.Subject.Name == "" }

// Adjust returns a procedure with the requirements that the relation needs. W may be nil.
func (w *Whom) Adjust(p directory.Procedure) directory.Procedure {
	if w == nil {
		return p
	}
	return terms.Adjust(p, &w.Filer, nil)
}

// People returns the person concerned of what a citizen files, and the filer if that is another. W may be nil.
func (w *Whom) People(c env.Citizen) (dossier.Applicant, *dossier.Filer) {
	switch {
	case w != nil:
		subject, f := w.Subject, w.Filer
		subject.Account, f.Person, f.Proved = c.ID, env.Details(c.Person()), c.Person().Proved()
		f.Authority.Mandate, f.GiverProved = false, false // a draft may have come as a file
		return subject, &f
	case c.Agent != nil:
		return env.Details(c.Account), c.Agent.Filer()
	}
	return env.Details(c.Account), nil
}

// StillReused are the origins of the papers that the draft still has.
func (d Draft) StillReused() (out []dossier.Reused) {
	for _, r := range d.Reused {
		if slices.ContainsFunc(d.Papers, func(a dossier.Attachment) bool { return a.Blob == r.Blob }) {
			out = append(out, r)
		}
	}
	return out
}

// WrittenBy sets Person and Giver, without their accounts.
func (d *Draft) WrittenBy(c env.Citizen) {
	person, giver := env.Details(c.Person()), env.Details(c.Account)
	person.Account, giver.Account = "", ""
	if d.Person, d.Giver = &person, nil; c.Agent != nil {
		d.Giver = &giver
	}
}

// AtDesk is for whom the Person of a draft comes to a desk, nil for nobody else. The desk finds a mandate by itself.
func (d Draft) AtDesk() *Whom {
	if d.For != nil || d.Giver == nil {
		return d.For
	}
	return &Whom{Subject: *d.Giver, Filer: dossier.Filer{Authority: dossier.Authority{Kind: dossier.Authorised}}}
}

// OpenedBy is for whom the draft of a file is in a citizen's hands. A relation holds for the Person alone. Where it is
// not plain, the citizen is asked again.
func (d Draft) OpenedBy(c env.Citizen) *Whom {
	subject := *d.Person
	if w := d.AtDesk(); w != nil {
		subject = w.Subject
	}
	switch {
	case subject.Identity != "" && !directory.ValidIdentity(subject.Identity):
	case d.For != nil && d.Giver == nil && d.Person.Identity == c.Identity:
		return d.For
	case subject.Identity == c.Identity:
		return nil
	}
	return &Whom{}
}
