package server

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"sync/atomic"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/backuppolicy"
	"motcua/directory/health"
	"motcua/directory/server/s3"
	"motcua/directory/state"
	"motcua/replication"
	"motcua/replication/backupserver"
	"motcua/replication/job"
)

const (
	watchEvery = 30 * time.Second
	// watchShare bounds the cost for a large directory: the pause is so many times the pass, up to watchLatest.
	watchShare  = 10
	watchLatest = 10 * time.Minute
	// routineWait is for how long what offices report of dossiers may lack a backup. Each is the whole directory.
	routineWait = time.Hour
)

// StoreStatus is how a store for backups stood when this server last tried it.
type StoreStatus struct {
	Name    replication.Name `json:"name"`
	Tried   time.Time        `json:"tried"`
	Problem string           `json:"problem,omitempty"`
	// Directory tells that the store keeps the directory's backup too.
	Directory bool `json:"directory,omitempty"`
	// Superseded tells that the store has the backup of a later directory than this server's.
	Superseded bool `json:"superseded,omitempty"`
	// Folder is the path of a store on a disk.
	Folder string `json:"folder,omitempty"`
}

var errSuperseded = errors.New(
	"it has the backup of a later directory: this server is behind, or was restored elsewhere")

// storeWatch tries the stores, and keeps the directory's backup up to date in those that are to have it.
type storeWatch struct {
	policy  *guardianPolicy
	key     *backupserver.KeyFile
	genesis digest.Digest
	last    atomic.Pointer[[]StoreStatus] // so that a store that hangs does not hold up the status
	turn    chan struct{}                 // full while a store is tended, so that an older origin never replaces a newer
	newest  map[replication.Name]sighting // by store; turn guards it
}

// sighting tells since when this server knows a backup.
type sighting struct {
	backup s3.Backup
	since  time.Time
}

func (w *storeWatch) status() []StoreStatus {
	last := w.last.Load()
	if last == nil {
		return nil
	}
	all := slices.Clone(*last)
	for i, s := range all {
		if w.policy.now().Sub(s.Tried) > 2*watchLatest {
			all[i].Problem = "the last attempt hangs"
		}
	}
	return all
}

// withStoreProblem gives the daily backup the problem of a store in the same folder. Only the store can tell that the
// disk is not mounted.
func withStoreProblem(daily health.Backup, stores []StoreStatus) health.Backup {
	for _, s := range stores {
		if s.Folder != "" && s.Folder == daily.Folder && !s.Superseded {
			daily.Problem = cmp.Or(daily.Problem, s.Problem)
		}
	}
	return daily
}

func (w *storeWatch) job() job.Job {
	step := func(ctx context.Context) (time.Duration, error) {
		begun := time.Now()
		if err := w.pass(ctx, w.policy.store.cluster.LastUrgent()); err != nil {
			return watchEvery, err
		}
		return min(max(watchEvery, watchShare*time.Since(begun)), watchLatest), nil
	}
	return job.Job{Name: "guardian/stores", Step: step, Delay: watchEvery}
}

// pass tends all stores, with backups that reach a log index.
func (w *storeWatch) pass(ctx context.Context, index uint64) (failed error) {
	var all []StoreStatus
	for _, s := range w.policy.get(true).Stores {
		v := StoreStatus{Name: s.Name, Tried: w.policy.now(), Directory: s.Directory}
		if s.IsFolder() {
			v.Folder = s.Server
		}
		err := w.tend(ctx, s, index)
		if errors.Is(err, backupserver.ErrElsewhere) {
			continue
		}
		if err != nil {
			v.Problem = err.Error()
			v.Superseded = errors.Is(err, errSuperseded)
			failed = errors.Join(failed, fmt.Errorf("%s: %w", s.Name, err))
		}
		all = append(all, v)
	}
	w.last.Store(&all)

	// A store that does not answer takes nothing back.
	if behind := errors.Is(failed, errSuperseded); behind || failed == nil {
		w.policy.store.behind.Store(behind)
	}
	return failed
}

