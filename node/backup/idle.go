package backup

import (
	"context"
	"time"
)

// idleRound is the time between two rounds of a node that has nothing to send. They show that the guardian still has
// the backup, and bring a newer key of the province.
const idleRound = 10 * time.Minute

// skipRound tells that a round would send nothing, and that the last one is recent. The status then says that the
// backup is up to date. It uses no network, and writes nothing.
func (s *Streamer) skipRound(ctx context.Context) bool {
	if s.visit(ctx) != nil {
		return false
	}
	defer s.leave()

	if s.cfg.Now().Sub(s.met).Abs() >= idleRound {
		return false
	}
	if s.cfg.Before != nil {
		s.cfg.Before(ctx)
	}
	st, err := s.loadState()
	if err != nil || st.Next != nil || len(st.Former) > 0 || !s.cfg.Store.Unchanged(st.Until) {
		return false
	}
	if goesOn, err := s.goesOn(st); err != nil || !goesOn {
		return false
	}
	if err := s.renewOffer(ctx, &st); err != nil || len(s.offer.rest) > 0 {
		return false
	}

	st.Files = s.offer.listed.Unix()
	s.note(st, nil)
	s.streamed.Send()
	s.settled.Send()
	return true
}
