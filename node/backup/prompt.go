package backup

import (
	"context"
	"time"

	"motcua/node/base/atom"
	"motcua/node/store"
)

// An action starts a round at once. Drafts, the access log and housekeeping wait for the round of each minute.
const (
	gatherTime = time.Second / 4  // for the writes that follow an action, which then share its segment
	roundRest  = time.Second      // between two rounds that work starts
	failedRest = 15 * time.Second // after a failed round, in which work starts none
	fileTurn   = 5 * time.Second  // that files have before work breaks them off; what is under way is sent again
	flushTime  = 2 * time.Second  // for the last round before a stop
)

// Worked tells the streamer that an action was committed. It never blocks.
func (s *Streamer) Worked() {
	s.unsent.Store(true)
	if failed := atom.Load(&s.failed); failed == nil || time.Since(*failed) > failedRest {
		s.changed.Send()
	}
}

// Online tells the streamer that the connection is up. If the last round has failed, it tries again at once.
func (s *Streamer) Online() {
	if atom.Load(&s.failed) != nil {
		s.changed.Send()
	}
}

// Flush sends the last work of a node that stops, unless the last round has failed. The jobs must have ended.
func (s *Streamer) Flush(ctx context.Context) error {
	if atom.Load(&s.failed) != nil || s.Status().Segments == 0 {
		return nil
	}
	st, err := s.loadState()
	if err != nil {
		return err
	}
	done, err := s.rewrites()
	rewritten := done != st.Rewrites && !s.cfg.Store.Unchanged(st.Until) // a stop would forget the last deletions
	if err != nil || !rewritten && !s.unsent.Load() && !store.HasWorkAfter(s.cfg.Store, st.Until) {
		return err
	}

	ctx, cancel := context.WithTimeout(ctx, flushTime)
	defer cancel()
	return s.Round(ctx)
}
