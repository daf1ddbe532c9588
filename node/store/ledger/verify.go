package ledger

import (
	"fmt"
	"slices"

	"motcua/crypto/digest"
	"motcua/crypto/signed"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/dossier/status"
	"motcua/node/store"
	"motcua/replication"
)

// These invariants hold in every store. An office's self-audit checks them, and so do the tests of a whole province.

// KeysOfStored finds the keys of stored events. It ignores revocations: an event was judged by them when it arrived.
func KeysOfStored(find func(digest.Digest) (replication.Peer, bool)) dossier.KeyOf {
	return func(office string, _ int64, signer digest.Digest) (*signed.PublicKey, error) {
		p, known := find(signer)
		if !known || p.Keys == nil {
			return nil, fmt.Errorf("key %s: %w", signer.Short(), replication.ErrUnknown)
		}
		if string(p.Name) != office {
			return nil, fmt.Errorf("key %s is not one of %s's: %w", signer.Short(), office, signed.ErrSignature)
		}
		return p.Keys.Sign, nil
	}
}

// CheckWriter checks that an office has written each event of a chain, until it handed the chain over to the next.
func CheckWriter(chain []dossier.Signed, writer string) error {
	for _, signed := range chain {
		e := signed.Event
		if e.KeptFor != "" { // dossier.VerifiedAmong judges whether it is a successor
			writer = e.Office
		}
		if e.Office != writer {
			return fmt.Errorf("event %d of chain %s, %s's, was written by %s", e.Seq, e.Chain.Short(), writer, e.Office)
		}
		if e.Kind == action.HandedOver {
			b, err := dossier.BodyOf[dossier.HandedOver](e)
			if err != nil {
				return err
			}
			writer = b.To
		}
	}
	return nil
}

// CheckRow checks that a row says what its chain says. It is for the office that keeps the chain: at any other, the
// row may be ahead of the copy.
func CheckRow(r store.Row, s dossier.State) error {
	var wrong string
	switch {
	case !s.IsChild && r.Code != s.Code:
		wrong = "code"
	case !mayShow(s, dossier.Status(r.Status)):
		wrong = "status"
	case slices.Contains(Buckets(), Bucket(r.Bucket)) == s.Ended():
		wrong = "list"
	case s.Ended(): // a hand-over dates its row anew
		return nil
	case r.Updated < s.At && r.Kind != store.RowSubmission: // a message does not cost a submission its turn
		wrong = "last change"
	case r.Due != status.Due(&s):
		wrong = "due date"
	default:
		return nil
	}
	return fmt.Errorf("%s is listed with another %s than its chain has", LineCode(r), wrong)
}

// mayShow tells whether a chain has a status under some plan. The plan changes with the edition, and the row does not.
func mayShow(s dossier.State, code dossier.Status) bool {
	switch {
	case s.Ended():
		return code == s.Status
	case s.Paused():
		return code == dossier.StatusSupplement
	case s.Status == dossier.StatusSubmitted:
		return code == s.Status || code == dossier.StatusResubmitted
	}
	return code == s.Status || code == dossier.StatusWaiting || code == dossier.StatusDone
}
