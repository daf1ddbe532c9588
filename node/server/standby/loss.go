package standby

import (
	"context"
	"os"
	"path/filepath"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/client"
	"motcua/node/store"
	"motcua/node/store/blob"
	"motcua/node/store/ledger"
)

// Province is the directory and the backup targets, as a follower asks them.
type Province interface {
	Registry
	OwnTracks(context.Context, client.OwnTracks) (directory.TrackPage, error)
	// RecoveredSinceCopy tells whether the directory was recovered after the copy's edition.
	RecoveredSinceCopy(ctx context.Context, scratch string) (bool, error)
	// FetchBackup makes a store of the backup, and returns up to when that has everything. If the backup cannot be later
	// than the copy, it does nothing and returns zero.
	FetchBackup(context.Context, BackupRequest) (time.Time, error)
}

// BackupRequest says where a backup goes.
type BackupRequest struct {
	After          time.Time // the copy has everything up to then
	Scratch, Store string    // folders that do not exist yet
	Blobs          *blob.Store
}

// Loss is what a forced takeover is known to lose. Work that never left the old machine is known to nobody.
type Loss struct {
	// Barred tells that the old machine may be working offline: see [Order.RiskTwoWriters].
	Barred bool `json:"barred,omitempty"`
	// Dossiers counts those of which the directory knows more than the copy. Codes names the first of them.
	Dossiers int      `json:"dossiers"`
	Codes    []string `json:"codes,omitempty"`
	// Documents counts those that the copy names and lacks.
	Documents int `json:"documents"`
	// DirectoryProblem and BackupProblem say why one of them could not be read.
	DirectoryProblem string `json:"directoryProblem,omitempty"`
	BackupProblem    string `json:"backupProblem,omitempty"`
}

const (
	maxCodes    = 20
	clockMargin = 48 * time.Hour   // by which the clocks of the two machines may differ
	pageTime    = 30 * time.Second // for one page of tracks
)

// awaitSurvey has [Status.Loss] made anew, unless the primary answers. If ctx ends first, that is nil.
func (f *Follower) awaitSurvey(ctx context.Context) {
	f.note(func() { f.surveying, f.loss = true, nil })
	f.wished.Send()
	for waits := true; waits && !f.Status().InContact; {
		select {
		case <-ctx.Done():
			return
		case <-time.After(every):
		}
		f.note(func() { waits = f.surveying })
	}
}

// survey brings the copy up to the backup, and finds out what it still lacks.
func (f *Follower) survey(ctx context.Context) {
	var loss Loss
	err := f.cfg.Province(CopyIn(f.cfg.Dir), func(p Province) error {
		if err := f.catchUpWithBackup(ctx, p); err != nil {
			loss.BackupProblem = err.Error()
		}
		return f.findLoss(ctx, p, &loss)
	})
	if err != nil {
		loss.DirectoryProblem = err.Error()
	}
	f.note(func() { f.loss = &loss })
}

// catchUpWithBackup replaces the copy's database with the backup's, if that is the later one.
func (f *Follower) catchUpWithBackup(ctx context.Context, p Province) error {
	if err := f.openCopy(ctx); err != nil {
		return err
	}
	defer os.RemoveAll(f.path(scratchFolder))
	q := BackupRequest{After: f.now().Until, Scratch: f.path(scratchFolder), Blobs: f.blobs}
	q.Store = filepath.Join(q.Scratch, storeFolder)
	until, err := p.FetchBackup(ctx, q)
	if err != nil || until.IsZero() {
		return err
	}
	fetched, err := store.Open(q.Store, f.cfg.Store)
	if err != nil {
		return err
	}
	signed := signedIn(fetched)
	if err := fetched.Close(); err != nil {
		return err
	}
	if signed > f.has || signed == f.has && until.After(q.After) { // the times are by two clocks
		if err := f.takeBackup(ctx, q.Store, until); err != nil {
			return err
		}
	}
	if f.rows == nil {
		return ErrNoCopy
	}
	return f.sweep(ctx)
}

func (f *Follower) takeBackup(ctx context.Context, dir string, until time.Time) error {
	if err := move(dir, f.path(nextFolder)); err != nil {
		return err
	}
	// A crash before this leaves the copy as it was. After it, the next start puts the backup in its place.
	err := f.save("backup staged", func(st *followerState) {
		st.Rows = position{}
		st.Staged = []byte(wholeStaged)
		st.Until = until
	})
	if err != nil {
		return err
	}
	f.cfg.Log.Info("the backup has later work, and replaces the copy", "until", until)
	return f.apply(ctx)
}

func (f *Follower) findLoss(ctx context.Context, p Province, loss *Loss) error {
	if f.rows == nil {
		return ErrNoCopy
	}
	err := f.rows.Blobs(func(name digest.Digest) error {
		here, err := f.blobs.Has(ctx, name)
		if !here {
			loss.Documents++
		}
		return err
	})
	if err != nil {
		return err
	}
	if loss.Barred, err = f.isBarred(ctx, p); err != nil {
		return err
	}
	q := client.OwnTracks{Since: f.now().Until.Add(-clockMargin).UnixMilli()}
	for {
		call, cancel := context.WithTimeout(ctx, pageTime)
		page, err := p.OwnTracks(call, q)
		cancel()
		if err == nil {
			err = f.View(func(t *store.Tx) error { return loss.add(t, page.Tracks) })
		}
		if err != nil || page.Next <= q.After {
			return err
		}
		q.After = page.Next
	}
}

// add counts the tracks of which the copy lacks something.
func (l *Loss) add(t *store.Tx, tracks []directory.Track) error {
	for _, track := range tracks {
		whole, err := ledger.HoldsAll(t, track)
		if err != nil {
			return err
		}
		if whole {
			continue
		}
		l.Dossiers++
		if len(l.Codes) < maxCodes {
			l.Codes = append(l.Codes, track.Code)
		}
	}
	return nil
}
