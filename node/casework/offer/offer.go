package offer

import (
	"cmp"
	"context"
	"crypto/rand"
	"slices"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/base/sorting"
	"motcua/node/dossier"
	"motcua/node/store"
)

// Way is how a person was asked. It is stored.
type Way string

// The ways.
const (
	ByLetter  Way = "letter"
	ByMessage Way = "message"
	AtCounter Way = "counter"
)

// Answer is how a case was closed. It is stored.
type Answer string

// The answers. The first two are the person's, the others an officer's.
const (
	Yes      Answer = "yes"
	No       Answer = "no"
	SetAside Answer = "aside" // the person does not qualify
	Done     Answer = "done"  // of a task
)

// Offer is what people have done about a case. It is stored. Keys are append only.
type Offer struct {
	Code string         `cbor:"1,keyasint"` // secret: the person gets it
	Keys []string       `cbor:"2,keyasint"` // fingerprints of the case's keys
	Rule string         `cbor:"3,keyasint"`
	Day  directory.Date `cbor:"4,keyasint"`

	Way   Way    `cbor:"5,keyasint,omitempty"` // "" where nobody was asked
	By    string `cbor:"6,keyasint,omitempty"` // the officer's name
	Batch string `cbor:"7,keyasint,omitempty"` // names those that were ordered at once

	Answer   Answer         `cbor:"8,keyasint,omitempty"`
	Answered directory.Date `cbor:"9,keyasint,omitempty"`
	Noter    string         `cbor:"10,keyasint,omitempty"` // the officer who took the answer; "" online
	Decision string         `cbor:"11,keyasint,omitempty"` // its number, with Done

	At   int64                `cbor:"12,keyasint,omitempty"` // of its last change, in Unix milliseconds
	From directory.OfficeCode `cbor:"13,keyasint,omitempty"` // that has made it; set when it leaves that office
}

// isVoid tells that nobody was asked and an officer's word was taken back. The row keeps that word from returning.
func (o Offer) isVoid() bool { return o.Way == "" && o.Answer == "" }

// changed gives an offer a time that is later than its last.
func (s *Service) changed(o Offer) Offer {
	o.At = max(s.Now().UnixMilli(), o.At+1)
	return o
}

// Progress is what the node has noted of an offer by itself. It is stored. Keys are append only.
type Progress struct {
	Delivered directory.Date `cbor:"1,keyasint,omitempty"` // the message was taken
	Failed    bool           `cbor:"2,keyasint,omitempty"` // it was given up
	Filed     bool           `cbor:"3,keyasint,omitempty"`
	Served    bool           `cbor:"4,keyasint,omitempty"` // the dossier was approved
	Seen      directory.Date `cbor:"5,keyasint,omitempty"` // the case was last found unsettled about then
	Refused   directory.Date `cbor:"6,keyasint,omitempty"` // it is tried again on a later day
	Wrong     int            `cbor:"7,keyasint,omitempty"` // how often its code came with wrong digits
}

const (
	offers   = store.Book[Offer]("offers/made")        // by code
	progress = store.Book[Progress]("offers/progress") // by code
	stops    = store.Book[stop]("offers/stops")        // by the fingerprint of the person's number
)

// fingerprint stands for a key in the store and in addresses. It differs from office to office.
func (s *Service) fingerprint(key string) string { return fingerprintAt(s.Code, key) }

// fingerprints are those of a key at this office, and then at the others whose rows are here.
func (v *Survey) fingerprints(key string) (all []string) {
	for _, office := range v.offices {
		all = append(all, fingerprintAt(office, key))
	}
	return all
}

func fingerprintAt(office directory.OfficeCode, key string) string {
	return digest.Of([]byte("motcua offer v1\n" + string(office) + "\n" + key)).String()[:32]
}

// offerOf is the offer of an item, or a fresh one. It has all keys that the case is known by.
func (s *Service) offerOf(it Item) Offer {
	o := it.Offer
	if o.Code == "" {
		var random [8]byte
		rand.Read(random[:])
		o = Offer{Code: dossier.SubmissionCode(random), Rule: it.Rule.ID, Day: s.Today()}
	}
	o.Keys = slices.Compact(sorting.Sorted(slices.Concat(o.Keys, it.keys)))
	return s.changed(o)
}

// answered is the offer of an item with an answer. Who answers unasked does so at the counter.
func (s *Service) answered(it Item, answer Answer, noter string) Offer {
	o := s.offerOf(it)
	if o.Answer, o.Answered, o.Noter = answer, s.Today(), noter; answer == Yes || answer == No {
		o.Way, o.By = cmp.Or(o.Way, AtCounter), cmp.Or(o.By, noter)
	}
	return o
}

// write changes the books, so that the next survey reads them again.
func (s *Service) write(ctx context.Context, change func(*store.Tx) error) error {
	defer s.revision.Add(1)
	return s.Store.Update(ctx, change)
}

func readAll[T any](t *store.Tx, b store.Book[T]) (map[string]T, error) {
	out := map[string]T{}
	return out, b.Each(t, "", "", func(name string, v T) (bool, error) {
		out[name] = v
		return true, nil
	})
}
