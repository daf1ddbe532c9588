// Package progress sends what no officer should have to remember: finished work, on to the next office or back to the
// dossier's counter, and the step at which work is.
//
// The jobs read the desk's lists and keep no queue. So they also find what a crash, a restore, a hand-over or an
// upgrade has left.
package progress

import (
	"context"
	"time"

	"motcua/crypto/digest"
	"motcua/node/dossier"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
	"motcua/node/store/module"
	"motcua/node/store/peer"
	"motcua/replication/job"
)

// Service has the jobs. The passes of one job must not overlap.
type Service struct {
	*ledger.Ledger
	Asker  *peer.Asker
	Add    func(context.Context, *ledger.Batch, dossier.Event) error
	Commit func(context.Context, ledger.Change) (string, error)
	// Forward adds the requests to the next offices, unless an officer has to make them.
	Forward func(context.Context, *ledger.Batch) (bool, error)
	// CallOff ends the requests that a chain of this office needs no more.
	CallOff func(context.Context, digest.Digest) (bool, error)

	told   map[digest.Digest]string // the step that its counter knows, by child chain
	stayed map[digest.Digest]int64  // the chains that an officer has to forward, and when they last changed
}

// The least and the most time between two passes.
const (
	rest = 2 * time.Second
	idle = time.Hour
)

// Module declares the jobs, and the steps that other offices tell this one.
func (sv *Service) Module() module.Module {
	retry := job.Backoff{First: time.Minute}
	return module.Module{
		Name: "homeward",
		Jobs: func() []job.Job {
			wake := sv.Store.FeedGrown
			return []job.Job{
				{Name: "dossiers/return", Step: sv.sendFinished, Wake: wake, Rest: rest, Retry: retry, Records: true},
				{Name: "dossiers/steps", Do: sv.tellSteps, Every: idle, Wake: wake, Rest: rest, Retry: retry, Quiet: true},
				{Name: "dossiers/questions", Do: sv.remindAskers, Every: idle, Quiet: true},
			}
		},
		Questions: peer.Topics{stepTopic: peer.Serving(sv.takeStep)},
		Tables:    []lifecycle.Table{lifecycle.DossierCache(lifecycle.Book(steps), lifecycle.Dossier(lifecycle.ByName))},
	}
}
