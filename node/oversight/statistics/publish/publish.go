// Package publish is the transparency service of an office: it signs the figures of each month that has ended, and
// keeps those of all other offices, so that every portal shows the whole province. Package published has the format.
//
// # How months spread
//
// A node asks one office after the other which months it holds, and fetches those that it lacks: that office's own,
// and those of third ones. So the months of an office stay public while its line is cut and after it has closed. If
// an office shows two versions of a month to two portals, both soon have both. The directory takes no part.
//
// The same question brings the office's [Board], which is not signed and is not passed on. A second question
// brings each office's [Part] of interlinked work, which is signed and passed on.
//
// Pages read only what this node holds, and wait for nobody.
//
// # Limits
//
// Each day a node counts the last 24 months again. A portal keeps the figures of a month's first and last eleven
// versions, but only the last list. Comparing two versions may show how the few dossiers stood that differ. No
// directory server witnesses the time of a signature. Figures signed with a revoked key stay on the pages until the
// office signs the month again.
package publish

import (
	"context"
	"sync"
	"time"

	"motcua/directory"
	"motcua/node/casework/query"
	"motcua/node/dossier/indicator/published"
	"motcua/node/oversight/statistics"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/store/peer"
	"motcua/replication/job"
)

// Months is how many months are signed, kept and shown.
const Months = directory.MaxMonths

// Service publishes an office's figures, and gathers those of the others. It is safe for concurrent use.
type Service struct {
	*env.Env
	Ledger  *ledger.Ledger
	Figures *statistics.Counter
	Asker   *peer.Asker
	Portal  *query.Portal
	Offices func() []directory.OfficeCode // that are open and have a node

	shelf   shelf
	queue   queue
	own     ownBoard
	signing sync.Mutex
}

// Last is the last month that has ended.
func (s *Service) Last() published.Month { return published.MonthOf(s.Today()).Add(-1) }

// First is the earliest month that is kept.
func (s *Service) First() published.Month { return s.Last().Add(1 - Months) }

// The pace of the jobs.
const (
	startDelay = time.Minute
	signEvery  = time.Hour
	// round is the time in which every office is asked once. It is shorter than a working day: machines are off at
	// night.
	round = 6 * time.Hour
	// leastPause lengthens the round beyond 90 offices, so that a node's traffic stops growing with the province.
	leastPause = 4 * time.Minute
	// hurried is the pause between two offices that somebody waits for.
	hurried = time.Second
)

// Jobs sign once a day, and ask the other offices. An office that has closed signs each time: its machine may be
// switched off soon.
func (s *Service) Jobs() []job.Job {
	var signed directory.Date
	sign := func(ctx context.Context) error {
		today := s.Today()
		if today == signed && !s.HasClosed() {
			return nil
		}
		if wait, err := s.regaining(); wait || err != nil {
			return err
		}
		err := s.Sign(ctx)
		if err == nil {
			signed = today
		}
		return err
	}
	return []job.Job{
		{Name: "public/sign", Do: sign, Delay: startDelay, Every: signEvery, Quiet: true, Records: true},
		{Name: "public/gather", Step: s.askNext, Delay: startDelay, Wake: s.queue.wake.Sent, Rest: hurried, Quiet: true},
	}
}

// The topics of questions between offices.
const (
	newsTopic  = "published/news"
	monthTopic = "published/month"
	keyTopic   = "published/key"
	partsTopic = "published/parts"
)

// Topics answer other offices. It reads no field.
func (s *Service) Topics() peer.Topics {
	return peer.Topics{
		newsTopic: peer.Serving(s.serveNews), monthTopic: peer.Serving(s.serveMonth), keyTopic: peer.Serving(s.serveKey),
		partsTopic: peer.Serving(s.serveParts),
	}
}
