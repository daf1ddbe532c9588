package verdict

import "cmp"

// Reason is why a key, a server or a delegation has ended: what a person wrote, or one of the codes below.
type Reason string

// The reasons that the directory itself gives. Append only.
const (
	Reenrolled        Reason = "reason:reenrolled"
	KeysReplaced      Reason = "reason:keys_replaced"
	RecoveredWithout  Reason = "reason:recovered_without"
	DelegationOver    Reason = "reason:delegation_over"
	DelegationCut     Reason = "reason:delegation_cut"
	DelegatorLostRole Reason = "reason:delegator_lost_role"
	DelegateLeft      Reason = "reason:delegate_left"
	HandedOver        Reason = "reason:handed_over"
	RestrictedAgain   Reason = "reason:restricted_again"
)

var reasons = map[Reason]string{
	Reenrolled:        "replaced by a new enrolment",
	KeysReplaced:      "its keys were replaced",
	RecoveredWithout:  "the directory was recovered without it",
	DelegationOver:    "over",
	DelegationCut:     "cut to what the delegator has",
	DelegatorLostRole: "the delegator has the role no more",
	DelegateLeft:      "who received it serves in the office no more",
	HandedOver:        "the office has closed, and has handed everything over",
	RestrictedAgain:   "repeated after a recovery of the directory",
}

// Words returns the reason for people. What a person wrote stays as it is.
func (r Reason) Words() string { return cmp.Or(reasons[r], string(r)) }
