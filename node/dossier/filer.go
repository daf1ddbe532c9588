package dossier

import (
	"errors"
	"fmt"
	"slices"

	"motcua/crypto/digest"
	"motcua/crypto/signed"
	"motcua/directory"
)

// Filer is who files online for another person or for an organisation. The submission's Applicant is the person
// concerned, and its Account is where the dossier lies: the giver's under a mandate, else the filer's own.
type Filer struct {
	Person    Applicant `cbor:"1,keyasint"`
	Authority Authority `cbor:"2,keyasint"`
	// Relation is the id in the annex of papers, and As what the filer is to the person concerned. A mandate has none.
	Relation string         `cbor:"3,keyasint,omitempty"`
	As       directory.Text `cbor:"4,keyasint,omitzero"`
	// Papers are asked for because of the relation. Waived are the procedure's requirements that they replace.
	Papers []directory.Requirement `cbor:"5,keyasint,omitempty"`
	Waived []string                `cbor:"6,keyasint,omitempty"`
	// Proved and GiverProved tell whose identity was proved when it was filed.
	Proved      bool `cbor:"7,keyasint,omitempty"`
	GiverProved bool `cbor:"8,keyasint,omitempty"`
}

// MaxFilerPapers bounds the papers that a relation adds.
const MaxFilerPapers = 8

// Reused says from which dossier a paper was taken, with the consent of who filed.
type Reused struct {
	Blob   digest.Digest `cbor:"1,keyasint"` // of the attachment here
	Code   string        `cbor:"2,keyasint"`
	Office string        `cbor:"3,keyasint"`
	Result bool          `cbor:"4,keyasint,omitempty"` // that dossier has produced it
}

// Adjust returns a procedure with the requirements that hold for this filer, who may be nil.
func (f *Filer) Adjust(p directory.Procedure) directory.Procedure {
	if f != nil {
		waived := func(r directory.Requirement) bool { return slices.Contains(f.Waived, r.ID) }
		p.Requirements = append(slices.DeleteFunc(slices.Clone(p.Requirements), waived), f.Papers...)
	}
	return p
}

// Or returns the filer as a counter would record one, or else in. Both may be nil.
func (f *Filer) Or(in *Intake) *Intake {
	if f == nil {
		return in
	}
	return &Intake{Channel: Online, Filer: f.Person, Authority: f.Authority}
}

// Handing says who handed the submission in, at a counter or online. It is nil where the applicant filed online.
func (s Submission) Handing() *Intake { return s.Filer.Or(s.Intake) }

// agentOf is who sent a reply under a mandate, "" if nobody did or there is no reply.
func agentOf(reply *signed.Record) string {
	if reply == nil {
		return ""
	}
	r, _ := ReadReply(*reply) // Apply has read it
	return r.Agent
}

// filerAnswers tells that the dossier lies in the filer's account, so that nobody else can reply online.
func (in *Intake) filerAnswers() bool {
	return in != nil && in.Channel == Online && !in.Authority.Mandate
}

func (s Submission) validFiler() error {
	var errs []error
	for _, r := range s.Reused {
		errs = append(errs, validNames(r.Code, r.Office))
	}
	f := s.Filer
	switch {
	case len(s.Reused) > len(s.Attachments):
		return errors.New("submission: more papers are used again than it has")
	case f == nil:
		return errors.Join(errs...)
	case f.Authority.Kind > Representing:
		return newer("authority", f.Authority.Kind)
	case s.Intake != nil || f.Person.Name == "" || f.Authority.Kind == 0:
		return errors.New("submission: who files online for another has a name and an authority")
	case len(f.Papers) > MaxFilerPapers || len(f.Waived) > MaxAttachments:
		return fmt.Errorf("submission: a relation asks for at most %d papers", MaxFilerPapers)
	case f.Authority.Date != "":
		errs = append(errs, f.Authority.Date.Validate())
	}
	for _, r := range f.Papers {
		errs = append(errs, validNames(r.ID, r.Name.VI, r.Name.EN, r.Note.VI, r.Note.EN))
	}
	return errors.Join(append(errs, f.Person.bounded(), validNames(f.Waived...),
		validNames(f.Relation, f.As.VI, f.As.EN, f.Authority.Relation, f.Authority.Number))...)
}
