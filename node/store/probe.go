package store

import "context"

// Probe sends an empty update through the sequence of updates. So it waits while one of them hangs, or the disk under
// it. It writes nothing of its own, and a full disk does not fail it.
func (s *Store) Probe(ctx context.Context) error {
	if s.inCheck.Load() { // updates may rightly wait for minutes
		return nil
	}
	return s.submit(ctx, &job{fn: func(*Tx) error { return nil }, evenIfFull: true})
}
