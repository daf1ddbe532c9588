// Package stated keeps the cases that applicants have stated online outside their signed submissions. Releases up to
// 0.7 sent such a case as a message of its own, which may still be under way.
package stated

import (
	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/store"
	"motcua/node/store/lifecycle"
)

// Topic is that of the message which brings a case.
const Topic = "stated/case"

const cases store.Book[Case] = "stated/cases" // by root chain

// Case holds the words that the applicant saw, so a later edition of the guides does not change it.
type Case struct {
	Chain   digest.Digest `cbor:"1,keyasint"`
	Portal  string        `cbor:"2,keyasint"`
	Answers []Answer      `cbor:"3,keyasint"`
	Needs   []string      `cbor:"4,keyasint,omitempty"` // the ids of the required documents
}

// Answer is a question with the chosen option.
type Answer struct {
	Question directory.Text `cbor:"1,keyasint"`
	Chosen   directory.Text `cbor:"2,keyasint"`
}

// Of returns the case of a dossier that was handed in at a portal. It is zero if that portal has sent none.
func Of(s *store.Store, root digest.Digest, portal string) (k Case, err error) {
	k, err = lifecycle.Get(s, cases, root.String())
	if k.Portal != portal {
		return Case{}, err
	}
	return k, err
}

// Keep stores the case of a dossier that has none.
func Keep(t *store.Tx, root digest.Digest, k Case) error {
	if _, has, err := cases.Get(t, root.String()); has || err != nil {
		return err
	}
	return cases.Put(t, root.String(), k)
}
