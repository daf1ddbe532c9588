package dossier

import (
	"errors"

	"motcua/directory"
	"motcua/node/dossier/action"
)

// Linked puts a dossier that a counter received into the account of the person concerned. From here on, that is the
// account of the state's Applicant.
type Linked struct {
	Account directory.AccountID `cbor:"1,keyasint"`
	SeenAt  string              `cbor:"2,keyasint"` // the office whose desk saw the account's owner with the card
	// Guest is who filed it without an account, and has shown code and phone at the portal of SeenAt.
	Guest directory.AccountID `cbor:"180,keyasint,omitempty"`
}

// Validate checks form and bounds.
func (b Linked) Validate() error {
	if !accountForm().MatchString(string(b.Account)) {
		return errors.New("no account")
	}
	return directory.OfficeCode(b.SeenAt).Validate()
}

func (b Linked) facts() Facts { return Facts{To: b.SeenAt} }

func foldLinked(s State, _ Signed, b Linked) (State, error) {
	claimed := b.Guest.IsGuest() && b.Guest == s.Submission.Applicant.Account
	if s.Submission.Intake == nil && !claimed {
		return s, chainError("a dossier that was filed online stays in its account")
	}
	s.Submission.Applicant.Account = b.Account
	return s, nil
}

// Link puts a dossier into an account. The caller has checked that it is the account of the person concerned.
func Link(s State, a Act, b Linked) (Event, error) {
	return a.permitted(s, action.Linked, b)
}
