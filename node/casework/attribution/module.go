package attribution

import (
	"time"

	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
	"motcua/node/store/module"
	"motcua/node/store/peer"
	"motcua/replication/job"
)

// Module declares the entries.
func (s *Service) Module() module.Module {
	kept := lifecycle.Cache(lifecycle.Book(entries))
	kept.Indexes = []lifecycle.Index{
		lifecycle.IndexOf(entries, s.indexEntry, lifecycle.Book(bySettling), lifecycle.Book(rootOfPart)),
	}
	kept.Kept = lifecycle.Permanent
	kept.Merger = lifecycle.Follows
	kept.Loss = lifecycle.Regained

	ratings := lifecycle.Cache(lifecycle.Book(inheritedRatings))
	ratings.Kept = lifecycle.Permanent
	ratings.Merger = lifecycle.Joined("rating", packRating, takeRating)
	ratings.Loss = lifecycle.Regained

	return module.Module{
		Name: "charge",
		Jobs: func() []job.Job {
			return []job.Job{{Name: "oversight/mergers", Do: s.followMergers, Every: 10 * time.Minute, Quiet: true}}
		},
		Questions: peer.Topics{topic: peer.Serving(s.serveCounts)},
		Messages:  map[string]ledger.Reader{topic: ledger.Reading(s.take)},
		Tables:    []lifecycle.Table{kept, ratings, lifecycle.Cache(lifecycle.Book(marks))},
	}
}
