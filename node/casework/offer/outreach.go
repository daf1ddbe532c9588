// Package offer is proactive services (Decree 224/2026, art. 16): an office finds who is due for a service, offers
// it, and files it once the person says yes. Package eligibility has the rules.
//
// # What it promises
//
//   - Nothing is filed without a yes, and nothing is sent without an officer's order.
//   - A person is asked once about a matter, and not at all after a no for all.
//   - A message, a letter and a draft are made from the facts of that moment. So a death, a dossier or a destruction
//     that comes in between ends the offer.
//   - No profile is stored. Who is due is worked out in memory, from the dossiers that an index of hashes leads to.
//     An [Offer] has fingerprints in place of a person, and neither answers nor the code of a dossier.
//   - Deaths and refusals reach every successor, and come back after a loss of data: see [Pause].
//   - Other offices get counts alone: see [Service.Try].
//
// # Limits
//
// An office knows only its own dossiers and its list.
//
// After two years without a list, the offers that rested on it are forgotten. A yes stays a yes if its dossier is
// withdrawn or refused. Somebody who can read the store and knows an identity number can find its rows.
package offer

import (
	"context"
	"sync"
	"sync/atomic"
	"time"

	"motcua/directory"
	"motcua/node/account"
	"motcua/node/base/atom"
	"motcua/node/casework/counter"
	"motcua/node/casework/filing"
	"motcua/node/casework/notify"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/store/peer"
	"motcua/replication/job"
	"motcua/replication/ratelimit"
)

// Service is the proactive services of one office. It is safe for concurrent use.
type Service struct {
	*env.Env
	Rights    *account.Rights
	Looks     *ledger.Looks
	Asker     *peer.Asker
	Guests    *filing.Guests
	Reception *counter.Reception
	Drafts    interface {
		InCharge(directory.Procedure, directory.OfficeCode) bool
		Renew(ledger.Draft) (ledger.Draft, error)
		Add(ctx context.Context, c env.Citizen, id string, d ledger.Draft) error
		Submit(ctx context.Context, c env.Citizen, id, lang string) (string, error)
	}
	Carrier notify.Carrier                // nil: there are only letters
	Portal  string                        // the address that people type, "" for none
	Offices func() []directory.OfficeCode // that have a node

	acting   sync.Mutex // held from a check to the write that rests on it
	reading  sync.Mutex // guards finder
	finder   finder
	deaths   deaths
	revision atomic.Uint64 // counts the writes of offers
	last     atom.Pointer[Survey]
	queued   job.Signal
	limits   ratelimit.Limiter
}

// Jobs send the messages that wait, note what has become of offers, and delete what is too old.
func (s *Service) Jobs() []job.Job {
	return []job.Job{
		{Name: "offers/follow", Do: s.Follow, Delay: time.Minute, Every: 10 * time.Minute, Wake: s.queued.Sent},
		{Name: "offers/sweep", Do: s.Sweep, Delay: time.Hour, Every: 24 * time.Hour},
	}
}

// MayWork tells whether somebody works on dossiers here, and so on the offers of his or her fields.
func (s *Service) MayWork(a directory.Account) bool {
	today := s.Today()
	return a.Has(s.Code, directory.DeskOfficer, today) || s.MayBring(a)
}

// MayBring tells whether somebody may bring or remove the list of residents.
func (s *Service) MayBring(a directory.Account) bool {
	today := s.Today()
	return a.Has(s.Code, directory.Specialist, today) || a.Has(s.Code, directory.Signatory, today)
}

const op = "offer a service"

func require(may bool) error {
	if !may {
		return directory.Errorf(op, directory.Denied, "the account has no role for this in the office")
	}
	return nil
}

var (
	errNoCase = directory.Errorf(op, directory.NotFound, "nobody is due under this id")
	// ErrOutdated refuses an act on a case that has moved on since its page was shown.
	ErrOutdated = directory.Errorf(op, directory.Conflict, "the case has changed; look at it again")
)
