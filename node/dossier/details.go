package dossier

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
)

// Details are the parts of a dossier that an office can correct.
type Details struct {
	Applicant Applicant `cbor:"1,keyasint"`
	Filer     Applicant `cbor:"2,keyasint,omitzero"`
	Authority Authority `cbor:"3,keyasint,omitzero"`
	Subject   string    `cbor:"4,keyasint,omitempty"` // this and Sets only of what a counter received
	Sets      uint8     `cbor:"5,keyasint,omitempty"`
	Papers    []Handed  `cbor:"6,keyasint,omitempty"`
	Answers   []byte    `cbor:"7,keyasint,omitempty"` // JSON object; a correction that leaves them alone has none
}

// Details are those of now.
func (s State) Details() Details { return DetailsOf(s.Submission, s.Corrections) }

// DetailsOf reads the details of a submission to which its corrections were applied. One that was filed online has no
// Intake, so its papers received are those of the last correction.
func DetailsOf(s Submission, all []Correction) Details {
	d := Details{Applicant: s.Applicant, Answers: s.Answers}
	if in := s.Handing(); in != nil {
		d.Filer, d.Authority, d.Subject, d.Sets, d.Papers = in.Filer, in.Authority, in.Subject, in.Sets, in.Papers
	}
	if n := len(all); n > 0 {
		d.Papers = all[n-1].Now.Papers
	}
	return d
}

// Equal tells whether both say the same.
func (d Details) Equal(o Details) bool {
	return d.Applicant == o.Applicant && d.Filer == o.Filer && d.Authority == o.Authority && d.Subject == o.Subject &&
		d.Sets == o.Sets && slices.Equal(d.Papers, o.Papers) && bytes.Equal(d.Answers, o.Answers)
}

// Validate checks form and bounds.
func (d Details) Validate() error {
	switch {
	case d.Authority.Kind > Representing:
		return newer("authority", d.Authority.Kind)
	case d.Applicant.Name == "" || (d.Filer.Name == "") != (d.Authority.Kind == 0):
		return errors.New("a person without a name, or a filer without an authority")
	case d.Applicant.Account != "" && !accountForm().MatchString(string(d.Applicant.Account)):
		return errors.New("the applicant's account is no account id")
	case len(d.Answers) > 0 && !json.Valid(d.Answers) || len(d.Answers) > MaxAnswers:
		return fmt.Errorf("answers are no JSON or over %d bytes", MaxAnswers)
	case len(d.Papers) > MaxAttachments:
		return fmt.Errorf("%d documents, at most %d", len(d.Papers), MaxAttachments)
	}
	errs := []error{
		d.Applicant.bounded(), d.Filer.bounded(), validNames(d.Authority.Relation, d.Authority.Number),
		validText("subject", d.Subject, false),
	}
	if d.Authority.Date != "" {
		errs = append(errs, d.Authority.Date.Validate())
	}
	for _, p := range d.Papers {
		errs = append(errs, p.Validate())
	}
	return errors.Join(errs...)
}

// with returns the submission with other details. What its channel does not record is dropped.
func (s Submission) with(d Details) Submission {
	if s.Applicant = d.Applicant; len(d.Answers) > 0 {
		s.Answers = d.Answers
	}
	if s.Intake != nil {
		in := *s.Intake
		in.Filer, in.Authority, in.Subject, in.Sets, in.Papers = d.Filer, d.Authority, d.Subject, d.Sets, d.Papers
		s.Intake = &in
	}
	if s.Filer != nil {
		f := *s.Filer
		f.Person, f.Authority = d.Filer, d.Authority
		s.Filer = &f
	}
	return s
}

// Merge applies to the details of now what somebody has changed from was to want. It is false if one of those values
// has been changed to a third meanwhile. The answers count as one value, and so do the papers. Accounts stay.
func (d Details) Merge(was, want Details) (Details, bool) {
	ok := mergePerson(&d.Applicant, was.Applicant, want.Applicant) && mergePerson(&d.Filer, was.Filer, want.Filer) &&
		merge(&d.Authority, was.Authority, want.Authority) && merge(&d.Subject, was.Subject, want.Subject) &&
		merge(&d.Sets, was.Sets, want.Sets) && mergeList(&d.Papers, was.Papers, want.Papers) &&
		(len(want.Answers) == 0 || mergeList(&d.Answers, was.Answers, want.Answers))
	return d, ok
}

func mergePerson(p *Applicant, was, want Applicant) bool {
	return merge(&p.Name, was.Name, want.Name) && merge(&p.Identity, was.Identity, want.Identity) &&
		merge(&p.Phone, was.Phone, want.Phone) && merge(&p.Email, was.Email, want.Email) &&
		merge(&p.Address, was.Address, want.Address)
}

func merge[T comparable](now *T, was, want T) bool {
	if *now == was {
		*now = want
	}
	return was == want || *now == want
}

func mergeList[T comparable](now *[]T, was, want []T) bool {
	if slices.Equal(*now, was) {
		*now = want
	}
	return slices.Equal(was, want) || slices.Equal(*now, want)
}