// passOnce tends the stores unless that was done since the start. A server may have started on an old disk image.
func (w *storeWatch) passOnce(ctx context.Context) {
	if w.last.Load() == nil {
		w.pass(ctx, 0) // the status shows what has failed
	}
}

// tend tries a store. If that keeps the directory's backup, tend adds one unless the newest reaches a log index
// and still serves.
func (w *storeWatch) tend(ctx context.Context, s backuppolicy.Store, index uint64) error {
	select {
	case w.turn <- struct{}{}:
		defer func() { <-w.turn }()
	case <-ctx.Done():
		return ctx.Err()
	}
	if err := w.forgetLastBackup(s.Server); err != nil {
		return err
	}
	b, err := w.policy.bucket(s.Name)
	if err != nil {
		return err
	}
	if f, isFolder := b.(s3.Folder); isFolder {
		if err := f.Tend(); err != nil {
			return err
		}
	}
	backups := s3.Backups{Store: b, Genesis: w.genesis}
	listing, cancel := context.WithTimeout(ctx, listTime)
	defer cancel()
	kept, err := backups.List(listing)
	if err != nil || !s.Directory {
		return err
	}
	next, err := w.position()
	if err != nil {
		return err
	}

	sameEpoch := len(kept) > 0 && kept[0].Epoch == next.Epoch
	switch {
	case len(kept) > 0 && kept[0].Epoch > next.Epoch:
		return errSuperseded
	case sameEpoch && IsOldImage(w.policy.dir, s.Server, kept[0]):
		return errSuperseded
	case sameEpoch && kept[0].Index >= index && w.stillServes(listing, backups, s.Name, kept[0], next):
		return nil
	case sameEpoch && kept[0].Index > next.Index && w.policy.alone(): // a backup would not replace the origin
		return errSuperseded
	}
	return w.backUp(ctx, backups, next, s)
}

// stillServes tells whether the newest backup is recent enough, and its origin names this directory's servers. A
// crash, or a former directory that wrote at the same moment, leaves another origin.
func (w *storeWatch) stillServes(
	ctx context.Context, in s3.Backups, store replication.Name, newest, next s3.Backup,
) bool {
	if newest.Index > next.Index {
		return true
	}

	if w.newest[store].backup != newest {
		origin, err := in.Origin(ctx)
		if err != nil || !slices.Equal(origin.Servers, w.policy.serverAddrs()) {
			return false
		}
		w.newest[store] = sighting{newest, time.Now()}
	}
	return newest.Index == next.Index || time.Since(w.newest[store].since) < routineWait
}

// position names a backup that begins at this moment. That has at least so much.
func (w *storeWatch) position() (s3.Backup, error) {
	v := s3.Backup{Index: w.policy.store.cluster.Status().Applied, Day: directory.DateOf(w.policy.now())}
	at, err := readLocal(w.policy.store, state.StandingOf)
	v.Epoch = at.Epoch
	return v, err
}

func (w *storeWatch) backUp(ctx context.Context, to s3.Backups, v s3.Backup, s backuppolicy.Store) error {
	dir := filepath.Join(w.policy.dir, passingFolder) // a job deletes what a crash leaves there
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return err
	}
	f, err := os.CreateTemp(dir, "directory-")
	if err != nil {
		return err
	}
	defer os.Remove(f.Name())
	defer f.Close()
	from := s3.Origin{Store: s.Server, Servers: w.policy.serverAddrs(), Made: w.policy.now()}
	var size int64
	if err := w.policy.store.cluster.Backup(w.key.Record(), func(n int64) { size = n }, f); err != nil {
		return err
	}
	if err := w.noteBackup(v, from); err != nil {
		return err
	}
	return to.Add(ctx, v, from, io.NewSectionReader(f, 0, size), size)
}
