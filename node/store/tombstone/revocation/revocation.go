// Package revocation keeps revocations in force when the node is restored from an older copy of its data.
//
// The package that owns a credential revokes it in the node's store. In the same transaction the [Register] counts the
// revocation under the credential's name, and the directory is told the count. A higher count at the directory means
// that the node has forgotten a revocation. The owner then revokes the credential again.
//
// # Limits
//
// A revocation that never reached the directory is lost with the data. A node that cannot tell that it was restored
// trusts its own data until the directory answers.
package revocation

import (
	"context"
	"errors"
	"time"

	"motcua/directory"
	"motcua/node/base/cache"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
)

// Directory keeps the counts, as tracks.
type Directory interface {
	Lookup(ctx context.Context, code string) (directory.Track, error)
	Report(context.Context, []directory.Track) error
}

// Register counts the revocations of one office. It is safe for concurrent use. A nil Register does nothing.
type Register struct {
	here      *env.Env
	directory Directory
	asked     cache.Map[string, int64]     // by name: the ledger.LastLoss under which this process got an answer
	failed    cache.Map[string, time.Time] // by name: when a question last got none
}

// New makes the register of an office. It is nil without a directory.
func New(here *env.Env, d Directory) *Register {
	if d == nil {
		return nil
	}
	return &Register{here: here, directory: d}
}

// entry is what this node knows of a name. Times are Unix seconds.
type entry struct {
	Count int64 `cbor:"1,keyasint,omitempty"`
	At    int64 `cbor:"2,keyasint,omitempty"` // of the last revocation
	// Loss is the ledger.LastLoss under which Count is known to be whole.
	Loss int64 `cbor:"3,keyasint,omitempty"`
	// Forgotten is the time of the last revocation that this node had to learn from the directory.
	Forgotten int64 `cbor:"4,keyasint,omitempty"`
}

// entries are kept by name. The names are stored at the directory too, so they never change.
const entries = store.Book[entry]("revocation/entries")

// tellTime bounds how long a person waits until the directory has a revocation.
const tellTime = 1500 * time.Millisecond

// retryTime is how long work goes on without asking, after a question that got no answer.
const retryTime = time.Minute

// ErrUnsure holds a credential back that may have been revoked.
var ErrUnsure = errors.New("the node's data were restored or moved, and the directory has not yet answered " +
	"whether this credential was revoked since")

// read returns the entry of a name, and ledger.LastLoss. An entry that is not stored begins under that loss.
func read(t *store.Tx, name string) (e entry, loss int64, err error) {
	if loss, err = ledger.LastLoss(t); err != nil {
		return e, 0, err
	}
	e, known, err := entries.Get(t, name)
	if !known {
		e.Loss = loss
	}
	return e, loss, ledger.UnlessDamaged(err)
}

func (r *Register) load(name string) (e entry, loss int64, err error) {
	err = r.here.Store.View(func(t *store.Tx) (err error) { e, loss, err = read(t, name); return err })
	return e, loss, err
}

func (r *Register) track(name string, e entry) directory.Track {
	return directory.Revocations(r.here.Code, name, e.Count, e.At)
}

// Give notes a credential, in the transaction that makes it. After a later loss of data, Check holds it back.
func (r *Register) Give(t *store.Tx, name string) error {
	if r == nil {
		return nil
	}
	e, _, err := read(t, name)
	if err != nil {
		return err
	}
	return entries.Put(t, name, e)
}

// Revoke counts a revocation, in the transaction that revokes. Call Tell after the commit.
func (r *Register) Revoke(t *store.Tx, name string) error {
	if r == nil {
		return nil
	}
	e, _, err := read(t, name)
	if err != nil {
		return err
	}
	e.Count, e.At = e.Count+1, r.here.Now().Unix()
	return errors.Join(entries.Put(t, name, e), t.Tracks().Queue(r.track(name, e)))
}

// Tell brings the count of a name to the directory at once. If that fails, the next report brings it.
func (r *Register) Tell(ctx context.Context, name string) {
	if r == nil {
		return
	}
	defer r.here.Reach.Poke()
	e, _, err := r.load(name)
	if err != nil || e.Count == 0 || !r.here.Reach.IsQuick() || r.here.Reach.IsSilent(env.TheDirectory) {
		return
	}
	ctx, cancel := context.WithTimeout(ctx, tellTime)
	defer cancel()
	if err := r.directory.Report(ctx, []directory.Track{r.track(name, e)}); err != nil {
		r.here.Log.Warn("a revocation waits for the directory", "err", err)
	}
}

// Check comes before a credential is used. After each start and each loss of data, it asks the directory until it
// has one answer. If this node has forgotten a revocation, again repeats it; again may be nil.
//
// Without an answer, the error is ErrUnsure after a loss, and else nil: work goes on with the line cut.
func (r *Register) Check(ctx context.Context, name string, again func(t *store.Tx, at time.Time) error) error {
	if r == nil {
		return nil
	}
	own, loss, err := r.load(name)
	if asked, ok := cache.Load(&r.asked, name); err != nil || ok && asked == loss {
		return err
	}
	if own.Loss == loss && r.failedLately(name) {
		return nil
	}
	count, at, err := r.ask(ctx, name)
	if err != nil && (own.Loss != loss || ctx.Err() != nil) {
		return ErrUnsure
	}
	if err != nil {
		cache.Store(&r.failed, name, r.here.Now())
		return nil
	}
	err = r.here.Store.UpdateEvenIfFull(ctx, func(t *store.Tx) error {
		e, _, err := read(t, name)
		if err == nil && count > e.Count {
			r.here.Log.Warn("a revocation was lost with the data, and is repeated", "credential", name)
			e.Count, e.At, e.Forgotten = count, at, at
			if again != nil {
				err = again(t, time.Unix(at, 0))
			}
		}
		e.Loss = loss
		return errors.Join(err, entries.Put(t, name, e))
	})
	if err == nil {
		cache.Store(&r.asked, name, loss)
	}
	return err
}

// failedLately tells whether the directory has left a question about a name unanswered within retryTime.
func (r *Register) failedLately(name string) bool {
	at, ok := cache.Load(&r.failed, name)
	return ok && r.here.Now().Sub(at).Abs() < retryTime
}

// ask returns the directory's count of a name, and the time of the last revocation.
func (r *Register) ask(ctx context.Context, name string) (count, at int64, err error) {
	err = r.here.Reach.Consult(ctx, func(ctx context.Context) error {
		tr, err := r.directory.Lookup(ctx, r.track(name, entry{}).Code)
		if directory.CodeOf(err) == directory.NotFound {
			return nil
		}
		count, at = tr.Revocations()
		return err
	})
	return count, at, err
}
