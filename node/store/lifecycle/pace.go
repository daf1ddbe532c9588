package lifecycle

import (
	"context"
	"fmt"
	"time"

	"motcua/node/store"
)

// LastPasses has, by name, when the work of [AtMostEvery] was last done, in Unix seconds.
const LastPasses store.Book[int64] = "jobs/last"

// AtMostEvery does work that reads the whole history, unless it has succeeded within a period. A job's own period
// begins again with each start, and many machines start each morning.
func AtMostEvery(
	ctx context.Context, s *store.Store, name string, period time.Duration, now time.Time, work func() error,
) error {
	last, err := Get(s, LastPasses, name)
	if err == nil && now.Sub(time.Unix(last, 0)).Abs() < period {
		return nil
	}

	if err := work(); err != nil {
		return err
	}
	// After a crash here, the work is done once more.
	err = s.UpdateEvenIfFull(ctx, func(t *store.Tx) error { return LastPasses.Put(t, name, now.Unix()) })
	if err != nil {
		return fmt.Errorf("note the pass of %s: %w", name, err)
	}
	return nil
}
