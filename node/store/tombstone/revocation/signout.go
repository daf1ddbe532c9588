package revocation

import (
	"context"

	"motcua/node/store"
)

// Sign-outs are too many to have a name each, so they share one. A node that has forgotten any of them ends all that
// began before the last one.
const (
	Sessions = "sessions" // of accounts
	Visits   = "visits"   // of guests
)

// SignOut counts a sign-out under Sessions or Visits. Nobody waits for the directory: the next report tells it.
func (r *Register) SignOut(ctx context.Context, name string) error {
	if r == nil {
		return nil
	}
	defer r.here.Reach.Poke()
	return r.here.Store.UpdateEvenIfFull(ctx, func(t *store.Tx) error { return r.Revoke(t, name) })
}

// MayHaveEnded tells whether a forgotten sign-out may have ended what began at a time, in Unix seconds. A sign-out
// that a wrong clock has dated ahead locks nobody out.
func (r *Register) MayHaveEnded(name string, began int64) bool {
	if r == nil {
		return false
	}
	e, _, err := r.load(name)
	return err == nil && began <= e.Forgotten && e.Forgotten <= r.here.Now().Unix()
}
