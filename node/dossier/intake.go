package dossier

import (
	"errors"
	"fmt"
	"unicode/utf8"

	"motcua/directory"
)

// Intake is what an officer records of a dossier that is received at a counter. The submission's Applicant is the
// person concerned (chủ hồ sơ); who hands it in and who helps are kept apart from that person.
type Intake struct {
	Channel Channel `cbor:"1,keyasint"`
	// InCharge is the office that decides, where that is not the receiving one.
	InCharge     string `cbor:"2,keyasint,omitempty"`
	Organisation bool   `cbor:"3,keyasint,omitempty"` // the Applicant is one, and its Identity is a tax code
	// Filer hands it in, with an Authority. Both are zero where the person concerned does.
	Filer     Applicant `cbor:"4,keyasint,omitzero"`
	Authority Authority `cbor:"5,keyasint,omitzero"`
	Helper    Applicant `cbor:"6,keyasint,omitzero"` // has no right to the dossier
	// CardSeen says that the officer saw the identity card of who stood at the counter: the Filer, if there is one.
	CardSeen bool     `cbor:"7,keyasint,omitempty"`
	Papers   []Handed `cbor:"8,keyasint,omitempty"`
	Sets     uint8    `cbor:"9,keyasint,omitempty"`  // số bộ hồ sơ; 0 stands for one
	Subject  string   `cbor:"10,keyasint,omitempty"` // what is asked for, beyond the name of the procedure
	ReturnBy string   `cbor:"11,keyasint,omitempty"` // AtDesk, ByPost or Electronic; "" stands for AtDesk
	PostItem string   `cbor:"12,keyasint,omitempty"` // the carrier's number, of what came by post
	Officer  string   `cbor:"13,keyasint"`           // name of who received it, and checked identity and authority
	// ReturnAt is the office at whose desk the result is collected, where that is another.
	ReturnAt string `cbor:"130,keyasint,omitempty"`
}

// Channel is the way by which a dossier came. Append only.
type Channel uint8

// The channels.
const (
	Online   Channel = 0 // from the applicant's own account; it has no Intake
	InPerson Channel = 1
	Postal   Channel = 2
	Assisted Channel = 3 // online in the person's own name, with an officer's help
)

// Authority is the right by which somebody files for another.
type Authority struct {
	Kind     AuthorityKind  `cbor:"1,keyasint"`
	Relation string         `cbor:"2,keyasint,omitempty"` // kinship, or the post in the organisation
	Number   string         `cbor:"3,keyasint,omitempty"` // of the paper of authority
	Date     directory.Date `cbor:"4,keyasint,omitempty"`
	// Mandate says that Number is the code of a mandate which was in force, by the directory.
	Mandate bool `cbor:"5,keyasint,omitempty"`
}

// AuthorityKind is the ground of an Authority. Append only.
type AuthorityKind uint8

// The grounds.
const (
	Authorised   AuthorityKind = 1 // by a paper (ủy quyền), which has a number or a date
	Related      AuthorityKind = 2 // as parent, child, spouse or guardian
	Representing AuthorityKind = 3 // as the legal representative of an organisation
)

// Handed is a paper that was handed in: one that the procedure requires, or another, by its title.
type Handed struct {
	Requirement string `cbor:"1,keyasint,omitempty"`
	Title       string `cbor:"2,keyasint,omitempty"`
	Originals   uint8  `cbor:"3,keyasint,omitempty"`
	Certified   uint8  `cbor:"4,keyasint,omitempty"`
	Copies      uint8  `cbor:"5,keyasint,omitempty"` // plain ones
	Held        bool   `cbor:"6,keyasint,omitempty"` // the office has it already, and did not ask for it
	Shown       bool   `cbor:"7,keyasint,omitempty"` // it was looked at and given back
}

// Channel is the way by which the submission came.
func (s Submission) Channel() Channel {
	if s.Intake == nil {
		return Online
	}
	return s.Intake.Channel
}

// ForAnother is the office in charge of a submission that another office received for it, else "".
func (s Submission) ForAnother() string {
	if s.Intake == nil {
		return s.InCharge
	}
	return s.Intake.InCharge
}

// Contact is who gets the notices of a dossier: the person concerned, or who handed it in if that person has neither
// phone nor e-mail, or cannot reply. In is [Submission.Handing].
func Contact(a Applicant, in *Intake) Applicant {
	if in.filerAnswers() || in != nil && a.Phone == "" && a.Email == "" {
		return in.Filer
	}
	return a
}

func (s Submission) validIntake() error {
	switch {
	case s.InCharge != "" && (s.Intake != nil || s.InCharge == s.Office):
		return errors.New("submission: only an online filing at another office names the office in charge so")
	case s.InCharge != "":
		return directory.OfficeCode(s.InCharge).Validate()
	case s.Intake == nil:
		return nil
	case s.Portal != s.Office || s.Intake.InCharge == s.Office:
		return errors.New("submission: what a counter receives begins at its own office")
	}
	return s.Intake.Validate()
}

// Validate checks form and bounds.
func (in Intake) Validate() error {
	switch {
	case in.Channel > Assisted:
		return newer("channel", in.Channel)
	case in.Authority.Kind > Representing:
		return newer("authority", in.Authority.Kind)
	case in.Channel == Online || in.Officer == "":
		return errors.New("intake by no channel or officer")
	case (in.Filer.Name == "") != (in.Authority.Kind == 0):
		return errors.New("who files for another has a name and an authority")
	case len(in.Papers) > MaxAttachments:
		return fmt.Errorf("%d documents, at most %d", len(in.Papers), MaxAttachments)
	}
	errs := []error{
		validText("subject", in.Subject, false), in.Filer.bounded(), in.Helper.bounded(),
		validNames(in.Authority.Relation, in.Authority.Number, in.PostItem, in.Officer),
	}
	if in.InCharge != "" {
		errs = append(errs, directory.OfficeCode(in.InCharge).Validate())
	}
	if in.Authority.Date != "" {
		errs = append(errs, in.Authority.Date.Validate())
	}
	if in.ReturnAt != "" {
		errs = append(errs, Delivery{Method: in.ReturnBy, Desk: in.ReturnAt}.Validate())
	}
	if in.ReturnBy != "" {
		errs = append(errs, Returned{Method: in.ReturnBy}.Validate())
	}
	for _, p := range in.Papers {
		errs = append(errs, p.Validate())
	}
	return errors.Join(errs...)
}

// Validate checks form and bounds.
func (h Handed) Validate() error {
	switch {
	case (h.Requirement == "") == (h.Title == "") || len(h.Requirement) > 40:
		return errors.New("a document has either a requirement or a title")
	case max(h.Originals, h.Certified, h.Copies) == 0 && !h.Held && !h.Shown:
		return errors.New("a document of which nothing was handed in")
	}
	return validNames(h.Title)
}

func (a Applicant) bounded() error {
	return validNames(string(a.Account), a.Name, a.Identity, a.Phone, a.Email, a.Address)
}

func validNames(texts ...string) error {
	for _, t := range texts {
		if len(t) > MaxName || !utf8.ValidString(t) {
			return fmt.Errorf("a detail is no text, or over %d bytes", MaxName)
		}
	}
	return nil
}
