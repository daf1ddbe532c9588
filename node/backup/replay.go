package backup

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"time"

	"motcua/crypto/encrypt"
	"motcua/node/store"
	"motcua/replication"
	"motcua/replication/backupserver"
	"motcua/replication/storage/disk"
)

// A node that starts on an old copy of its folder restores its backup beside its store, and then exchanges the two.
// These names are in the [Config.Dir].
const (
	replayFolder = "replay" // the segments, and the next state
	replayStore  = "replay/store"
	replacedDir  = "replay/replaced" // the old store; once it is there, the replay is decided
)

const (
	startWait      = 3 * time.Second // for the guardian's first answer; an offline start takes so much longer
	replayAttempts = 3
)

var errOwnWork = errors.New("this folder has work that the backup lacks")

// Replayer brings an old data folder up to its backup. It runs before anything else uses the store.
type Replayer struct {
	Config   // of the streamer to be; Dir, Self, Ring, Link, Store, Blobs, Now and Log are required
	Resolver replication.Resolver
	Options  store.Options // of the store
	// Prepare is called with the backup's store before that takes the place of the present one.
	Prepare func(context.Context, *store.Store) error

	from replication.Name
	head backupserver.Head // to replay; its number is 0 for none
	key  encrypt.Key
	next state
}

// Ask asks the guardian whether it is ahead. It waits three seconds at most, and not at all without a backup.
// Again is always false.
func (r *Replayer) Ask(ctx context.Context) (answered, ahead, again bool) {
	s := &Streamer{cfg: r.Config, log: r.Log}
	st, err := s.loadState()
	if err != nil || st.Start == nil {
		return false, false, false
	}

	r.from = st.Guardian
	ctx, cancel := context.WithTimeout(ctx, startWait)
	defer cancel()
	if err := r.ask(ctx, s, st); err != nil {
		r.Log.Info("the node starts without an answer of its backup target", "guardian", r.from, "err", err)
		return false, false, false
	}
	return true, r.head.Number > 0, false
}

// SentAll tells whether the backup has got all the work of this folder.
func (r *Replayer) SentAll() bool {
	st, err := stateIn(r.Dir)
	return err == nil && st.Start != nil && !store.HadWorkAfter(r.Store, st.Until)
}

func (r *Replayer) ask(ctx context.Context, s *Streamer, st state) error {
	c, err := s.route().Dial(ctx, r.from)
	if err != nil {
		return err
	}
	defer c.Close()

	heads, _, err := c.Heads(nil)
	if err != nil {
		return err
	}
	if r.head, r.key, err = s.laterHead(c, st, heads); err != nil || r.head.Number == 0 {
		return err
	}

	// The restored store counts its versions anew, so another stream begins.
	r.next = state{Version: 1, Guardian: r.from, Newest: max(st.newest(), heads[0].Made)}
	r.next.Lineage = &lineage{Base: r.head.Made, Left: []ownStream{{Guardian: r.from, Head: r.head}}}
	r.next.letGo(append(st.Former, st.Guardian)...)
	return nil
}

// laterHead returns the newest backup and its key, if this folder is to replay it. Otherwise the number is 0.
func (s *Streamer) laterHead(
	c *backupserver.Session, st state, heads []backupserver.Head,
) (backupserver.Head, encrypt.Key, error) {
	newest, err := Source{}.chooseAmong(c, heads)
	restored := st.Start == nil && len(st.Lineage.Left) > 0 // or moved, or taken over
	deliberate := restored || newest.Made <= s.cfg.RolledBack.Unix()
	if err != nil || newest.Number == 0 || deliberate || !st.forgot(newest) {
		return backupserver.Head{}, encrypt.Key{}, err
	}

	key, ours, err := (&recall{s: s, st: st, c: c}).keyOf(newest)
	if !ours {
		return backupserver.Head{}, key, err
	}
	return newest, key, nil
}

