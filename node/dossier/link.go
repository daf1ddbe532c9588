package dossier

import (
	"errors"

	"motcua/directory"
	"motcua/node/dossier/action"
)

// Linked puts a dossier into an account, or says that its account has been verified. From here on, that is the
// account of the state's Applicant.
type Linked struct {
	Account directory.AccountID `cbor:"1,keyasint"`
	SeenAt  string              `cbor:"2,keyasint"` // the office whose desk saw the account's owner with the card
	// Guest is who had it without an account, and has opened it at the portal of SeenAt.
	Guest   directory.AccountID `cbor:"180,keyasint,omitempty"`
	Checked Checker             `cbor:"1260,keyasint,omitempty"` // who has verified the account's owner
}

// Validate checks form and bounds.
func (b Linked) Validate() error {
	if !accountForm().MatchString(string(b.Account)) {
		return errors.New("no account")
	}
	return errors.Join(directory.OfficeCode(b.SeenAt).Validate(), b.Checked.Validate())
}

func (b Linked) facts() Facts { return Facts{To: b.SeenAt} }

func foldLinked(s State, _ Signed, b Linked) (State, error) {
	filed := &s.Submission
	claimed := b.Guest.IsGuest() && b.Guest == filed.Applicant.Account
	if filed.Intake == nil && !claimed && b.Account != filed.Applicant.Account {
		return s, chainError("a dossier that was filed online stays in its account")
	}

	if filed.CheckedBy() == Nobody {
		filed.Checked = b.Checked
	}
	filed.Applicant.Account = b.Account
	s.claimedUnchecked = b.Guest != "" && b.Checked == Nobody
	return s, nil
}

// Link puts a dossier into an account. The caller has checked that it is the account of the person concerned.
func Link(s State, a Act, b Linked) (Event, error) {
	return a.permitted(s, action.Linked, b)
}
