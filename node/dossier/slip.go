package dossier

import (
	"errors"
	"slices"
	"strings"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/dossier/action"
)

// slipRenewed ends what the slips and receipts before it have given.
type slipRenewed struct {
	Reason   string `cbor:"1,keyasint"`
	CardSeen bool   `cbor:"2,keyasint,omitempty"` // of who gets the new slip
	// Delivery takes the place of one that the holder of an earlier slip may have chosen. It is zero for no change.
	Delivery Delivery `cbor:"3,keyasint,omitzero"`
}

// Validate checks form and bounds.
func (b slipRenewed) Validate() error {
	return errors.Join(validText("reason", b.Reason, true), b.Delivery.Validate())
}

func (b slipRenewed) facts() Facts { return Facts{Note: b.Reason} }

// RenewSlip makes the slips of a root chain void. CardSeen says that the clerk has seen the applicant's card.
func RenewSlip(chain []Signed, s State, a Act, reason string, cardSeen bool) (Event, error) {
	if r := permit(action.SlipRenewed, s, Plan{}, a); r != nil {
		return Event{}, r
	}

	b := slipRenewed{Reason: strings.TrimSpace(reason), CardSeen: cardSeen}
	if b.Reason == "" {
		return Event{}, rule(RuleReason)
	}
	if known := deliveryKnownAtDesk(chain); known != s.Submission.Delivery {
		b.Delivery = known.Wished(s.Submission.Applicant, s.Submission.Intake)
	}
	if b.Delivery.Validate() != nil { // the post, for somebody without an address
		b.Delivery = Delivery{Method: AtDesk}
	}
	return a.event(s, action.SlipRenewed, b)
}

// deliveryKnownAtDesk is the delivery as it was filed, or as the dossier's own desk has last set it.
func deliveryKnownAtDesk(chain []Signed) Delivery {
	var s State
	var known Delivery
	for _, e := range chain {
		s, _ = Apply(s, e) // the caller has replayed the chain
		chosen, isChoice, _ := bodyAs[DeliveryChosen](e.Event)
		if s.Length == 1 || isChoice && chosen.Via == "" || e.Event.Kind == action.SlipRenewed {
			known = s.Submission.Delivery
		}
	}
	return known
}

func foldSlipRenewed(s State, e Signed, b slipRenewed) (State, error) {
	wasUnchecked := s.Submission.CheckedBy() == Nobody
	s = s.withoutSlips(e)

	if b.CardSeen && wasUnchecked {
		if s.Submission.Intake == nil { // whoever filed it may be somebody else
			s = s.heldBySlip(e)
		}
		s.Submission.Checked = Clerk
	}
	if b.Delivery != (Delivery{}) {
		s.Submission.Delivery = b.Delivery
	}
	s.Choices = 0
	return s, nil
}

// withoutSlips makes the slips before an event void. A guest's visits end too, and so does an unchecked claim.
func (s State) withoutSlips(e Signed) State {
	s.SlipFrom = e.Event.Seq
	if s.Submission.Applicant.Account.IsGuest() || s.claimedUnchecked {
		return s.heldBySlip(e)
	}
	return s
}

// heldBySlip gives a dossier to the holder of the slip that an event gives.
func (s State) heldBySlip(e Signed) State {
	id := e.ID()
	s.Submission.Applicant.Account = SlipHolder(s.Submission.Code, id[:])
	s.claimedUnchecked = false
	return s
}

// SlipHolder is the id of the guest who holds a dossier's slip: a prefix, the submission code, a dot, and 128 bits in
// hex. These follow from a key that only holders of the chain know.
func SlipHolder(submission string, key []byte) directory.AccountID {
	sum := digest.Of(slices.Concat([]byte("motcua slip id v1\n"), key))
	return directory.AccountID(directory.GuestPrefix + "slip." + submission + "." + sum.String()[:32])
}
