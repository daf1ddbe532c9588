package dossier

import (
	"fmt"
	"slices"

	"motcua/crypto/digest"
	"motcua/crypto/signed"
	"motcua/directory"
	"motcua/node/dossier/action"
)

// KeyOf returns the signing key that an office had at a time (Unix milliseconds), or why there is none. An office may
// have had several: signer is the ID of the one wanted.
type KeyOf func(office string, at int64, signer digest.Digest) (*signed.PublicKey, error)

// Verify checks that every event of a chain, from its first, was signed by the office it names and hangs on the one
// before, that the office changes only from a hand-over to its taking by the office named there, and that a submission
// or reply inside was signed by its portal. What the events mean is for Replay. The error wraps
// signed.ErrSignature, ErrChain, ErrMalformed or that of key.
//
// It refuses the events of a keeper, whose right only the directory shows: use [VerifiedAmong] for those.
func Verify(chain []Signed, key KeyOf) error {
	_, err := Verified(chain, key)
	return err
}

// Verified is Verify that also tells how many events are good, from the first on.
func Verified(chain []Signed, key KeyOf) (good int, err error) {
	return VerifiedAmong(chain, key, func(directory.OfficeCode) (none directory.Office, _ bool) { return none, false })
}

// VerifiedAmong is Verified with the offices of the directory. A chain that has ended may go on at a successor of its
// last writer; for any other office the error wraps ErrKeeper.
func VerifiedAmong(
	chain []Signed, key KeyOf, find func(directory.OfficeCode) (directory.Office, bool),
) (good int, err error) {
	for i, e := range chain {
		err := verifyOne(chain, i, key)
		if err == nil && i > 0 {
			err = verifyKeeper(chain[i-1].Event, e.Event, find)
		}
		if err != nil {
			return i, fmt.Errorf("event %d of chain %s: %w", i, e.Event.Chain.Short(), err)
		}
	}
	if len(chain) == 0 {
		return 0, chainError("empty chain")
	}
	return len(chain), nil
}

func verifyOne(chain []Signed, i int, key KeyOf) error {
	e, prev := chain[i], State{}
	if i > 0 {
		p := chain[i-1]
		prev = State{Chain: p.Event.Chain, Head: p.ID(), Length: uint64(i), Office: p.Event.Office, At: p.Event.At}
		if p.Event.Kind == action.HandedOver {
			b, err := BodyOf[HandedOver](p.Event)
			if err != nil {
				return err
			}
			prev.Successor = b.To
		}
		if undecided(chain[:i]) {
			prev.Status = StatusSubmitted
		}
	}
	if err := follows(prev, e.Event); err != nil {
		return err
	}
	if err := key.verify(e.Record, EventLabel, e.Event.Office, e.Event.At); err != nil {
		return err
	}
	return verifyEnclosed(e, key)
}

// undecided tells whether a chain is that of a submission which nobody has accepted or refused.
func undecided(chain []Signed) bool {
	return chain[0].Event.Kind == action.Submitted &&
		!slices.ContainsFunc(chain, func(e Signed) bool { return action.Of(e.Event.Kind).Place == action.Admission })
}

// verifyEnclosed checks the submission, reply or message in an event, if there is one.
func verifyEnclosed(e Signed, key KeyOf) error {
	if b, ok, err := bodyAs[Messaged](e.Event); ok {
		if err == nil {
			_, err = VerifyMessage(b.Message, key)
		}
		return err
	}
	if b, ok, err := bodyAs[withSubmission](e.Event); ok {
		if err == nil {
			_, err = VerifySubmission(b.submission(), key)
		}
		return err
	}
	b, ok, err := bodyAs[withReply](e.Event)
	if ok && err == nil && b.reply() != nil {
		_, err = VerifyReply(*b.reply(), key)
	}
	return err
}

// VerifySubmission checks that a submission was signed by the portal it names and returns it.
func VerifySubmission(r signed.Record, key KeyOf) (Submission, error) {
	s, err := ReadSubmission(r)
	if err != nil {
		return s, err
	}
	return s, key.verify(r, SubmissionLabel, s.Portal, s.At)
}

// ReadChain decodes the events of records. It checks neither signatures nor order.
func ReadChain(rs []signed.Record) ([]Signed, error) {
	out := make([]Signed, len(rs))
	for i, r := range rs {
		e, err := ReadEvent(r)
		if err != nil {
			return nil, err
		}
		out[i] = e
	}
	return out, nil
}

// verify checks that an office has signed a record with a key that it had at that time.
func (key KeyOf) verify(r signed.Record, label, office string, at int64) error {
	k, err := key(office, at, r.Signer)
	if err != nil {
		return err
	}
	return r.Verify(k, label)
}
