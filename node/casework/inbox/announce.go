package inbox

import (
	"context"
	"fmt"
	"math"
	"slices"
	"time"

	"motcua/crypto/digest"
	"motcua/node/store"
	"motcua/node/store/lifecycle"
	"motcua/node/store/peer"
)

// announceEvery is how soon a department's programs hear of a filing that waits at the centre.
const announceEvery = time.Minute

// announced has the filings that the feed tells of, by chain, as long as they wait. It has no personal data.
const announced store.Book[line] = "inbox/announced"

// announce enters the filings that have come to the centre into the department's feed.
func (s *Service) announce(ctx context.Context) error {
	centre := s.Centre()
	if centre == "" {
		return nil
	}
	if listens, err := s.HasPrograms(); !listens {
		return err
	}

	waiting, err := peer.Call[[]line](ctx, s.Asker, centre, topicList, "")
	if err != nil {
		return fmt.Errorf("list the inbox of office %s: %w", centre, err)
	}
	known, err := lifecycle.List(s.Store, announced, "", math.MaxInt)
	if err != nil {
		return err
	}

	come, gone := without(waiting, known), without(known, waiting)
	if len(come)+len(gone) == 0 {
		return nil
	}
	return s.Store.Update(ctx, func(t *store.Tx) error {
		for _, l := range gone {
			if err := announced.Delete(t, l.Chain.String()); err != nil {
				return err
			}
		}
		for _, l := range come {
			l.Applicant = ""
			if err := announced.Put(t, l.Chain.String(), l); err != nil {
				return err
			}
			t.Feed().AddChanged(l.Chain)
		}
		return nil
	})
}

func without(all, some []line) []line {
	return slices.DeleteFunc(slices.Clone(all), func(l line) bool {
		return slices.ContainsFunc(some, func(other line) bool { return other.Chain == l.Chain })
	})
}

// Announced finds a filing that waits at the centre, if the feed has told of it.
func Announced(t *store.Tx, chain digest.Digest) (store.Row, bool, error) {
	l, waits, err := announced.Get(t, chain.String())
	return l.row(l.Holder), waits, err
}
