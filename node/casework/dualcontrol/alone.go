package dualcontrol

import (
	"math"
	"slices"
	"time"

	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/store"
	"motcua/node/store/lifecycle"
)

// aloneDays is for how long the province is told of an action that nobody has confirmed or reviewed.
const aloneDays = 30

// noteAlone opens the review of an action for which the office had no second officer.
func (s *Service) noteAlone(t *store.Tx, officer directory.Account, what directory.Text) error {
	r := Review{
		Kind: ActedAlone, At: s.Now().UnixMilli(), Persons: i18n.Address(officer.Name, officer.Login), What: what,
		Account: officer.ID, Settled: []directory.AccountID{officer.ID},
	}
	return reviews.Put(t, r.ID(), r)
}

// CountAlone counts the recent actions that an officer did alone, and that no signatory has reviewed since.
func CountAlone(in *store.Store, now time.Time) (n int, _ error) {
	all, err := lifecycle.List(in, reviews, "", math.MaxInt)
	for _, r := range all {
		isRecent := r.At > now.AddDate(0, 0, -aloneDays).UnixMilli()
		if r.Kind == ActedAlone && isRecent && len(r.Settled) == 1 {
			n++
		}
	}
	return n, err
}

// isOfOwnDossier tells the actions that reach no further than a dossier of this office. No other office can do them.
func (k Kind) isOfOwnDossier() bool {
	return slices.Contains([]Kind{AnswerOffer, UseOfferCode, ChangeContact, ChangePayee}, k)
}

// acceptsAnyColleague tells whether the rule of the smallest office holds for an action: see [Service.countersigners].
// It does not for a while after the admin has put a signatory aside.
func (s *Service) acceptsAnyColleague(r Request) bool {
	removed, err := s.Rights.RemovalEnd()
	return r.Kind.isOfOwnDossier() && err == nil && removed == ""
}

// MayActAlone tells whether an officer needs no confirmation, because nobody could give it.
func (s *Service) MayActAlone(r Request) bool {
	seconds, err := s.countersigners(r.Officer)
	return err == nil && len(seconds) == 0 && s.acceptsAnyColleague(r)
}

// ActAlone confirms a request if [Service.MayActAlone], and otherwise returns [ErrUnconfirmed].
func (s *Service) ActAlone(r Request) error {
	if !s.MayActAlone(r) {
		return ErrUnconfirmed
	}
	s.change(r.ID, func(r *Request) { r.alone = true })
	return nil
}
