package dossier

import (
	"slices"

	"motcua/crypto/digest"
	"motcua/directory"
)

// slipRenewed ends what the slips and receipts before it have opened.
type slipRenewed struct {
	Reason string `cbor:"1,keyasint"`
}

// Validate checks form and bounds.
func (b slipRenewed) Validate() error { return validText("reason", b.Reason, true) }

func (b slipRenewed) facts() Facts { return Facts{Note: b.Reason} }

func (slipRenewed) fromText(_ State, _ Plan, text string) (eventBody, *Rule) {
	return slipRenewed{text}, unless(text != "", RuleReason)
}

func foldSlipRenewed(s State, e Signed, _ slipRenewed) (State, error) {
	s.SlipFrom = e.Event.Seq
	if s.Submission.Applicant.Account.IsGuest() { // the visits of who filed it end too
		id := e.ID()
		s.Submission.Applicant.Account = SlipHolder(s.Submission.Code, id[:])
	}
	return s, nil
}

// SlipHolder is the id of the guest who holds a dossier's slip: a prefix, the submission code, a dot, and 128 bits in
// hex. These follow from a key that only holders of the chain know.
func SlipHolder(submission string, key []byte) directory.AccountID {
	sum := digest.Of(slices.Concat([]byte("motcua slip id v1\n"), key))
	return directory.AccountID(directory.GuestPrefix + "slip." + submission + "." + sum.String()[:32])
}

// hasSlip allows an action for a dossier that is in no account.
func hasSlip(t *attempt) *Rule {
	if id := t.Submission.Applicant.Account; id == "" || id.IsGuest() {
		return nil
	}
	return said(RuleFixed, "Hồ sơ nằm trong một tài khoản, nên giấy hẹn không mở được hồ sơ.",
		"The dossier is in an account, so its slip opens nothing.")
}

// isAnother tells whether a correction may put another person in the place of one. Adding a number does not.
func isAnother(was, now Applicant) bool {
	if was.Identity == "" {
		return was.Name != now.Name && was.Phone != "" && was.Phone != now.Phone
	}
	return was.Identity != now.Identity
}

// ReplacesPerson tells whether the dossier was another person's before, as after the scan of a wrong card. Its
// applicant is then shown nothing of what it said until then.
func (b Rectified) ReplacesPerson() bool {
	was, now := b.Was.Applicant, b.Now.Applicant
	return was.Name != now.Name && isAnother(was, now)
}

// OwnFrom is the Seq of the last correction that has replaced the person, 0 for none.
func OwnFrom(all []Correction) uint64 {
	for _, c := range slices.Backward(all) {
		if c.ReplacesPerson() {
			return c.Seq
		}
	}
	return 0
}
