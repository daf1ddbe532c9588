package erasure

import (
	"context"
	"errors"
	"fmt"
	"time"

	"motcua/crypto/signed"
	"motcua/node/store"
	"motcua/node/store/lifecycle"
	"motcua/replication/storage/disk"
)

// rewrites has times, in Unix milliseconds. Its rows are:
//
//   - "": the last rewrite;
//   - [lifecycle.ExpiredSince];
//   - a count of the store's deletions at which all destructions are complete, and only expired data are left. The
//     time is their [Standing.LastCopy].
const rewrites = lifecycle.Rewrites

// Rewrite writes the database anew, if personal data were deleted and the last time is [RewriteEvery] ago. Data that
// have only expired first wait for [ExpiredFor]. While another office of the host has the turn, it does nothing.
func (e *Eraser) Rewrite(ctx context.Context) error {
	var wanted, expired bool
	var last, since int64
	var deletions uint64
	err := e.Store.View(func(t *store.Tx) error {
		var errs [4]error
		wanted, _, errs[0] = t.Rewrites()
		deletions, errs[1] = t.Deletions()
		last, _, errs[2] = rewrites.Get(t, "")
		since, expired, errs[3] = rewrites.Get(t, lifecycle.ExpiredSince)
		return errors.Join(errs[:]...)
	})
	due := wanted || expired && e.age(since) >= ExpiredFor
	if err != nil || !due || e.age(last) < RewriteEvery {
		return err
	}
	if !wanted && since == 0 { // expired data without a date: their month begins
		return e.noteTime(ctx, lifecycle.ExpiredSince)
	}

	if e.Turns != "" {
		// The lock ends with the process. If it fails for another reason, the rewrite goes on without it.
		turn, err := disk.Lock(e.Turns)
		if errors.Is(err, disk.ErrInUse) {
			if wanted { // a destruction tries again in a minute, and expired data in an hour
				e.toRewrite.Send()
			}
			return nil
		}
		defer turn.Close()
	}

	if expired {
		err = e.countExpired(ctx, deletions)
	}
	// The files go first: a rewrite is when the guardian forgets, and it keeps each file that is still here.
	if err == nil && e.Clock.MaySweep() {
		err = e.SweepFiles(ctx)
	}
	if err != nil {
		return err
	}
	if err := e.Store.Rewrite(ctx); err != nil {
		return err
	}
	e.Log.Info("database written anew, without what was deleted")
	return e.noteTime(ctx, "")
}

// age counts both ways, so that a time from a clock that was far ahead holds nothing up.
func (e *Eraser) age(millis int64) time.Duration { return e.Now().Sub(time.UnixMilli(millis)).Abs() }

func (e *Eraser) noteTime(ctx context.Context, name string) error {
	return lifecycle.Put(ctx, e.Store, rewrites, name, e.Now().UnixMilli())
}

// countExpired makes all that has expired one more of the store's deletions, which exports and the copies of updates
// follow. After a crash the rewrite is still wanted. What expires during the rewrite waits for the next.
func (e *Eraser) countExpired(ctx context.Context, deletions uint64) error {
	s, err := e.Standing()
	if err != nil {
		return err
	}

	return e.Store.Update(ctx, func(t *store.Tx) error {
		if s.BackedUp && s.Erasing == 0 {
			err = rewrites.Put(t, fmt.Sprint(deletions+1), s.LastCopy.UnixMilli())
		}
		return errors.Join(err, rewrites.Delete(t, lifecycle.ExpiredSince), t.WantRewrite())
	})
}

// Standing is how far all destructions have come on this node. Expired data do not count.
type Standing struct {
	Erasing     int  // certificates of whose dossiers rows may be left, and stale copies of the data
	Unpublished int  // certificates of this office that the directory does not have yet
	Rewritten   bool // no file of the database has deleted rows
	BackedUp    bool // the guardian has dropped the backups that have some
	// LastCopy is when it deletes those; zero before BackedUp, and where it has kept none.
	LastCopy time.Time
}

// Standing tells how far all destructions have come on this node.
func (e *Eraser) Standing() (s Standing, err error) {
	err = e.Store.View(func(t *store.Tx) error {
		wanted, _, err := t.Rewrites()
		deletions, _ := t.Deletions() // it reads the same row
		lastCopy, complete, errCopy := rewrites.Get(t, fmt.Sprint(deletions))
		err = errors.Join(err, errCopy,
			waiting.Each(t, "", "", func(string, signed.Record) (bool, error) { s.Erasing++; return true, nil }),
			unfiled.Each(t, "", "", func(string, string) (bool, error) { s.Unpublished++; return true, nil }))
		s.Rewritten = !wanted && s.Erasing == 0
		if complete && s.Erasing == 0 {
			s.Rewritten, s.BackedUp, s.LastCopy = true, true, time.UnixMilli(lastCopy)
		}
		return err
	})
	if s.BackedUp {
		return s, err
	}

	s.BackedUp = s.Rewritten && (e.BackedUp == nil || e.BackedUp())
	if err == nil && s.BackedUp && e.LastCopy != nil {
		s.LastCopy, err = e.LastCopy()
	}
	if err != nil || e.StaleCopies == nil {
		return s, err
	}
	stale, err := e.StaleCopies()
	s.Erasing += len(stale)
	return s, err
}
