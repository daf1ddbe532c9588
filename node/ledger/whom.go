package ledger

import (
	"slices"

	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/premises"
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
	return w.Filer.Adjust(p)
}

// People returns the person concerned of what a citizen files, and the filer if that is another. W may be nil.
func (w *Whom) People(c premises.Citizen) (dossier.Applicant, *dossier.Filer) {
	switch {
	case w != nil:
		subject, f := w.Subject, w.Filer
		subject.Account, f.Person, f.Proved = c.ID, premises.Details(c.Person()), c.Person().Proved()
		f.Authority.Mandate, f.GiverProved = false, false // a draft may have come as a file
		return subject, &f
	case c.Agent != nil:
		return premises.Details(c.Account), c.Agent.Filer()
	}
	return premises.Details(c.Account), nil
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
