package dossier

import (
	"slices"

	"motcua/directory"
)

// Checker is who has checked that the applicant is the person whose name and number were given. Append only.
type Checker uint8

// The checkers.
const (
	Nobody         Checker = 0 // name and number were only typed
	Clerk          Checker = 1 // who saw the identity card
	NationalSignIn Checker = 2
)

// Validate refuses a checker of a later release.
func (c Checker) Validate() error {
	if c > NationalSignIn {
		return newer("checker", c)
	}
	return nil
}

// CheckerOf returns who has verified the owner of an account.
func CheckerOf(a directory.Account) Checker {
	switch {
	case !a.Proved():
		return Nobody
	case a.Proofs.Identity == directory.ByNational:
		return NationalSignIn
	}
	return Clerk
}

// CheckedBy returns who has checked the person who filed. Under a mandate, that is the person who gave it.
func (s Submission) CheckedBy() Checker {
	switch {
	case s.Checked != Nobody:
		return s.Checked
	case s.Intake.sawCard():
		return Clerk
	case s.Intake == nil && s.Applicant.Account == "": // only the National Portal files online without one
		return NationalSignIn
	}
	return Nobody
}

// WasReturnedWithoutCard tells whether the result was handed over, and nobody has recorded to whom.
func (s State) WasReturnedWithoutCard() bool {
	return s.Status == StatusReturned && s.Collected.Collector.Name == ""
}

// identityDocument is the id of the requirement that asks for the identity card.
const identityDocument = "identity"

// sawCard tells whether the clerk has ticked the card, or has confirmed it among the documents. In may be nil.
func (in *Intake) sawCard() bool {
	if in == nil {
		return false
	}

	isCard := func(h Handed) bool { return h.Requirement == identityDocument && !h.Held }
	return in.CardSeen || in.Channel == InPerson && slices.ContainsFunc(in.Papers, isCard)
}