// Compare asks the guardian whether the running node is an old copy. It goes before what is being streamed.
func (s *Streamer) Compare(ctx context.Context) error {
	if st, err := s.loadState(); err != nil || st.Start == nil {
		return err
	}

	s.urgent.Add(1)
	defer s.urgent.Add(-1)
	if err := s.visit(ctx); err != nil {
		return err
	}
	defer s.leave()

	s.met = time.Time{} // the guardian may have changed too
	err := s.compare(ctx)
	if err != nil && ctx.Err() == nil { // the first question may only find the connection dead
		err = s.compare(ctx)
	}
	return err
}

// Stage restores the backup that Ask has found ahead, with its documents. It fails if that would lose work.
func (r *Replayer) Stage(ctx context.Context) (until time.Time, err error) {
	dir, staged := filepath.Join(r.Dir, replayFolder), filepath.Join(r.Dir, replayStore)
	if err := errors.Join(os.RemoveAll(staged), os.MkdirAll(dir, 0o700)); err != nil {
		return until, fmt.Errorf("replay backup: %w", err)
	}

	source := Source{
		Dir: dir, Self: r.Self, Identity: r.Ring.Now(), Link: r.Link, Resolver: r.Resolver, Blobs: r.Blobs, Via: r.Via,
	}
	for range replayAttempts { // each goes on where the last one broke off
		if err = source.fetch(ctx, &Found{Guardian: r.from}, r.head); err == nil {
			break
		}
	}
	if err == nil {
		into := Opening{Dir: dir, Store: staged, Self: r.Self, Resolver: r.Resolver, Options: r.Options}
		until, err = into.open(ctx, r.key)
	}
	if err == nil {
		err = r.admit(ctx, staged)
	}
	if err == nil {
		err = r.next.save(dir)
	}
	if err != nil {
		return until, fmt.Errorf("replay backup from %s: %w", r.from, err)
	}
	return until, nil
}

func (r *Replayer) admit(ctx context.Context, dir string) (err error) {
	staged, err := store.Open(dir, r.Options)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, staged.Close()) }()

	whole := false
	err = staged.View(func(t *store.Tx) error {
		return r.Store.View(func(own *store.Tx) (err error) { whole, err = store.HasWorkOf(t, own); return err })
	})
	if err != nil {
		return err
	}
	if !whole {
		return errOwnWork
	}
	return r.Prepare(ctx, staged)
}

// Commit decides for the staged store. Close the present one before, and call [FinishReplay] afterwards.
func (r *Replayer) Commit() error {
	// A crash before this leaves the old store, and the next start stages the backup again.
	return renameIfThere(r.Store.Dir(), filepath.Join(r.Dir, replacedDir))
}

// Close deletes what was fetched, which must not outlive a destruction. Do not call it between Commit and the end of
// [FinishReplay].
func (r *Replayer) Close() error {
	return os.RemoveAll(filepath.Join(r.Dir, replayFolder))
}

// FinishReplay puts the store of a committed replay in its place, if there is one in a [Config.Dir]. Call it each time
// before the store is opened: after a crash it does what is left.
func FinishReplay(dir, storeDir string) error {
	if _, err := os.Stat(filepath.Join(dir, replacedDir)); errors.Is(err, fs.ErrNotExist) {
		return nil
	}

	// A move and a waiting segment belong to the old store.
	err := errors.Join(os.RemoveAll(filepath.Join(dir, moveFolder)), os.RemoveAll(filepath.Join(dir, segmentFile)))
	if err == nil {
		err = renameIfThere(filepath.Join(dir, replayFolder, stateFile), filepath.Join(dir, stateFile))
	}
	if err == nil {
		err = renameIfThere(filepath.Join(dir, replayStore), storeDir)
	}
	if err == nil {
		err = os.RemoveAll(filepath.Join(dir, replayFolder))
	}
	if err != nil {
		return fmt.Errorf("finish the replay of the backup: %w", err)
	}
	return disk.SyncDir(dir)
}

func renameIfThere(from, to string) error {
	switch err := os.Rename(from, to); {
	case errors.Is(err, fs.ErrNotExist):
		return nil
	case err != nil:
		return err
	}
	return errors.Join(disk.SyncDir(filepath.Dir(to)), disk.SyncDir(filepath.Dir(from)))
}
