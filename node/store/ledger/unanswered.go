package ledger

import (
	"math"
	"slices"

	"motcua/crypto/digest"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/dossier/overview"
	"motcua/node/store"
)

// Unanswered is a root chain, or a copy of one, in which the applicant's messages wait for an officer. It is written
// with the chain's events, so that a list needs to read no chain.
type Unanswered struct {
	Chain  digest.Digest `cbor:"1,keyasint"`
	Office string        `cbor:"2,keyasint"` // that answers for the chain
	Since  int64         `cbor:"3,keyasint"` // when the first of them was written, Unix milliseconds
	Places []int         `cbor:"4,keyasint"` // among the chain's messages
}

const unanswered store.Book[Unanswered] = "messaging/unanswered" // by chain

// AllUnanswered lists them, also those that no desk of this office answers.
func AllUnanswered(t *store.Tx) ([]Unanswered, error) { return unanswered.List(t, "", math.MaxInt) }

// HasUnanswered tells whether a chain is among them.
func HasUnanswered(t *store.Tx, chain digest.Digest) (bool, error) {
	_, ok, err := unanswered.Get(t, chain.String())
	return ok, err
}

// Forget takes it off the list, until its chain has another message.
func (u Unanswered) Forget(t *store.Tx) error { return unanswered.Delete(t, u.Chain.String()) }

// followMessages brings the list up to date, after some events of one chain were stored.
func followMessages(t *store.Tx, events []dossier.Signed) error {
	matters := func(e dossier.Signed) bool { return e.Event.Kind.OfMessages() || e.Event.Kind == action.HandedOver }
	if !slices.ContainsFunc(events, matters) {
		return nil
	}
	_, s, err := ReadChain(t, events[0].Event.Chain)
	if err != nil || len(s.Messages) == 0 {
		return UnlessGone(err)
	}
	u := Unanswered{Chain: s.Chain, Office: s.Answers(), Places: overview.Unanswered(overview.Messages(s))}
	if len(u.Places) == 0 {
		return u.Forget(t)
	}
	u.Since = s.Messages[u.Places[0]].At
	return unanswered.Put(t, s.Chain.String(), u)
}
